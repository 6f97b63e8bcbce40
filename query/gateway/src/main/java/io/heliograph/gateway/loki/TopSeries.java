package io.heliograph.gateway.loki;

import static java.util.Comparator.comparingDouble;

import com.google.rpc.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.syntax.Literals;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Limits a metric query of Logs Drilldown to its largest series.
 *
 * <p>The app counts lines by any field, even {@code trace_id}, and expects some series with Loki's
 * warning. Above the engine's series limit, an instant {@code topk} finds the most frequent values,
 * and the query runs again with a filter for these, so their counts are exact. If the {@code topk}
 * is too large as well, it reads the newest 1/16 of the range, and so on.
 */
record TopSeries(Function<QueryLogsRequest, QueryLogsResponse> api) {

  private static final int SERIES_MAX = 500;
  private static final String TOP = "showing the largest";

  /** Keeps the filter well below the maximum length of a query. */
  private static final int FILTER_LENGTH_MAX = 40_000;

  /** A printed breakdown: the part up to its window, its label, and the rest. */
  private static final Pattern BREAKDOWN =
      Pattern.compile("(?s)(sum by \\((\\w+)\\) \\(count_over_time\\(.*) (\\[[^\\[]+]\\)\\))");

  QueryLogsResponse query(QueryLogsRequest request, MetricExpr query) {
    StatusRuntimeException failure;
    try {
      QueryLogsResponse all = api.apply(request);
      return all.getMetrics().getSeriesCount() > SERIES_MAX ? limited(all, TOP) : all;
    } catch (StatusRuntimeException e) {
      failure = e;
    }
    Matcher parts = BREAKDOWN.matcher(Printer.print(query));
    long steps = request.getRange().getEndUnixNano() - request.getRange().getStartUnixNano();
    long window = query.aggregations().values().stream().mapToLong(one -> one.rangeNanos()).sum();
    long whole = Math.ceilDiv((request.getStepNanos() == 0 ? 0 : steps) + window, 1_000_000);
    for (long millis = whole; millis > 0 && isTooLarge(failure) && parts.matches(); millis /= 16) {
      try {
        String top = "topk(%d, %s [%dms])))".formatted(SERIES_MAX, parts.group(1), millis);
        var values = largest(api.apply(request.toBuilder().setQuery(top).setStepNanos(0).build()));
        if (!values.isEmpty()) {
          String filtered = parts.group(1) + filter(parts.group(2), values) + parts.group(3);
          String part = TOP + (millis == whole ? "" : " of the range's last " + millis + " ms");
          return limited(api.apply(request.toBuilder().setQuery(filtered).build()), part);
        }
      } catch (StatusRuntimeException e) {
        failure = e;
      }
    }
    throw failure;
  }

  /** A rejection under load has the same code, but with a time to retry in its trailers. */
  private static boolean isTooLarge(StatusRuntimeException failure) {
    var status = StatusProto.fromStatusAndTrailers(failure.getStatus(), failure.getTrailers());
    return status.getCode() == Code.RESOURCE_EXHAUSTED_VALUE && status.getDetailsCount() == 0;
  }

  private static String filter(String label, List<QueriedSeries> values) {
    StringJoiner any = new StringJoiner("|");
    for (QueriedSeries series : values) {
      String value = series.getLabelsOrDefault(label, "").replaceAll("\\p{Punct}", "\\\\$0");
      if (any.length() + value.length() < FILTER_LENGTH_MAX) {
        any.add(value);
      }
    }
    return " | " + label + "=~" + Literals.quoted(any.toString()) + " ";
  }

  private static List<QueriedSeries> largest(QueryLogsResponse response) {
    return response.getMetrics().getSeriesList().stream()
        .sorted(comparingDouble(one -> -one.getValuesList().stream().mapToDouble(v -> v).sum()))
        .limit(SERIES_MAX)
        .toList();
  }

  private static QueryLogsResponse limited(QueryLogsResponse all, String note) {
    List<QueriedSeries> kept = largest(all);
    var metrics = all.getMetrics().toBuilder().clearSeries().addAllSeries(kept);
    metrics.addWarnings("maximum number of series (" + kept.size() + ") reached; " + note);
    return all.toBuilder().setMetrics(metrics).build();
  }
}
