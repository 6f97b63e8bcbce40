package io.heliograph.logindex;

import io.heliograph.logindex.answer.LogStream;
import io.heliograph.logindex.answer.LogStreams;
import io.heliograph.logindex.answer.SharedMessage;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.MatchedPage;
import io.heliograph.logindex.search.RecordQuery;
import io.heliograph.logindex.search.RecordSource;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.origin.OriginEncoder;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Counts records and body bytes by resource. Confined to one thread at a time. */
final class StreamCounts implements Accumulator<MatchedPage, StreamCounts> {

  /** Estimated memory of a resource besides its message. */
  private static final int STREAM_BYTES = 128;

  private record Counts(long records, long bodyBytes) {

    Counts plus(Counts other) {
      return new Counts(records + other.records, bodyBytes + other.bodyBytes);
    }
  }

  private final SearchBudget budget;
  private final Map<SharedMessage, Counts> streams = new HashMap<>();

  private StreamCounts(SearchBudget budget) {
    this.budget = budget;
  }

  static LogStreams count(RecordSource source, RecordQuery query) {
    List<LogStream> found =
        source.aggregate(query, () -> new StreamCounts(source.budget())).streams.entrySet().stream()
            .map(entry ->
                new LogStream(entry.getKey(), entry.getValue().records, entry.getValue().bodyBytes))
            .sorted(
                Comparator.comparingLong(LogStream::records)
                    .reversed()
                    .thenComparing(stream -> stream.resource().message()))
            .toList();
    return new LogStreams(found, source.statistics());
  }

  @Override
  public void add(MatchedPage matched) {
    RecordPage page = matched.page();
    int[] resources = page.resources().toInts();
    int[] lengths = page.bodyLengths();
    long[] records = new long[page.attributes(Level.RESOURCE).rowCount()];
    long[] bodyBytes = new long[records.length];
    for (int row : matched.rows().toArray()) {
      records[resources[row]]++;
      bodyBytes[resources[row]] += lengths[row];
    }
    OriginEncoder origins = page.origins();
    for (int resource = 0; resource < records.length; resource++) {
      if (records[resource] > 0) {
        SharedMessage message = SharedMessage.of(origins.resource(resource));
        if (!streams.containsKey(message)) {
          budget.reserve(STREAM_BYTES + message.message().length());
        }
        streams.merge(message, new Counts(records[resource], bodyBytes[resource]), Counts::plus);
      }
    }
  }

  @Override
  public void merge(StreamCounts other) {
    other.streams.forEach((resource, counts) -> streams.merge(resource, counts, Counts::plus));
  }
}
