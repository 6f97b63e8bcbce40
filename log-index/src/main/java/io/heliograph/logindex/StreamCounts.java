package io.heliograph.logindex;

import io.heliograph.logindex.result.LogStream;
import io.heliograph.logindex.result.SharedMessage;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Counts records and body bytes by resource. Confined to one thread at a time. */
final class StreamCounts implements Accumulator<MatchedPage, StreamCounts> {

  /** Estimated memory per resource, excluding its message. */
  private static final int STREAM_BYTES = 128;

  private final @Nullable PageStreams wholePages;
  private final SearchBudget budget;
  private final Map<SharedMessage, LogStream> streams = new HashMap<>();

  /**
   * @param wholePages null unless the query matches every row of its pages
   */
  StreamCounts(@Nullable PageStreams wholePages, SearchBudget budget) {
    this.wholePages = wholePages;
    this.budget = budget;
  }

  /** Returns the streams by descending record count. */
  List<LogStream> streams() {
    return streams.values().stream().sorted(LogStream.ORDER).toList();
  }

  @Override
  public boolean supportsScopes() {
    return true;
  }

  @Override
  public boolean addMetadata(ScannedPage page) {
    if (wholePages == null || !(page.key() instanceof PageKey.Written)) {
      return false;
    }
    wholePages.ofVisible(page).forEach(this::addStream);
    budget.rowsMatched(page.summary().rowCount());
    return true;
  }

  @Override
  public void add(MatchedPage matched) {
    PageStreams.count(matched.page(), matched.rows(), matched::weight).forEach(this::addStream);
  }

  private void addStream(LogStream stream) {
    int sizeBefore = streams.size();
    streams.merge(stream.resource(), stream, LogStream::plus);
    if (streams.size() > sizeBefore) {
      budget.reserve(STREAM_BYTES + stream.resource().message().length());
    }
  }

  @Override
  public void merge(StreamCounts other) {
    other.streams.forEach((resource, stream) -> streams.merge(resource, stream, LogStream::plus));
  }
}
