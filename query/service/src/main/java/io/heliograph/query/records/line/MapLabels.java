package io.heliograph.query.records.line;

import io.heliograph.query.promql.AttributeNaming;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.Map;

/**
 * Labels of the entries inside a map attribute, as Loki makes them: {@code city} in {@code order}
 * is {@code order_city}.
 */
public final class MapLabels {

  /** The maximum key length, including its path. Longer keys get no label. */
  private static final int KEY_LENGTH_MAX = 1_000;

  private MapLabels() {}

  /** Adds the labels of a map; existing labels stay. */
  static void add(String key, AnyValue map, Map<String, String> labels) {
    for (KeyValue entry : map.getKvlistValue().getValuesList()) {
      if (key.length() + entry.getKey().length() < KEY_LENGTH_MAX) {
        String inner = key + "." + entry.getKey();
        if (entry.getValue().hasKvlistValue()) {
          add(inner, entry.getValue(), labels);
        } else {
          String text = AttributeNaming.text(entry.getValue());
          if (!text.isEmpty()) {
            labels.putIfAbsent(AttributeNaming.label(inner), text);
          }
        }
      }
    }
  }

  /** Whether something inside the map attribute {@code key} can become the label. */
  public static boolean canBe(String key, String label) {
    return canBeInside(AttributeNaming.label(key), label);
  }

  /** Like {@link #canBe}, given the label of the map attribute itself. */
  static boolean canBeInside(String name, String label) {
    // The label of "" or "_" alone has another prefix than the labels of its entries.
    return (label.startsWith(name) && label.startsWith("_", name.length()))
        || ((name.isEmpty() || name.equals("key_"))
            && (label.startsWith("key_") || label.startsWith("__")));
  }
}
