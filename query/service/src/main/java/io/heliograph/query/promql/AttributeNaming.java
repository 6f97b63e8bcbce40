package io.heliograph.query.promql;

import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.call.GatewayApi;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.syntax.GoNumbers;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.io.JsonStringEncoder;

/** OTLP attribute values as strings, by original key and by Prometheus label name. Immutable. */
@GatewayApi
public record AttributeNaming(Map<String, String> values, Map<String, String> labels) {

  public AttributeNaming {
    values = Collections.unmodifiableMap(values);
    labels = Collections.unmodifiableMap(labels);
  }

  static AttributeNaming of(List<KeyValue> attributes) {
    Map<String, String> values = new TreeMap<>();
    attributes.forEach(attribute -> values.put(attribute.getKey(), text(attribute.getValue())));
    return new AttributeNaming(values, labels(values));
  }

  /** Converts data point attributes. Labels that came from Prometheus keep their names. */
  static AttributeNaming ofPoints(OtlpBytes list, PrometheusOrigin origin) {
    AttributeNaming naming =
        StoredOtlp.read(KeyValueList.parser(), list.array(), all -> of(all.getValuesList()));
    return origin.isNamed() ? new AttributeNaming(naming.values, naming.values) : naming;
  }

  /** Converts a scope's name, version, schema URL and attributes to labels. */
  static Map<String, String> ofScope(OtlpBytes bytes, String schemaUrl) {
    return StoredOtlp.read(
        InstrumentationScope.parser(), bytes.array(), scope -> ofScope(scope, schemaUrl));
  }

  private static Map<String, String> ofScope(InstrumentationScope scope, String schemaUrl) {
    Map<String, String> labels = new TreeMap<>();
    labels.put("otel_scope_name", scope.getName());
    labels.put("otel_scope_version", scope.getVersion());
    labels.put("otel_scope_schema_url", schemaUrl);
    // A scope attribute with one of these names is dropped.
    of(scope.getAttributesList())
        .values
        .forEach((key, value) -> labels.putIfAbsent("otel_scope_" + label(key), value));
    return labels;
  }

  /** Values by label; the values of keys that become the same label are joined. */
  static Map<String, String> labels(Map<String, String> values) {
    Map<String, String> labels = new TreeMap<>();
    values.forEach(
        (key, value) -> labels.merge(label(key), value, (first, next) -> first + ";" + next));
    labels.remove(Labels.METRIC_NAME);
    return labels;
  }

  /** The label that an attribute becomes. */
  public static String label(String key) {
    StringBuilder replaced = new StringBuilder(key.length());
    for (int i = 0; i < key.length(); i += Character.charCount(key.codePointAt(i))) {
      char c = key.charAt(i);
      replaced.append(isLabelCharacter(c) ? c : '_');
    }
    String label = replaced.toString();
    boolean isSingleUnderscore = label.startsWith("_") && !label.startsWith("__");
    if (isSingleUnderscore) {
      return "key" + label;
    }
    return !label.isEmpty() && MetricNames.isDigit(label.charAt(0)) ? "key_" + label : label;
  }

  /** Whether an attribute becomes a label. Most keys are ruled out by their last characters. */
  static boolean becomes(String key, String label) {
    for (int back = 1; back <= Math.min(key.length(), label.length()); back++) {
      char c = key.charAt(key.length() - back);
      if (!isLabelCharacter(c)) {
        break;
      }
      if (c != label.charAt(label.length() - back)) {
        return false;
      }
    }
    return label(key).equals(label);
  }

  private static boolean isLabelCharacter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || MetricNames.isDigit(c) || c == '_';
  }

  /** Formats a value as a string: lists and maps as JSON, bytes as Base64, and null as nothing. */
  public static String text(AnyValue value) {
    return switch (value.getValueCase()) {
      case STRING_VALUE -> value.getStringValue();
      case DOUBLE_VALUE -> GoNumbers.shortest(value.getDoubleValue());
      case BYTES_VALUE -> Base64.getEncoder().encodeToString(value.getBytesValue().toByteArray());
      case BOOL_VALUE, INT_VALUE, ARRAY_VALUE, KVLIST_VALUE -> json(value);
      default -> "";
    };
  }

  /** JSON has no bytes, NaN or infinities, so these are strings. */
  static String json(AnyValue value) {
    return switch (value.getValueCase()) {
      case STRING_VALUE, BYTES_VALUE -> quoted(text(value));
      case BOOL_VALUE -> Boolean.toString(value.getBoolValue());
      case INT_VALUE -> Long.toString(value.getIntValue());
      case DOUBLE_VALUE ->
          Double.isFinite(value.getDoubleValue()) ? text(value) : quoted(text(value));
      case ARRAY_VALUE ->
          value.getArrayValue().getValuesList().stream()
              .map(AttributeNaming::json)
              .collect(Collectors.joining(",", "[", "]"));
      case KVLIST_VALUE ->
          value.getKvlistValue().getValuesList().stream()
              .map(part -> quoted(part.getKey()) + ":" + json(part.getValue()))
              .collect(Collectors.joining(",", "{", "}"));
      default -> "null";
    };
  }

  private static String quoted(String text) {
    return '"' + String.valueOf(JsonStringEncoder.getInstance().quoteAsCharArray(text)) + '"';
  }
}
