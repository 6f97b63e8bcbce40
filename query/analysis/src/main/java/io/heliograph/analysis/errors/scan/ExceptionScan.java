package io.heliograph.analysis.errors.scan;

import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Collects the exceptions of one store's pages. Confined to one thread at a time. */
final class ExceptionScan<T> implements Accumulator<T, ExceptionScan<T>> {

  /** A scan that needs only {@link Sighting}s stops reading after this time; the next resumes. */
  private static final Duration HISTORY_TIME = Duration.ofSeconds(5);

  private static final String HISTORY_WARNING =
      "older exceptions are still being read, so a group may be older than shown; repeat the query";

  /**
   * @param sampled the sources whose recordings are wanted; empty for sightings alone
   */
  record Request(TimeRange range, Optional<SourceFilter> sampled) {}

  private final ExceptionStore<T> store;
  private final PageExceptionCache cache;
  private final Request request;
  private final SearchBudget budget;
  private final Duration timeLeftAtStart;
  private final ExceptionCollector collector;

  ExceptionScan(
      ExceptionStore<T> store, PageExceptionCache cache, Request request, SearchBudget budget) {
    this.store = store;
    this.cache = cache;
    this.request = request;
    this.budget = budget;
    this.timeLeftAtStart = budget.timeLeft();
    this.collector = new ExceptionCollector(budget);
  }

  @Override
  public boolean addMetadata(ScannedPage page) {
    if (!(page.key() instanceof PageKey.Written)) {
      return false;
    }
    Optional<PageExceptions> cached = cache.sightings(page).flatMap(known -> cached(page, known));
    if (cached.isPresent()) {
      collect(cached.get());
    } else if (request.sampled.isPresent() || hasTimeForHistory()) {
      collect(cache.load(store, page, request.sampled.isPresent()));
    } else {
      collector.warn(List.of(HISTORY_WARNING));
    }
    return true;
  }

  private Optional<PageExceptions> cached(ScannedPage page, List<Sighting> sightings) {
    boolean needsRecordings =
        sightings.stream()
            .anyMatch(one ->
                isSampled(one.source())
                    && request.range.meets(one.firstUnixNanos(), one.lastUnixNanos()));
    return needsRecordings
        ? cache.recordings(page).map(recordings -> new PageExceptions(sightings, recordings))
        : Optional.of(new PageExceptions(sightings, List.of()));
  }

  private boolean hasTimeForHistory() {
    return timeLeftAtStart.minus(budget.timeLeft()).compareTo(HISTORY_TIME) < 0;
  }

  @Override
  public void add(T rows) {
    collect(cache.read(store, rows));
  }

  private void collect(PageExceptions page) {
    page.sightings().forEach(collector::add);
    for (Recordings recordings : page.recordings()) {
      if (isSampled(recordings.source())) {
        collector.add(recordings, request.range);
      }
    }
  }

  private boolean isSampled(GroupSource source) {
    return request.sampled.isPresent() && request.sampled.get().matches(source);
  }

  @Override
  public void merge(ExceptionScan<T> other) {
    collector.add(other.collector.finish());
  }

  FoundExceptions finish(List<String> warnings) {
    collector.warn(warnings);
    return collector.finish();
  }
}
