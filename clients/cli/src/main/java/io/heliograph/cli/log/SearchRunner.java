package io.heliograph.cli.log;

import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.text.Completeness;
import io.heliograph.client.HeliographClient;
import io.heliograph.client.Parts;

/** Runs a query in the log search syntax and prints the result. */
record SearchRunner(HeliographClient client, RangeOptions range, LogPrinter printer) {

  private static final int MAX_PAGE_SIZE = 10_000;

  /** Queries stored data and prints the result. */
  void find(String query, boolean isOldestFirst, String cursor) {
    SearchLogsRequest request =
        SearchLogsRequest.newBuilder()
            .setQuery(query)
            .setCursor(cursor)
            .setRange(range.range())
            .setLimit((int) Math.min(printer.limit(), MAX_PAGE_SIZE))
            .setOrder(
                isOldestFirst
                    ? SearchLogsRequest.Order.ORDER_OLDEST
                    : SearchLogsRequest.Order.ORDER_NEWEST)
            .build();
    Notices notices = printer.output().notices();
    boolean hasMore = false;
    try (Parts<SearchLogsResponse> parts = client.searchAllLogs(request)) {
      while (!hasMore && parts.hasNext()) {
        SearchLogsResponse part = parts.next();
        boolean printedAll = printer.print(part.getBatch());
        hasMore = !printedAll || (printer.isFull() && !part.getNextCursor().isEmpty());
        if (!part.getTextQuery().isEmpty()) {
          notices.print("if the query is a pasted line, search for " + part.getTextQuery());
        }
        if (printer.output().stopsAt(part.getNextCursor())) {
          return;
        }
      }
    }
    if (hasMore) {
      notices.print("more results exist (raise --limit or narrow the query)");
    } else if (!printer.isFound()) {
      notices.print(Completeness.nothing("no log record matches"));
    }
  }
}
