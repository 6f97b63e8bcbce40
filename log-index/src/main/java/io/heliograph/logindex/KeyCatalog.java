package io.heliograph.logindex;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Sets;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.logindex.KeySummary.TypedKey;
import io.heliograph.logindex.record.LiveRecords;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.result.KnownLogKeys;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.count.KeyTypes;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.rollup.RestOfPages;
import io.heliograph.storage.rollup.RollupReader;
import io.heliograph.storage.rollup.TimeSlice;
import io.heliograph.storage.search.PageKey;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.PageSelector;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.view.LiveSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Finds the attribute keys of a range in {@link KeyRollup}, and caches those of the other written
 * pages, per page file. The index holds only hashes of keys, so a query that maps a label to its
 * keys would otherwise open every page of its range. Thread-safe.
 */
final class KeyCatalog {

  private static final long CACHE_BYTES_MAX = 16 << 20;

  /** With more keys, their list would take the memory of the query that it is to speed up. */
  private static final int KEYS_MAX = 50_000;

  /** Estimated memory per key, excluding its name. */
  private static final int KEY_BYTES = 80;

  /**
   * The keys of some pages of one file. Immutable.
   *
   * @param offsets the pages' file offsets, sorted
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record FileKeys(long[] offsets, Set<TypedKey> keys) {

    static final FileKeys NONE = new FileKeys(new long[0], Set.of());

    boolean has(PageAddress page) {
      return Arrays.binarySearch(offsets, page.offset()) >= 0;
    }

    FileKeys with(FileKeys other) {
      return new FileKeys(
          LongStream.concat(LongStream.of(offsets), LongStream.of(other.offsets))
              .sorted()
              .distinct()
              .toArray(),
          Set.copyOf(Sets.union(keys, other.keys)));
    }

    int sizeBytes() {
      long keyBytes = keys.stream().mapToLong(key -> KEY_BYTES + key.key().length()).sum();
      return Ints.saturatedCast(keyBytes + (long) Long.BYTES * offsets.length);
    }
  }

  /** An entry is removed when its file is closed and garbage collected. */
  private final Cache<ReadableFile, FileKeys> files =
      CacheBuilder.newBuilder()
          .weakKeys()
          .softValues()
          .concurrencyLevel(1)
          .maximumWeight(CACHE_BYTES_MAX)
          .<ReadableFile, FileKeys>weigher((file, keys) -> keys.sizeBytes())
          .build();

  /** The keys of open pages, by {@link LiveRecords#keysVersion}, for as long as that is in use. */
  private final Cache<Object, Set<TypedKey>> openPages =
      CacheBuilder.newBuilder()
          .weakKeys()
          .softValues()
          .concurrencyLevel(1)
          .maximumWeight(CACHE_BYTES_MAX)
          .<Object, Set<TypedKey>>weigher((_, keys) -> new FileKeys(new long[0], keys).sizeBytes())
          .build();

  /** See {@link LogIndex#knownKeys}. */
  Optional<KnownLogKeys> keys(RollupReader reader, TimeRange range, SearchBudget budget) {
    SearchSnapshot snapshot = reader.snapshot().unmasked();
    Lookup lookup = new Lookup(range, budget);
    try {
      lookup.readRollups(reader);
      PageScan pages = snapshot.scan(lookup, range, ScanOrder.OLDEST_FIRST, budget);
      // Gaps in the ingest log are known by now. They hide no keys: their records are in no page.
      int warnings = snapshot.missing().size();
      snapshot.sweep(pages, lookup::read);
      return snapshot.missing().size() == warnings ? lookup.result() : Optional.empty();
    } catch (SearchBudgetExceededException e) {
      return Optional.empty();
    } finally {
      lookup.cacheNewPages();
    }
  }

  /**
   * Selects the pages that are in no rollup and not cached, and collects the keys of all pages.
   * Thread-safe.
   */
  private final class Lookup implements PageSelector {

    /** The pages of one file that this lookup read. */
    private record NewPages(List<Long> offsets, Set<TypedKey> keys) {}

    private final TimeRange range;
    private final SearchBudget budget;
    private final Set<TypedKey> keys = new HashSet<>();
    private final Map<ReadableFile, NewPages> newPages = new HashMap<>();
    private RestOfPages rest;

    /** False if a thinned partition has too many keys, because its pages are not selected. */
    private boolean isComplete = true;

    Lookup(TimeRange range, SearchBudget budget) {
      this.range = range;
      this.budget = budget;
      this.rest = new RestOfPages(Candidates.ALL, range);
    }

    /** The result may be a superset, so a slice is used whole even if the range cuts it. */
    void readRollups(RollupReader reader) {
      rest =
          reader.select(
              KeyRollup.INSTANCE,
              range,
              Candidates.ALL,
              this::decode,
              _ -> {
                isComplete = false;
                return Optional.empty();
              },
              this::addAll);
    }

    private Optional<Set<TypedKey>> decode(TimeSlice slice) {
      KeySummary summary = new KeySummary();
      summary.decode(slice.tables().getFirst().input());
      return summary.keys();
    }

    private FileKeys cached(PartitionReader partition) {
      FileKeys known =
          Objects.requireNonNullElse(files.getIfPresent(partition.pageFile()), FileKeys.NONE);
      addAll(known.keys);
      return known;
    }

    private synchronized void addAll(Set<TypedKey> more) {
      for (TypedKey key : more) {
        if (keys.add(key)) {
          budget.reserve(KEY_BYTES + key.key().length());
        }
      }
      if (keys.size() > KEYS_MAX) {
        throw new SearchBudgetExceededException("too many attribute keys");
      }
    }

    @Override
    public List<PageAddress> pages(PartitionReader partition) {
      FileKeys known = cached(partition);
      PartitionState state = partition.state();
      if (state.isClosed() && state.removedPages() == 0 && state.pages() == known.offsets.length) {
        return List.of();
      }
      return rest.pages(partition).stream().filter(page -> !known.has(page)).toList();
    }

    @Override
    public boolean canChoose(PartitionReader evicted) {
      return rest.canChoose(evicted);
    }

    @Override
    public boolean choose(PartitionReader partition, UncommittedPage page) {
      return rest.choose(partition, page) && !cached(partition).has(page.address());
    }

    @Override
    public boolean choose(LiveSource rows) {
      Set<TypedKey> known =
          rows instanceof LiveRecords live ? openPages.getIfPresent(live.keysVersion()) : null;
      if (known != null) {
        addAll(known);
      }
      return known == null;
    }

    void read(ScannedPage page) {
      Set<TypedKey> found = KeySummary.keysOf(new RecordPage(page.open()), KEYS_MAX);
      addAll(found);
      if (page.key() instanceof PageKey.Written(ReadableFile file, long offset)) {
        addNewPage(file, offset, found);
      } else if (page.key() instanceof PageKey.Live(LiveRecords live)) {
        openPages.put(live.keysVersion(), found);
      }
    }

    private synchronized void addNewPage(ReadableFile file, long offset, Set<TypedKey> found) {
      NewPages pages =
          newPages.computeIfAbsent(file, _ -> new NewPages(new ArrayList<>(), new HashSet<>()));
      pages.offsets.add(offset);
      pages.keys.addAll(found);
    }

    synchronized void cacheNewPages() {
      newPages.forEach((file, pages) -> {
        FileKeys added = FileKeys.NONE.with(new FileKeys(Longs.toArray(pages.offsets), pages.keys));
        files.asMap().merge(file, added, FileKeys::with);
      });
    }

    synchronized Optional<KnownLogKeys> result() {
      KeyTypes types = new KeyTypes(budget);
      keys.forEach(key -> types.add(key.level(), key.key(), key.type()));
      boolean hasRepeated = keys.stream().anyMatch(TypedKey::isRepeated);
      return isComplete
          ? Optional.of(new KnownLogKeys(types.keys(), hasRepeated))
          : Optional.empty();
    }
  }
}
