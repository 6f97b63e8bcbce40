package io.heliograph.gateway.loki;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.logql.syntax.Printer;
import io.heliograph.query.call.ApiErrors;

/**
 * A live tail request. Immutable.
 *
 * @param earlier the query for stored lines
 * @param later the subscription to new lines
 * @param isCategorized whether to return each line's own labels separately from the stream labels
 */
record TailRequest(QueryLogsRequest earlier, TailLogLinesRequest later, boolean isCategorized) {

  private static final int DEFAULT_LINE_LIMIT = 100;
  private static final long DELAY_SECONDS_MAX = 5;

  static TailRequest of(LokiParameters parameters) {
    String query = Printer.print(parameters.selection());
    long delay = parameters.duration("delay_for").orElse(0L);
    if (delay > SECONDS.toNanos(DELAY_SECONDS_MAX)) {
      throw ApiErrors.invalid(
          "delay_for", "too long (expected: at most " + DELAY_SECONDS_MAX + " seconds)");
    }
    return new TailRequest(
        QueryLogsRequest.newBuilder()
            .setQuery(query)
            .setRange(parameters.range())
            .setLimit(parameters.count("limit", DEFAULT_LINE_LIMIT))
            .build(),
        TailLogLinesRequest.newBuilder().setQuery(query).setGatherNanos(delay).build(),
        parameters.isCategorized());
  }
}
