package io.heliograph.wire.metric;

import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.WireCursor;
import java.util.Arrays;
import java.util.List;

/** The external label in which the replicas of a Prometheus server differ. */
public final class PrometheusReplica {

  /** The name under which remote write stores the label of {@code metrics.ha-replica-label}. */
  public static final String STORED = "__replica__";

  /** The default of the Prometheus Operator, and that of Mimir. */
  public static final List<String> NAMES = List.of("prometheus_replica", STORED);

  private PrometheusReplica() {}

  /** The replica in an OTLP KeyValueList; empty if there is none. */
  public static String valueIn(byte[] list) {
    String replica = "";
    KeyValueView attribute = new KeyValueView();
    for (WireCursor cursor = new WireCursor().reset(list, 0, list.length); cursor.nextField(); ) {
      attribute.wrap(list, cursor.offset(), cursor.length());
      replica = isReplica(attribute) ? replica + attribute.value().content().utf8() : replica;
    }
    return replica;
  }

  /** Returns an OTLP KeyValueList without the label; the same array if it has none. */
  public static byte[] without(byte[] list) {
    byte[] others = list;
    KeyValueView attribute = new KeyValueView();
    WireCursor cursor = new WireCursor().reset(list, 0, list.length);
    for (int start = 0; cursor.nextField(); start = cursor.end()) {
      attribute.wrap(list, cursor.offset(), cursor.length());
      if (isReplica(attribute)) {
        int kept = start - (list.length - others.length);
        int rest = list.length - cursor.end();
        others = Arrays.copyOf(others, kept + rest);
        System.arraycopy(list, cursor.end(), others, kept, rest);
      }
    }
    return others;
  }

  private static boolean isReplica(KeyValueView attribute) {
    int length = attribute.key().length();
    return (length == NAMES.getFirst().length() || length == NAMES.getLast().length())
        && NAMES.contains(attribute.key().utf8());
  }
}
