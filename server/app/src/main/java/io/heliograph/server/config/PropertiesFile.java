package io.heliograph.server.config;

import io.heliograph.storage.file.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Reads a file of Java properties that a setting names. Its values may be secrets. */
public final class PropertiesFile {

  private PropertiesFile() {}

  /**
   * The properties; none if the setting is empty.
   *
   * @throws ConfigException if the file can't be read
   */
  public static Map<String, String> read(Settings settings, ConfigKey key) {
    String file = settings.text(key);
    if (file.isEmpty()) {
      return Map.of();
    }
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(TextFiles.decode(Files.readAllBytes(Path.of(file)))));
    } catch (IOException | IllegalArgumentException e) {
      throw new ConfigException(
          "%s: cannot read '%s' (expected: a readable file of lines such as name=value)"
              .formatted(key.key(), file));
    }
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, properties::getProperty));
  }
}
