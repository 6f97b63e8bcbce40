package io.heliograph.analysis.correlate.text;

import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogResource;
import io.heliograph.api.v1.TextPlace;
import io.heliograph.logindex.LogFields;
import io.heliograph.logindex.LogSearch;
import io.heliograph.logindex.result.LogHistogram;
import io.heliograph.logindex.result.LogKeys;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.query.call.Call;
import io.heliograph.query.log.LogMessages;
import io.heliograph.query.records.Logs;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Searches log records. */
final class SearchedRecords extends SearchedItems {

  /** How many matching records are read. Further matches are only counted. */
  private static final int RECORDS_READ = 50;

  /** Keys are listed only for the most recent data, because they rarely change. */
  private static final long KEYS_NANOS = Duration.ofMinutes(10).toNanos();

  private final Logs logs;

  SearchedRecords(Logs logs, Call call, TimeRange range) {
    super(call, range);
    this.logs = logs;
  }

  @Override
  List<TextPlace> places(PastedText text) {
    List<TextPlace> places = new ArrayList<>();
    for (String phrase : text.phrases()) {
      Filter inBody = new Filter.Phrase(LogFields.BODY, phrase);
      LogSearchResult found = newest(inBody);
      if (!found.batch().entries().isEmpty()) {
        places.add(
            place(inBody, found).setIntrinsic("body").setText(phrase).setPartial(true).build());
        break;
      }
    }
    Filter any = text.inAny(keys());
    LogSearchResult found = newest(any);
    Set<String> keys = keysIn(LogMessages.batch(found.batch(), call.budget()), text);
    for (String key : keys) {
      Filter filter = keys.size() == 1 ? any : text.in(key);
      places.add(
          place(filter, keys.size() == 1 ? found : newest(filter))
              .setAttribute(key)
              .setText(text.text())
              .build());
    }
    addErrorPlaces(places, text, LogFields.EXCEPTION, Filter.Phrase::new, this::count);
    return places;
  }

  private TextPlace.Builder count(Filter filter) {
    LogSearchResult found = newest(filter);
    return found.batch().entries().isEmpty() ? TextPlace.newBuilder() : place(filter, found);
  }

  private List<String> keys() {
    long newest = Math.max(0, logs.storageTotals(call).newestUnixNanos()) + 1;
    long end = Math.min(range.endUnixNanos(), newest);
    long start = Math.min(end, Math.max(range.startUnixNanos(), end - KEYS_NANOS));
    LogKeys keys = logs.keys(call, new TimeRange(start, end));
    warnings.addAll(keys.statistics().warnings());
    return keys.keys().stream().map(AttributeKey::key).distinct().toList();
  }

  private static Set<String> keysIn(LogBatch batch, PastedText text) {
    Set<String> keys = new TreeSet<>();
    for (LogEntry entry : batch.getEntriesList()) {
      keys.addAll(text.keysIn(entry.getAttributesList()));
    }
    for (LogResource resource : batch.getResourcesList()) {
      keys.addAll(text.keysIn(resource.getResource().getAttributesList()));
    }
    batch
        .getScopesList()
        .forEach(scope -> keys.addAll(text.keysIn(scope.getScope().getAttributesList())));
    return keys;
  }

  /** Counts the matches, given the newest ones. */
  private TextPlace.Builder place(Filter filter, LogSearchResult newest) {
    List<LogEntry> entries = LogMessages.batch(newest.batch(), call.budget()).getEntriesList();
    TextPlace.Builder place =
        TextPlace.newBuilder()
            .setSignal(TextPlace.Signal.SIGNAL_LOGS)
            .setCount(entries.size())
            .setFirstUnixNano(entries.getLast().getOrderUnixNano())
            .setLastUnixNano(entries.getFirst().getOrderUnixNano());
    if (!newest.nextCursor().isEmpty()) {
      LogHistogram counted = logs.histogram(call, range, filter, 1);
      warnings.addAll(counted.statistics().warnings());
      LogSearchResult oldest = logs.search(call, LogSearch.oldest(range, filter, 1));
      warnings.addAll(oldest.statistics().warnings());
      place.setCount(Math.max(entries.size(), counted.total()));
      LogMessages.batch(oldest.batch(), call.budget())
          .getEntriesList()
          .forEach(entry -> place.setFirstUnixNano(entry.getOrderUnixNano()));
    }
    return place;
  }

  private LogSearchResult newest(Filter filter) {
    LogSearchResult found = logs.search(call, LogSearch.newest(range, filter, RECORDS_READ));
    warnings.addAll(found.statistics().warnings());
    return found;
  }
}
