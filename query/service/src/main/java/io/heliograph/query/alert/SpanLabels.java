package io.heliograph.query.alert;

import io.heliograph.promql.series.Labels;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts span fields to labels that are valid in templates, silences and Alertmanager. */
final class SpanLabels {

  private static final String SERVICE = "resource.service.name";

  private SpanLabels() {}

  /**
   * Converts fields to labels: {@code span.http.route} becomes {@code http_route}, and the service
   * name becomes {@code service}. If a label name is already taken, the field keeps its scope
   * prefix.
   */
  static Labels of(List<KeyValue> fields) {
    Map<String, String> labels = new TreeMap<>();
    for (KeyValue field : fields) {
      String name = field.getKey().equals(SERVICE) ? "service" : unscoped(field.getKey());
      String uniqueName = labels.containsKey(name) ? plain(field.getKey()) : name;
      if (!name.equals(Labels.METRIC_NAME)) {
        labels.put(uniqueName, text(field.getValue()));
      }
    }
    return Labels.of(labels);
  }

  private static String unscoped(String field) {
    return plain(field.replaceFirst("^(resource|span|event|link|instrumentation)?[.:]", ""));
  }

  private static String plain(String field) {
    return field.replaceAll("[^A-Za-z0-9_]", "_");
  }

  private static String text(AnyValue value) {
    return switch (value.getValueCase()) {
      case STRING_VALUE -> value.getStringValue();
      case INT_VALUE -> Long.toString(value.getIntValue());
      case DOUBLE_VALUE -> Double.toString(value.getDoubleValue());
      case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
      case VALUE_NOT_SET -> "";
      default -> value.toString().strip();
    };
  }
}
