package io.heliograph.logindex;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.primitives.Ints;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.logindex.record.BodiesOfType;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.LogStream;
import io.heliograph.logindex.result.SharedMessage;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.ScannedPage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * Counts the records and body bytes of a page by resource. Caches the counts of whole pages,
 * because label and volume requests need them repeatedly. Thread-safe.
 */
final class PageStreams {

  private static final long CACHE_BYTES_MAX = 32 << 20;

  /** Estimated memory per cached page, and per stream excluding its resource. */
  private static final int PAGE_BYTES = 160;

  private static final int STREAM_BYTES = 36;

  private record Cached(List<LogStream> streams, int sizeBytes) {}

  /** Most resources occur in many pages. */
  private final Interner<SharedMessage> resources = Interners.newWeakInterner();

  /** Entries never go stale: pages are immutable, and a deletion writes a new file. */
  private final Cache<PageKey, Cached> pages =
      CacheBuilder.newBuilder()
          .softValues()
          .maximumWeight(CACHE_BYTES_MAX)
          .expireAfterAccess(Duration.ofMinutes(30))
          .<PageKey, Cached>weigher((_, cached) -> cached.sizeBytes)
          .build();

  /** The counts of all visible rows of a written page. */
  List<LogStream> ofVisible(ScannedPage scanned) {
    ServiceScope scope = scanned.mask().scope();
    List<LogStream> all = ofWhole(scanned);
    return scope.isAll()
        ? all
        : all.stream()
            .filter(stream -> scope.containsResource(stream.resource().message().unsafeArray()))
            .toList();
  }

  @SuppressWarnings("ReferenceEquality") // Charge a resource to the first page that has it.
  private List<LogStream> ofWhole(ScannedPage scanned) {
    Cached cached = pages.getIfPresent(scanned.key());
    if (cached != null) {
      return cached.streams;
    }
    RecordPage page = new RecordPage(scanned.openMasked());
    List<LogStream> streams = new ArrayList<>();
    long sizeBytes = PAGE_BYTES;
    for (LogStream stream : count(page, RowSet.all(page.rowCount()), _ -> 1)) {
      SharedMessage resource = resources.intern(stream.resource());
      sizeBytes += STREAM_BYTES + (resource == stream.resource() ? resource.message().length() : 0);
      streams.add(new LogStream(resource, stream.records(), stream.bodyBytes()));
    }
    pages.put(scanned.key(), new Cached(List.copyOf(streams), Ints.saturatedCast(sizeBytes)));
    return streams;
  }

  /** The counts of some rows. */
  static List<LogStream> count(RecordPage page, RowSet rows, IntToLongFunction weights) {
    int[] resourceOfRow = page.resources().toInts();
    BodiesOfType strings = page.stringBodies();
    int[] entries = strings.entriesByRow();
    long[] records = new long[page.attributes(Level.RESOURCE).rowCount()];
    long[] bodyBytes = new long[records.length];
    for (int row : rows.toArray()) {
      long weight = weights.applyAsLong(row);
      records[resourceOfRow[row]] += weight;
      bodyBytes[resourceOfRow[row]] +=
          weight
              * (entries[row] == BodiesOfType.NONE
                  ? page.bodyLength(row)
                  : strings.column().length(entries[row]));
    }
    OriginEncoder origins = page.origins();
    return IntStream.range(0, records.length)
        .filter(resource -> records[resource] > 0)
        .mapToObj(resource ->
            new LogStream(
                SharedMessage.of(origins.resource(resource)),
                records[resource],
                bodyBytes[resource]))
        .toList();
  }
}
