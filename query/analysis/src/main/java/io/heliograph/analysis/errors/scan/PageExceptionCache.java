package io.heliograph.analysis.errors.scan;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import io.heliograph.analysis.errors.fingerprint.Fingerprinter;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Caches the exceptions of a server's written pages. Entries never go stale: pages are immutable,
 * and a deletion writes a new file. Sightings are cached separately, because they are small and
 * every query needs them for weeks of data. Thread-safe.
 */
final class PageExceptionCache {

  private static final long CACHE_BYTES_MAX = 32 << 20;
  private static final Duration IDLE_MAX = Duration.ofHours(12);

  /** Estimated memory per page, per sighting excluding its strings, and per recording. */
  private static final int PAGE_BYTES = 160;

  private static final int SIGHTING_BYTES = 100;
  private static final int RECORDING_BYTES = 92;

  private final Fingerprinter fingerprinter = new Fingerprinter();
  private final Interner<GroupSource> sources = Interners.newWeakInterner();

  private final Cache<PageKey, List<Sighting>> sightings =
      cache(one -> SIGHTING_BYTES + one.message().length() + one.wrapperType().length());

  private final Cache<PageKey, List<Recordings>> recordings =
      cache(one -> SIGHTING_BYTES + RECORDING_BYTES * one.list().size());

  private static <V> Cache<PageKey, List<V>> cache(ToIntFunction<V> sizeBytes) {
    return CacheBuilder.newBuilder()
        .maximumWeight(CACHE_BYTES_MAX)
        .expireAfterAccess(IDLE_MAX)
        .<PageKey, List<V>>weigher(
            (_, values) -> PAGE_BYTES + values.stream().mapToInt(sizeBytes).sum())
        .build();
  }

  Fingerprinter fingerprinter() {
    return fingerprinter;
  }

  Optional<List<Sighting>> sightings(ScannedPage page) {
    return Optional.ofNullable(sightings.getIfPresent(page.key()));
  }

  Optional<List<Recordings>> recordings(ScannedPage page) {
    return Optional.ofNullable(recordings.getIfPresent(page.key()));
  }

  /** Reads some rows of a page, without caching them. */
  <T> PageExceptions read(ExceptionStore<T> store, T rows) {
    return PageExceptions.of(store.read(rows, fingerprinter), sources);
  }

  /** Reads all rows of a written page and caches the sightings. */
  <T> PageExceptions load(ExceptionStore<T> store, ScannedPage page, boolean cachesRecordings) {
    PageExceptions found = read(store, store.whole(page));
    sightings.put(page.key(), found.sightings());
    if (cachesRecordings) {
      recordings.put(page.key(), found.recordings());
    }
    return found;
  }
}
