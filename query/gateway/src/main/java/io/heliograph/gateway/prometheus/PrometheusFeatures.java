package io.heliograph.gateway.prometheus;

import io.heliograph.promql.syntax.Aggregator;
import io.heliograph.promql.syntax.BinaryOperator;
import io.heliograph.promql.syntax.PromqlFunction;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * This server's features, by Prometheus's categories and names. A feature that isn't listed is not
 * supported.
 */
final class PrometheusFeatures {

  private PrometheusFeatures() {}

  static Map<String, Object> all() {
    return Map.of(
        "api",
        named(
            "exclude_alerts label_values_match otlp_write_receiver query_stats query_warnings"
                + " remote_write_receiver time_range_labels time_range_series"),
        "otlp_receiver",
        named("native_delta_ingestion"),
        "promql",
        named(
            "anchored at_modifier bool by delayed_name_removal duration_expr fill fill_left"
                + " fill_right group_left group_right ignoring negative_offset offset on"
                + " per_query_lookback_delta per_step_stats smoothed subqueries without"),
        "promql_functions",
        enabled(PromqlFunction.all().stream().map(PromqlFunction::name)),
        "promql_operators",
        enabled(
            Stream.of(
                    Stream.of(BinaryOperator.values()).map(BinaryOperator::text),
                    Stream.of(Aggregator.values()).map(Aggregator::text),
                    Stream.of("=~", "!~", "@"))
                .flatMap(operators -> operators)),
        "tsdb",
        named("exemplar_storage native_histograms st_storage"));
  }

  private static Map<String, Boolean> named(String names) {
    return enabled(Stream.of(names.split(" ")));
  }

  private static Map<String, Boolean> enabled(Stream<String> names) {
    return names.collect(Collectors.toMap(name -> name, name -> true));
  }
}
