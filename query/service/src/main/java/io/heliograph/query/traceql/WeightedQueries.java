package io.heliograph.query.traceql;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.SamplingStatus;
import io.heliograph.query.shard.ReleaseErrors;
import io.heliograph.traceql.metrics.Counting;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reports how a TraceQL metrics query has counted sampled spans.
 *
 * <p>Shards of releases up to 064b7a6 reject the hint {@code extrapolate=true}, which pages and
 * SLOs always send. So that they keep working during an upgrade, such a query is repeated without
 * the hint, and its response says so. The repeated query has its own entry in the result cache.
 */
public final class WeightedQueries {
  private WeightedQueries() {}

  static SamplingStatus status(Query.Metrics query, TraceMetrics.Found found) {
    if (found.weighted().isEmpty()) {
      return SamplingStatus.SAMPLING_STATUS_UNSPECIFIED;
    }
    return Counting.of(query) == Counting.WEIGHTED
        ? SamplingStatus.SAMPLING_STATUS_WEIGHTED
        : SamplingStatus.SAMPLING_STATUS_UNWEIGHTED;
  }

  /** Executes a request, without weights if a shard lacks them. */
  public static QueryTraceMetricsResponse execute(
      QueryTraceMetricsRequest request,
      Function<QueryTraceMetricsRequest, QueryTraceMetricsResponse> engine) {
    return ifSupported(
        () -> engine.apply(request),
        () -> {
          String stored =
              Printer.print(Counting.STORED.applyTo(Queries.metrics(request.getQuery())));
          var response = engine.apply(request.toBuilder().setQuery(stored).build()).toBuilder();
          response.getStatisticsBuilder().setSampling(SamplingStatus.SAMPLING_STATUS_UNSUPPORTED);
          return response.build();
        });
  }

  /** Returns the weighted result, or the other one if a shard rejects the hint. */
  public static <T> T ifSupported(Supplier<T> weighted, Supplier<T> stored) {
    try {
      return weighted.get();
    } catch (StatusRuntimeException e) {
      if (!ReleaseErrors.lacksExtrapolation(e)) {
        throw e;
      }
      return stored.get();
    }
  }
}
