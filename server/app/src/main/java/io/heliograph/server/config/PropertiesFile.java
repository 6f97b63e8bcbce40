package io.heliograph.server.config;

import io.heliograph.base.file.FileErrors;
import io.heliograph.syntax.file.TextFiles;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;

/** Reads a file of Java properties that a setting names. Its values may be secrets. */
public final class PropertiesFile {

  /** A space after the backslash would end a multi-line {@code sasl.jaas.config} early. */
  private static final Pattern BLANKS_AFTER_CONTINUATION = Pattern.compile("(?m)(?<=\\\\)\\h++$");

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
      String text = TextFiles.decodeOrLatin1(Files.readAllBytes(Path.of(file)));
      properties.load(new StringReader(BLANKS_AFTER_CONTINUATION.matcher(text).replaceAll("")));
    } catch (IOException e) {
      throw new ConfigException(
          key.key() + ": cannot read '" + file + "': " + FileErrors.reason(e));
    } catch (IllegalArgumentException e) {
      throw new ConfigException(
          "%s: cannot read '%s' (expected: a readable file of lines such as name=value)"
              .formatted(key.key(), file));
    }
    Map<String, String> values = new HashMap<>();
    for (String name : properties.stringPropertyNames()) {
      values.put(TextFiles.strip(name), TextFiles.strip(properties.getProperty(name)));
    }
    values.remove("");
    return Collections.unmodifiableMap(values);
  }
}
