package io.heliograph.cli;

import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.FilterOptions;
import io.heliograph.cli.option.LimitConverter;
import io.heliograph.cli.option.RangeOptions;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.query.TraceQueryInput;
import io.heliograph.cli.text.Link;
import io.heliograph.cli.view.TraceListView;
import io.heliograph.client.HeliographClient;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph traces QUERY}. */
@Command(name = "traces", description = "Finds traces, newest first.")
final class TracesCommand extends ServerCommand {

  private static final int MAX_PAGE_SIZE = 1_000;

  @Mixin private final RangeOptions range = new RangeOptions(environment);
  @Mixin final FilterOptions filter = new FilterOptions(server);

  @Parameters(
      arity = "0..*",
      paramLabel = "QUERY",
      description =
          "TraceQL, such as '{ status = error && duration > 1s }'; or words that one span must"
              + " have in its name, service, status message or exception, and attributes such as"
              + " http.route=/orders")
  private List<String> query = new ArrayList<>();

  @Option(names = "--longest", description = "longest first")
  private boolean isLongestFirst;

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = LimitConverter.class,
      description = "maximum number of traces (default: 20)")
  private int limit = 20;

  @Option(names = "--cursor", hidden = true, description = "start at this page of the result")
  private String cursor = "";

  TracesCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    try (HeliographClient client = server.connect()) {
      Iterator<SearchTracesResponse> pages = client.tracePages(request());
      int remaining = limit;
      boolean hasMore = true;
      // Print one table per page, so that only one page is in memory at a time.
      while (hasMore && remaining > 0) {
        SearchTracesResponse page = pages.next();
        List<TraceSummary> traces =
            page.getTracesList().subList(0, Math.min(remaining, page.getTracesCount()));
        output.print(traces, shown -> shown.table(TraceListView.table(traces, shown.terminal())));
        remaining -= traces.size();
        hasMore =
            !output.stopsAt(page.getNextCursor())
                && (pages.hasNext() || traces.size() < page.getTracesCount());
      }
      return conclude(limit - remaining, hasMore);
    }
  }

  private int conclude(int found, boolean hasMore) {
    if (found == 0) {
      return output.found(0, "no trace matches");
    }
    if (hasMore) {
      output.notices().print("more results exist (raise --limit or narrow the query)");
    }
    output.link(Link.to("trace", "TRACE"));
    return ExitStatus.FOUND;
  }

  private SearchTracesRequest request() {
    SearchTracesRequest.Builder request =
        SearchTracesRequest.newBuilder()
            .setRange(range.range())
            .setCursor(cursor)
            .setLimit(Math.min(limit, MAX_PAGE_SIZE))
            .setOrder(
                isLongestFirst
                    ? SearchTracesRequest.Order.ORDER_DURATION
                    : SearchTracesRequest.Order.ORDER_NEWEST);
    TraceQueryInput.addTo(request, query);
    return request.build();
  }
}
