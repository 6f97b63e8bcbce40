package io.heliograph.analysis.errors.scan;

import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import java.util.Comparator;

/**
 * Finds the longest stack trace of a source in a short time range. The longest is that of the
 * outermost wrapper, which includes the others. Confined to one thread at a time.
 */
final class StackTraceSearch<T> implements Accumulator<T, StackTraceSearch<T>> {

  static final Comparator<Bytes> BY_LENGTH =
      Comparator.comparingInt(Bytes::length).thenComparing(Comparator.naturalOrder());

  private static final int BYTES_MAX = 256 << 10;

  record Request(GroupSource source, TimeRange range) {}

  private final ExceptionStore<T> store;
  private final PageExceptionCache cache;
  private final Request request;
  private Bytes longest = Bytes.EMPTY;

  StackTraceSearch(ExceptionStore<T> store, PageExceptionCache cache, Request request) {
    this.store = store;
    this.cache = cache;
    this.request = request;
  }

  /** Skips a page that is known to have no match. */
  @Override
  public boolean addMetadata(ScannedPage page) {
    return page.key() instanceof PageKey.Written
        && cache
            .sightings(page)
            .filter(sightings -> sightings.stream().noneMatch(this::matches))
            .isPresent();
  }

  private boolean matches(Sighting sighting) {
    return sighting.source().equals(request.source)
        && request.range.meets(sighting.firstUnixNanos(), sighting.lastUnixNanos());
  }

  @Override
  public void add(T rows) {
    for (ExceptionRow row : store.read(rows, cache.fingerprinter())) {
      if (matches(row.sighting())) {
        Bytes text = row.stackTrace().get();
        offer(text.length() > BYTES_MAX ? Bytes.copyOf(text.unsafeArray(), 0, BYTES_MAX) : text);
      }
    }
  }

  @Override
  public void merge(StackTraceSearch<T> other) {
    offer(other.longest);
  }

  private void offer(Bytes text) {
    if (BY_LENGTH.compare(text, longest) > 0) {
      longest = text;
    }
  }

  Bytes longest() {
    return longest;
  }
}
