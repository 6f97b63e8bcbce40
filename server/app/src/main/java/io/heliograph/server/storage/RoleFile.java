package io.heliograph.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.shard.Shard;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The file that ties a data directory to a shard or to the receiver role. Without it, a changed
 * setting would make one shard's data part of another. A front server has no such file.
 */
public final class RoleFile {

  private static final String NAME = "role";

  private RoleFile() {}

  /**
   * Records the configured role in an empty directory, or checks it in any other.
   *
   * @param root a data directory that the caller has locked
   * @throws ConfigException if the directory has the data of another role or shard
   */
  public static void claim(Path root, Settings settings) throws IOException {
    Path file = root.resolve(NAME);
    String recorded = Files.exists(file) ? new String(Files.readAllBytes(file), UTF_8).strip() : "";
    String wanted =
        switch (Role.of(settings)) {
          case FRONT -> "";
          case SHARD -> Shard.nameOf(Role.shardOf(settings));
          case RECEIVER -> "receiver";
        };
    if (recorded.equals(wanted)) {
      return;
    }
    if (!DataSnapshots.isEmpty(root)) {
      throw new ConfigException(
          "data-dir: '%s' has the data of %s, but this server is %s; correct %s and %s, or use an empty directory"
              .formatted(
                  root,
                  describe(recorded),
                  describe(wanted),
                  ConfigKey.CLUSTER_SHARD.key(),
                  ConfigKey.CLUSTER_ROLE.key()));
    }
    if (wanted.isEmpty()) {
      Files.delete(file);
      DurableFiles.forceDirectory(root);
    } else {
      DurableFiles.writeAtomically(file, UTF_8.encode(wanted + "\n"));
    }
  }

  private static String describe(String role) {
    return role.isEmpty() ? "a front server" : "a " + role + " server";
  }
}
