package io.heliograph.query.logql;

import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogScan;
import io.heliograph.logindex.LogSearch.Order;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The log index as a source of lines. Serves one call, on its thread. */
final class StoredLines implements LogSource {

  private final LogIndex index;
  private final Call call;
  private final PageLines lines = new PageLines();
  private final Set<String> warnings = new LinkedHashSet<>();

  StoredLines(LogIndex index, Call call) {
    this.index = index;
    this.call = call;
  }

  /** Warnings about missing data, a sentence each. */
  List<String> warnings() {
    return List.copyOf(warnings);
  }

  @Override
  public void read(Request request, Sink sink) {
    TimeRange range = new TimeRange(request.startUnixNanos(), request.endUnixNanos());
    LogScan scan =
        new LogScan(
            range,
            new LineFilters(index, call, range).of(request),
            request.isNewestFirst() ? Order.NEWEST_FIRST : Order.OLDEST_FIRST);
    warnings.addAll(
        index
            .scan(call.tenant(), scan, call.budget(), (page, row) -> lines.show(page, row, sink))
            .warnings());
  }
}
