package io.heliograph.gateway.grafana;

import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** JSON as maps, lists, texts, numbers and truth values. */
final class Json {

  private Json() {}

  /** Reads a text by way of YAML, which JSON is as well. */
  static Object read(String text) {
    return new Load(LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build())
        .loadFromString(text);
  }
}
