package io.heliograph.server.archive;

import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.ObjectStoreConfig;
import io.heliograph.objectstore.connect.ObjectStores;
import io.heliograph.server.access.ServerTls;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.SecretFile;
import io.heliograph.server.config.Settings;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Optional;

/** The object store that the settings name. */
public final class ObjectStoreSettings {

  private ObjectStoreSettings() {}

  /**
   * Empty if they name none. Makes no request.
   *
   * @throws ConfigException if something is wrong with them
   */
  public static Optional<ObjectStore> open(Settings settings) {
    String url = settings.text(ConfigKey.OBJECT_STORE_URL);
    if (url.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          ObjectStores.open(
              new ObjectStoreConfig(
                  url,
                  text(settings, ConfigKey.OBJECT_STORE_ENDPOINT),
                  text(settings, ConfigKey.OBJECT_STORE_REGION),
                  credentials(settings),
                  ServerTls.outgoingIfSet(settings))));
    } catch (IOException | IllegalArgumentException e) {
      throw refusal(e);
    }
  }

  private static Optional<String> text(Settings settings, ConfigKey key) {
    return Optional.of(settings.text(key)).filter(text -> !text.isEmpty());
  }

  private static Optional<ObjectStoreConfig.Credentials> credentials(Settings settings) {
    Optional<String> accessKey = text(settings, ConfigKey.OBJECT_STORE_ACCESS_KEY);
    String secret = SecretFile.read(settings, ConfigKey.OBJECT_STORE_SECRET_KEY_FILE);
    if (accessKey.isEmpty() != secret.isEmpty()) {
      throw new ConfigException(
          "%s, %s: only one is set (expected: both or none)"
              .formatted(
                  ConfigKey.OBJECT_STORE_ACCESS_KEY.key(),
                  ConfigKey.OBJECT_STORE_SECRET_KEY_FILE.key()));
    }
    return accessKey.map(key -> new ObjectStoreConfig.Credentials(key, secret));
  }

  /** The error that ends a program that can't use its object store. */
  static ConfigException refusal(Exception why) {
    return new ConfigException(
        "object-store: "
            + (why instanceof FileSystemException ? why.toString() : why.getMessage()));
  }
}
