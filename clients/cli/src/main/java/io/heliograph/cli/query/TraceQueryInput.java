package io.heliograph.cli.query;

import com.google.common.primitives.Longs;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.exceptions.ExceptionAttributes;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Parses a trace search: either TraceQL, or words that must all match the same span. A word matches
 * a substring of the span name, service name, status message, exception type or exception message.
 * {@code KEY=VALUE} matches an attribute or an intrinsic field.
 */
public final class TraceQueryInput {

  private static final Pattern TRACEQL = Pattern.compile("\\s*\\(*\\s*\\{.*", Pattern.DOTALL);

  private static final Set<String> INTRINSICS =
      Set.of("service", "name", "kind", "status", "status_message", "scope_name", "event_name");

  private static final Pattern NUMBER = Pattern.compile("-?\\d{1,15}(\\.\\d{1,15})?");

  private TraceQueryInput() {}

  public static boolean isTraceql(String text) {
    return TRACEQL.matcher(text).matches();
  }

  /**
   * Adds the user's query to a request.
   *
   * @param words the command-line arguments; an empty list matches every trace
   */
  public static void addTo(SearchTracesRequest.Builder request, List<String> words) {
    String text = String.join(" ", words);
    if (isTraceql(text)) {
      request.setQuery(text);
    } else if (!text.isBlank()) {
      FilterList.Builder filters = FilterList.newBuilder();
      words.forEach(word -> filters.addFilters(filter(word)));
      request.setFilter(Filter.newBuilder().setAllOf(filters));
    }
  }

  private static Filter filter(String word) {
    int equals = word.indexOf('=');
    if (equals > 0) {
      return equal(word.substring(0, equals), word.substring(equals + 1), INTRINSICS);
    }
    AnyValue part = text("(?i).*" + Pattern.quote(word) + ".*");
    return anyOf(
        List.of(
            field("name", Comparison.COMPARISON_MATCHES, part),
            field("service", Comparison.COMPARISON_MATCHES, part),
            field("status_message", Comparison.COMPARISON_MATCHES, part),
            matching(ExceptionAttributes.TYPE, part),
            matching(ExceptionAttributes.MESSAGE, part),
            matching(ExceptionAttributes.ERROR_TYPE, part)));
  }

  private static Filter matching(String key, AnyValue pattern) {
    return condition(
        Condition.newBuilder().setAttribute(key), Comparison.COMPARISON_MATCHES, pattern);
  }

  /**
   * Matches the items whose field or attribute has a value.
   *
   * @param intrinsics the keys that name a built-in field
   */
  public static Filter equal(String key, String value, Set<String> intrinsics) {
    if (intrinsics.contains(key)) {
      return field(key, Comparison.COMPARISON_EQUAL, text(value));
    }
    // Comparisons are typed but arguments are strings, so match every plausible type.
    if (NUMBER.matcher(value).matches()) {
      AnyValue number = AnyValue.newBuilder().setDoubleValue(Double.parseDouble(value)).build();
      return anyOf(List.of(attribute(key, text(value)), attribute(key, number)));
    }
    Long id = Longs.tryParse(value);
    if (id != null) {
      // A double cannot hold this many digits.
      AnyValue number = AnyValue.newBuilder().setIntValue(id).build();
      return anyOf(List.of(attribute(key, text(value)), attribute(key, number)));
    }
    if (value.equals("true") || value.equals("false")) {
      AnyValue flag = AnyValue.newBuilder().setBoolValue(value.equals("true")).build();
      return anyOf(List.of(attribute(key, text(value)), attribute(key, flag)));
    }
    return attribute(key, text(value));
  }

  private static AnyValue text(String value) {
    return AnyValue.newBuilder().setStringValue(value).build();
  }

  private static Filter field(String name, Comparison comparison, AnyValue value) {
    return condition(Condition.newBuilder().setIntrinsic(name), comparison, value);
  }

  private static Filter attribute(String key, AnyValue value) {
    return condition(Condition.newBuilder().setAttribute(key), Comparison.COMPARISON_EQUAL, value);
  }

  private static Filter condition(Condition.Builder field, Comparison comparison, AnyValue value) {
    return Filter.newBuilder()
        .setCondition(field.setComparison(comparison).setValue(value))
        .build();
  }

  private static Filter anyOf(List<Filter> filters) {
    return Filter.newBuilder().setAnyOf(FilterList.newBuilder().addAllFilters(filters)).build();
  }
}
