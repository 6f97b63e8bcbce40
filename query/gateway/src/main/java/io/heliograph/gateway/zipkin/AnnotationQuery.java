package io.heliograph.gateway.zipkin;

import static io.heliograph.api.v1.Comparison.COMPARISON_EQUAL;
import static io.heliograph.api.v1.Comparison.COMPARISON_NOT_EQUAL;

import io.heliograph.api.v1.Filter;
import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.wire.zipkin.ZipkinKeys;
import io.heliograph.wire.zipkin.ZipkinStatus;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Zipkin's query for tags and annotations, such as {@code http.method=GET and error}: a tag with
 * this value, or else a tag or an annotation of this name.
 */
final class AnnotationQuery {

  private static final Pattern AND = Pattern.compile(" and ");

  /** A number that is short enough to be exact. */
  private static final Pattern INTEGER = Pattern.compile("-?\\d{1,18}");

  private static final Pattern DECIMAL = Pattern.compile("-?\\d{1,18}\\.\\d{1,18}(E-?\\d{1,3})?");

  private AnnotationQuery() {}

  /** A filter for each condition. */
  static List<Filter> filters(String query) {
    Map<String, String> conditions = new LinkedHashMap<>();
    for (String condition : AND.split(query)) {
      int equals = condition.indexOf('=');
      if (equals < 0) {
        conditions.putIfAbsent(condition.trim(), "");
      } else {
        conditions.put(
            condition.substring(0, equals).trim(), condition.substring(equals + 1).trim());
      }
    }
    conditions.remove("");
    return conditions.entrySet().stream()
        .map(condition ->
            condition.getValue().isEmpty()
                ? named(condition.getKey())
                : tagged(condition.getKey(), condition.getValue()))
        .toList();
  }

  private static Filter named(String name) {
    Filter tag = SpanFilters.existsAnywhere(name);
    return SpanFilters.anyOf(
        Stream.concat(
                Stream.of(
                    name.equals(ZipkinStatus.ERROR_TAG)
                        ? SpanFilters.allOf(List.of(tag, notFalse(name)))
                        : tag,
                    SpanFilters.field("event_name", COMPARISON_EQUAL, SpanFilters.text(name))),
                intrinsicFilters(name, ""))
            .toList());
  }

  /** Excludes an error attribute that is false, which does not become a tag. */
  private static Filter notFalse(String name) {
    return SpanFilters.not(SpanFilters.anywhere(name, COMPARISON_EQUAL, bool(false)));
  }

  private static Filter tagged(String key, String value) {
    return SpanFilters.anyOf(
        Stream.concat(
                values(value).stream()
                    .map(constant -> SpanFilters.anywhere(key, COMPARISON_EQUAL, constant)),
                intrinsicFilters(key, value))
            .toList());
  }

  /** The values that have this string form. */
  private static List<AnyValue> values(String text) {
    List<AnyValue> values = new ArrayList<>();
    values.add(SpanFilters.text(text));
    if (text.equals("true") || text.equals("false")) {
      values.add(bool(text.equals("true")));
    } else if (INTEGER.matcher(text).matches()) {
      values.add(SpanFilters.number(Long.parseLong(text)));
    } else if (DECIMAL.matcher(text).matches()) {
      values.add(AnyValue.newBuilder().setDoubleValue(Double.parseDouble(text)).build());
    }
    return values;
  }

  private static AnyValue bool(boolean bool) {
    return AnyValue.newBuilder().setBoolValue(bool).build();
  }

  /**
   * Matches spans whose tag is derived from an intrinsic field.
   *
   * @param value empty for any
   */
  private static Stream<Filter> intrinsicFilters(String key, String value) {
    return switch (key) {
      case ZipkinStatus.ERROR_TAG ->
          value.isEmpty()
              ? Stream.of(is("status", "error"))
              : Stream.of(
                  SpanFilters.allOf(List.of(is("status", "error"), is("status_message", value))));
      case ZipkinStatus.CODE_TAG ->
          Stream.of(ZipkinStatus.OK_NAME, ZipkinStatus.ERROR_NAME)
              .filter(code -> value.isEmpty() || value.equals(code))
              .map(code -> is("status", code.equals(ZipkinStatus.OK_NAME) ? "ok" : "error"));
      case ZipkinKeys.SCOPE_NAME -> Stream.of(is("scope_name", value));
      case ZipkinKeys.SCOPE_VERSION -> Stream.of(is("scope_version", value));
      default -> Stream.of();
    };
  }

  private static Filter is(String field, String value) {
    return SpanFilters.field(
        field, value.isEmpty() ? COMPARISON_NOT_EQUAL : COMPARISON_EQUAL, SpanFilters.text(value));
  }
}
