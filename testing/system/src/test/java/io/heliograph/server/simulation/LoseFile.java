package io.heliograph.server.simulation;

import com.google.common.collect.ListMultimap;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReplacedFiles;
import io.heliograph.server.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A mishap with a file of the newest front server. The server must get the data back from the
 * bucket by itself, at the latest when it restarts. Only the ingest log, whose end the bucket may
 * lack, is put back.
 *
 * @param kinds a regular expression for the kinds of {@link FileKinds} to choose from
 * @param choice selects one of them, and a file of that kind
 */
record LoseFile(Mishap mishap, String kinds, int choice, boolean isRunning) implements Operation {

  static final String ALERT = "HeliographFilesMissing";

  /** Without these, a server stops using the archive or the topic. The model has no such state. */
  private static final Pattern IDENTITY = Pattern.compile("archive|created-N|restored|cluster.*");

  /** Makes the stores commit, so that their files change. */
  static void flush(Client client) {
    var _ = client.call("AdminService/Flush", "");
  }

  @Override
  public void apply(World world) throws IOException {
    if (!world.bucket.isAvailable()) {
      return;
    }
    Path root = world.servers.diskOfFront();
    Path older = world.directory.resolve("older");
    Path saved = world.directory.resolve("saved");
    Disks.copyAtomically(root, older);
    world.settle();
    flush(world.servers.clients().getLast());
    if (!isRunning) {
      world.servers.stop();
    }
    Disks.copyAtomically(root, saved);
    ListMultimap<String, Path> files = FileKinds.of(saved);
    List<String> wanted =
        files.keySet().stream()
            .filter(IDENTITY.asMatchPredicate().negate())
            .filter(kind -> kind.matches(kinds))
            .toList();
    if (wanted.isEmpty()) {
      world.start();
      return;
    }
    List<Path> paths = files.get(wanted.get(choice % wanted.size()));
    Path name = paths.get(choice % paths.size());
    if (mishap.appliesTo(older.resolve(name)) && Files.exists(root.resolve(name))) {
      mishap.apply(root.resolve(name), older.resolve(name));
    }
    if (isRunning) {
      world.runRounds(3);
      world.servers.stop();
    }
    try {
      world.start();
    } catch (ConfigException e) {
      String message = String.valueOf(e.getMessage());
      Invariant.LOSS_REPORTED.require(
          message.contains("ingest-log"),
          "the start failed after %s of %s: %s",
          mishap,
          name,
          message);
      mishap.undo(root.resolve(name), older.resolve(name), saved.resolve(name));
      world.start();
    }
    FileLinks.deleteTree(root.resolve(ReplacedFiles.DIRECTORY));
    awaitRecovery(world, mishap + " " + name);
  }

  static void awaitRecovery(World world, String subject) {
    Waits.until(
        Invariant.STORED_ONCE,
        "the recovery from " + subject,
        () -> {
          world.runRounds(1);
          return !world.alerts().contains(ALERT);
        });
  }
}
