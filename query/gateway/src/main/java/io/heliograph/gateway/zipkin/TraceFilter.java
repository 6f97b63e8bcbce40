package io.heliograph.gateway.zipkin;

import static io.heliograph.api.v1.Comparison.COMPARISON_EQUAL;
import static io.heliograph.api.v1.Comparison.COMPARISON_GREATER_OR_EQUAL;
import static io.heliograph.api.v1.Comparison.COMPARISON_LESS;
import static io.heliograph.api.v1.Comparison.COMPARISON_MATCHES;
import static java.util.concurrent.TimeUnit.MICROSECONDS;

import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Filter;
import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.wire.zipkin.ZipkinKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Translates a trace search to a filter that one span of a trace must match. */
final class TraceFilter {

  /** The span name parameter that matches every span. */
  private static final String ALL = "all";

  private TraceFilter() {}

  /** Matches spans of any of the services, whose names must be spelled as stored. */
  static Filter ofServices(List<String> services) {
    return SpanFilters.anyOf(
        services.stream()
            .map(service ->
                SpanFilters.field("service", COMPARISON_EQUAL, SpanFilters.text(service)))
            .toList());
  }

  /** Builds the filter for all search parameters except the service. */
  static Filter of(ZipkinParameters parameters) {
    List<Filter> all = new ArrayList<>();
    // As in Zipkin, a span without a timestamp matches no search.
    all.add(SpanFilters.not(SpanFilters.exists(ZipkinKeys.NO_TIMESTAMP)));
    String remoteService = parameters.text("remoteServiceName");
    if (!remoteService.isEmpty()) {
      all.add(RemoteName.is(remoteService));
    }
    String name = parameters.text("spanName");
    if (!name.isEmpty() && !name.equalsIgnoreCase(ALL)) {
      all.add(SpanFilters.field("name", COMPARISON_MATCHES, SpanFilters.ignoringCase(name)));
    }
    addDurations(parameters, all);
    all.addAll(AnnotationQuery.filters(parameters.text("annotationQuery")));
    return SpanFilters.allOf(all);
  }

  /** Both bounds are inclusive and in whole microseconds. */
  private static void addDurations(ZipkinParameters parameters, List<Filter> all) {
    OptionalLong min = parameters.number("minDuration");
    OptionalLong max = parameters.number("maxDuration");
    if (max.isPresent() && (min.isEmpty() || max.getAsLong() < min.getAsLong())) {
      throw ApiErrors.invalid(
          "maxDuration",
          max.getAsLong() + " (expected: minDuration is set and maxDuration >= minDuration)");
    }
    min.ifPresent(micros -> all.add(duration(COMPARISON_GREATER_OR_EQUAL, micros)));
    max.ifPresent(micros -> all.add(duration(COMPARISON_LESS, Math.max(micros, micros + 1))));
  }

  private static Filter duration(Comparison comparison, long micros) {
    return SpanFilters.field(
        "duration", comparison, SpanFilters.number(MICROSECONDS.toNanos(micros)));
  }
}
