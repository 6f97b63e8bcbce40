package io.heliograph.tracestore.join;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.table.LongMap;
import io.heliograph.tracestore.page.ServicePage;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the traces of a batch of pages that also have spans in other pages of about the same time.
 * It is a hash join on trace IDs. Used once, by one thread.
 */
final class FragmentSearch {

  /** The size of {@link #filter}, which fits a core's cache. */
  private static final int FILTER_MASK = (1 << 21) - 1;

  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Opened(ScannedPage page, TraceRows traces, int[] hashes) {}

  private final PageSource source;
  private final TraceHashes cache;
  private final List<Opened> batch = new ArrayList<>();
  private final Set<ScannedPage> probed = new HashSet<>();

  /** Numbers the hashes of the batch's traces. */
  private final LongMap numbers = new LongMap(0);

  /** The low bits of those hashes, which reject most other traces faster than the map. */
  private final BitSet filter = new BitSet();

  /** The numbers of the hashes that occur more than once. */
  private final BitSet repeated = new BitSet();

  private final Map<TraceId, List<Fragment>> found = new LinkedHashMap<>();

  private FragmentSearch(PageSource source, TraceHashes cache) {
    this.source = source;
    this.cache = cache;
  }

  /**
   * Returns the fragments of each trace that has several, in the order of the batch's pages.
   *
   * @param isCompleted selects pages near the batch whose fragments must be {@linkplain
   *     Fragment#isComplete complete} too
   */
  static List<List<Fragment>> run(
      PageSource source,
      TraceHashes cache,
      List<ScannedPage> batch,
      Predicate<ScannedPage> isCompleted) {
    FragmentSearch search = new FragmentSearch(source, cache);
    TraceTimes times = new TraceTimes();
    batch.forEach(page -> source.read(() -> search.add(page, times)));
    List<ScannedPage> nearby = search.matching(times);
    search.batch.forEach(page -> search.collect(page, true, true));
    TraceTimes further = search.collect(nearby, isCompleted);
    var _ = search.collect(search.matching(further), _ -> false);
    return search.found.values().stream().filter(fragments -> fragments.size() > 1).toList();
  }

  private Opened opened(ScannedPage scanned, ServicePage page) {
    return new Opened(scanned, page.traces(), cache.of(scanned, page::traces));
  }

  private void add(ScannedPage scanned, TraceTimes times) {
    probed.add(scanned);
    ServicePage page = source.open(scanned);
    times.add(page, RowSet.all(page.traces().count()));
    batch.add(opened(scanned, page));
    for (int hash : batch.getLast().hashes()) {
      filter.set(hash & FILTER_MASK);
      int known = numbers.putIfAbsent(hash, numbers.size());
      if (known != LongMap.ABSENT) {
        repeated.set(known);
      }
    }
  }

  /** Lists the pages around some times that probably have a trace of the batch, each only once. */
  private List<ScannedPage> matching(TraceTimes times) {
    List<ScannedPage> matching = new ArrayList<>();
    for (ScannedPage page : times.pages(source)) {
      source.read(() -> {
        if (probed.add(page) && probe(cache.of(page, () -> source.open(page).traces()))) {
          matching.add(page);
        }
      });
    }
    return matching;
  }

  /** Marks the hashes that the batch has too, and returns whether there are any. */
  private boolean probe(int[] hashes) {
    boolean isMatch = false;
    for (int hash : hashes) {
      int number = number(hash);
      if (number != LongMap.ABSENT) {
        repeated.set(number);
        isMatch = true;
      }
    }
    return isMatch;
  }

  private int number(int hash) {
    return filter.get(hash & FILTER_MASK) ? numbers.get(hash) : LongMap.ABSENT;
  }

  /** Collects fragments outside the batch, and returns the times of those to be completed. */
  private TraceTimes collect(List<ScannedPage> pages, Predicate<ScannedPage> isCompleted) {
    TraceTimes times = new TraceTimes();
    for (ScannedPage scanned : pages) {
      source.read(() -> {
        ServicePage page = source.open(scanned);
        boolean isComplete = isCompleted.test(scanned);
        RowSet traces = collect(opened(scanned, page), false, isComplete);
        if (isComplete && !traces.isEmpty()) {
          times.add(page, traces);
        }
      });
    }
    return times;
  }

  /** Collects the fragments of a page, and returns their traces. */
  @CanIgnoreReturnValue
  private RowSet collect(Opened opened, boolean isInBatch, boolean isComplete) {
    RowSet traces = RowSet.none(opened.hashes().length);
    for (int trace = 0; trace < traces.size(); trace++) {
      int number = number(opened.hashes()[trace]);
      if (number != LongMap.ABSENT && repeated.get(number)) {
        TraceId id = opened.traces().id(trace);
        List<Fragment> fragments =
            isInBatch ? found.computeIfAbsent(id, _ -> new ArrayList<>()) : found.get(id);
        if (fragments != null) {
          fragments.add(
              new Fragment(id, opened.page(), trace, opened.traces().rows(trace), isComplete));
          traces.add(trace);
        }
      }
    }
    return traces;
  }
}
