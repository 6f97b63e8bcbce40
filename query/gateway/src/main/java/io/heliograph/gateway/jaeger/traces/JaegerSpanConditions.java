package io.heliograph.gateway.jaeger.traces;

import static io.heliograph.api.v1.AttributeLevel.ATTRIBUTE_LEVEL_RESOURCE;
import static io.heliograph.api.v1.Comparison.COMPARISON_EQUAL;
import static java.util.Map.entry;

import io.heliograph.api.v1.Filter;
import io.heliograph.gateway.bridge.AttributeText;
import io.heliograph.gateway.bridge.SpanFilters;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Translates Jaeger's span conditions to API filters. */
final class JaegerSpanConditions {

  private static final String RESOURCE_PREFIX = "resource.";

  /** Keys under which Jaeger shows fields of a span among its attributes. */
  private static final Map<String, String> FIELDS =
      Map.ofEntries(
          entry("span.kind", "kind"),
          entry("span.status", "status"),
          entry("otel.status_code", "status"),
          entry("otel.status_description", "status_message"),
          entry("scope.name", "scope_name"),
          entry("otel.scope.name", "scope_name"),
          entry("otel.library.name", "scope_name"),
          entry("scope.version", "scope_version"),
          entry("otel.scope.version", "scope_version"),
          entry("otel.library.version", "scope_version"),
          entry("event", "event_name"));

  /** Fields whose filters accept only these values. */
  private static final Map<String, Set<String>> KNOWN_VALUES =
      Map.of(
          "kind",
          Set.of("unspecified", "internal", "server", "client", "producer", "consumer"),
          "status",
          Set.of("unset", "ok", "error"));

  private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false");
  private static final Pattern INTEGER = Pattern.compile("0|-?[1-9][0-9]{0,17}");
  private static final Pattern DECIMAL =
      Pattern.compile("-?(?:0|[1-9][0-9]*)(?:\\.[0-9]+)?(?:[eE][+-]?[0-9]+)?");

  private JaegerSpanConditions() {}

  /** Matches spans whose intrinsic field equals a string. */
  static Filter field(String name, String text) {
    return SpanFilters.field(name, COMPARISON_EQUAL, SpanFilters.text(text));
  }

  /**
   * Matches spans that have the attribute at any level (span, resource, scope, event or link), or
   * the field that Jaeger shows under this key. {@code error} means the span status.
   *
   * @param requested a string also matches the number or boolean that it spells, and vice versa
   */
  static Filter attribute(String key, AnyValue requested) {
    String text = AttributeText.of(requested);
    if (key.equals("error") && BOOLEAN.matcher(text).matches()) {
      Filter failed = field("status", "error");
      return Boolean.parseBoolean(text) ? failed : SpanFilters.not(failed);
    }
    List<Filter> alternatives = new ArrayList<>();
    for (AnyValue value : equivalentValues(requested, text)) {
      alternatives.add(SpanFilters.anywhere(key, COMPARISON_EQUAL, value));
      if (key.length() > RESOURCE_PREFIX.length() && key.startsWith(RESOURCE_PREFIX)) {
        String resourceKey = key.substring(RESOURCE_PREFIX.length());
        alternatives.add(
            SpanFilters.attribute(resourceKey, ATTRIBUTE_LEVEL_RESOURCE, COMPARISON_EQUAL, value));
      }
    }
    fieldFilter(key, text).ifPresent(alternatives::add);
    return SpanFilters.anyOf(alternatives);
  }

  /** The comparable values that have the same string form. */
  private static Set<AnyValue> equivalentValues(AnyValue requested, String text) {
    Set<AnyValue> values = new LinkedHashSet<>();
    values.add(SpanFilters.text(text));
    switch (requested.getValueCase()) {
      case STRING_VALUE -> scalar(text).ifPresent(values::add);
      case BOOL_VALUE, INT_VALUE, DOUBLE_VALUE, BYTES_VALUE -> values.add(requested);
      case ARRAY_VALUE, KVLIST_VALUE, STRING_VALUE_STRINDEX, VALUE_NOT_SET -> {}
    }
    return values;
  }

  /** Parses a boolean or a number. */
  private static Optional<AnyValue> scalar(String text) {
    AnyValue.Builder value = AnyValue.newBuilder();
    if (BOOLEAN.matcher(text).matches()) {
      return Optional.of(value.setBoolValue(Boolean.parseBoolean(text)).build());
    }
    if (INTEGER.matcher(text).matches()) {
      return Optional.of(value.setIntValue(Long.parseLong(text)).build());
    }
    return DECIMAL.matcher(text).matches()
        ? Optional.of(value.setDoubleValue(Double.parseDouble(text)).build())
        : Optional.empty();
  }

  private static Optional<Filter> fieldFilter(String key, String text) {
    String field = FIELDS.get(key);
    if (field == null) {
      return Optional.empty();
    }
    Set<String> known = KNOWN_VALUES.get(field);
    if (known == null) {
      return Optional.of(field(field, text));
    }
    String value = text.toLowerCase(Locale.ROOT);
    return known.contains(value) ? Optional.of(field(field, value)) : Optional.empty();
  }
}
