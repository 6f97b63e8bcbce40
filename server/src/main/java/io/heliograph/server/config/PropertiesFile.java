package io.heliograph.server.config;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Collectors;

/** Reads a file of Java properties that a setting names. Its values may be secrets. */
public final class PropertiesFile {

  private static final String BYTE_ORDER_MARK = "\uFEFF";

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
      properties.load(new StringReader(text(Files.readAllBytes(Path.of(file)))));
    } catch (IOException | IllegalArgumentException e) {
      throw new ConfigException(
          "%s: cannot read '%s' (expected: a readable file of lines such as name=value)"
              .formatted(key.key(), file));
    }
    return properties.stringPropertyNames().stream()
        .collect(Collectors.toMap(name -> name, properties::getProperty));
  }

  /** UTF-16 by its mark, else UTF-8, else Latin-1, which is what Kafka's own tools read. */
  private static String text(byte[] bytes) {
    if (bytes.length >= 2 && (bytes[0] & bytes[1] & 0xFE) == 0xFE) {
      return new String(bytes, StandardCharsets.UTF_16);
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
    } catch (CharacterCodingException e) {
      return new String(bytes, StandardCharsets.ISO_8859_1);
    }
  }
}
