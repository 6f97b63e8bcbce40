package io.heliograph.server.config;

import io.heliograph.base.file.FileErrors;
import io.heliograph.syntax.file.FileSyntaxException;
import io.heliograph.syntax.file.TextFiles;
import io.heliograph.syntax.file.YamlMapping;
import io.heliograph.syntax.file.YamlMapping.Field;
import io.heliograph.syntax.file.YamlText;
import io.heliograph.syntax.file.YamlValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads a YAML file into flat keys: nested mappings are joined with dots. */
final class ConfigFile {

  /** Top-level keys that only hold anchors, as in Docker Compose. */
  private static final String EXTENSION_PREFIX = "x-";

  private final Path file;
  private final Map<String, SettingValue> values = new LinkedHashMap<>();

  private ConfigFile(Path file) {
    this.file = file;
  }

  /** The values by key. The caller rejects unknown keys. */
  static Map<String, SettingValue> read(Path file) {
    ConfigFile reader = new ConfigFile(file);
    try {
      reader.flatten("", YamlMapping.parse(YamlText.decode(Files.readAllBytes(file))));
    } catch (IOException e) {
      throw new ConfigException("config: cannot read '" + file + "': " + FileErrors.reason(e));
    } catch (FileSyntaxException e) {
      throw new ConfigException(
          "config: '%s', line %d: %s"
              .formatted(file, e.position().line(), e.problem().replaceAll("\\s+", " ")));
    }
    return reader.values;
  }

  private void flatten(String prefix, YamlMapping mapping) {
    for (Field field : mapping.fields()) {
      String name = prefix + field.name();
      Optional<ConfigKey> key = ConfigKey.named(name);
      YamlValue value = field.value();
      if (name.startsWith(EXTENSION_PREFIX) || (key.isEmpty() && isEmptySection(name, value))) {
        continue;
      }
      if (value.isMapping() && key.filter(ListSyntax::acceptsMapping).isEmpty()) {
        flatten(name + ".", value.mapping());
        continue;
      }
      String origin = "'" + file + "', line " + field.position().line();
      SettingValue setting =
          key.map(known -> setting(known, value, origin))
              .orElseGet(() -> new SettingValue("", List.of(), origin));
      if (values.putIfAbsent(name, setting) != null) {
        throw new FileSyntaxException(field.position(), "'" + name + "' is defined twice");
      }
    }
  }

  private static boolean isEmptySection(String name, YamlValue value) {
    return value.isNull()
        && Arrays.stream(ConfigKey.values()).anyMatch(key -> key.key().startsWith(name + "."));
  }

  private static SettingValue setting(ConfigKey key, YamlValue value, String origin) {
    if (!value.isList() && !value.isMapping()) {
      return SettingValue.of(key, text(value), origin);
    }
    List<String> entries = new ArrayList<>();
    for (YamlValue item : value.items()) {
      if (item.isMapping() && ListSyntax.acceptsMapping(key)) {
        item.mapping().fields().forEach(pair -> entries.addAll(pairs(pair)));
      } else {
        entries.addAll(ListSyntax.splitYamlItem(key, text(item)));
      }
    }
    return new SettingValue(String.join(",", entries), List.copyOf(entries), origin);
  }

  /** A list gives one entry per item: a group may have several roles. */
  private static List<String> pairs(Field pair) {
    return pair.value().items().stream().map(item -> pair.name() + "=" + text(item)).toList();
  }

  /** A block scalar ends with a line break that is not part of the value. */
  private static String text(YamlValue value) {
    String text = value.isNull() ? "" : value.literal();
    return text.endsWith("\n") ? TextFiles.strip(text) : text;
  }
}
