package io.heliograph.server.archive;

import io.heliograph.base.file.FileErrors;
import io.heliograph.base.shard.Shard;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.Retries;
import io.heliograph.objectstore.connect.ObjectStores;
import io.heliograph.server.access.ServerTls;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Role;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.time.Duration;
import java.util.Optional;

/** Opens the object store from the settings. */
public final class ObjectStoreSettings {

  /**
   * The retry policy for the requests of a first start: the store may be starting too, or
   * throttling.
   */
  static final Retries AT_START = Retries.within(Duration.ofSeconds(60));

  private ObjectStoreSettings() {}

  /**
   * Returns empty if no object store is configured. Makes no request.
   *
   * @throws ConfigException if the settings are invalid
   */
  public static Optional<ObjectStore> open(Settings settings) {
    String url = settings.text(ConfigKey.OBJECT_STORE_URL);
    if (url.isEmpty()) {
      return Optional.empty();
    }
    int shard = Role.shardOf(settings);
    try {
      return Optional.of(
          ObjectStores.open(
              new ObjectStoreConfig(
                  shard == 0 ? url : url.replaceFirst("/*$", "/" + Shard.nameOf(shard)),
                  text(settings, ConfigKey.OBJECT_STORE_ENDPOINT),
                  text(settings, ConfigKey.OBJECT_STORE_REGION),
                  ObjectStoreCredentialFiles.of(settings),
                  ServerTls.outgoingIfSet(settings))));
    } catch (IOException | IllegalArgumentException e) {
      throw rejection(e);
    }
  }

  private static Optional<String> text(Settings settings, ConfigKey key) {
    return Optional.of(settings.text(key)).filter(text -> !text.isEmpty());
  }

  /** The fatal error for an unusable object store. */
  static ConfigException rejection(Exception cause) {
    return new ConfigException(
        "object-store: "
            + (cause instanceof FileSystemException
                ? FileErrors.describe(cause)
                : cause.getMessage()));
  }
}
