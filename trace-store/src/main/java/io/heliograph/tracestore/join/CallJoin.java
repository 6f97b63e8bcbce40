package io.heliograph.tracestore.join;

import com.google.common.collect.Sets;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.join.CountedCalls.Basis;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Corrects counts of calls for the traces that have spans in several pages. Queries and rollups
 * both use this class, so they give the same result. Confined to one thread.
 */
public final class CallJoin {

  /** The spans of the pages whose traces are searched for at once. */
  private static final int BATCH_SPANS = 1 << 20;

  /** A trace with more spans is not joined. */
  private static final int TRACE_SPANS_MAX = 250_000;

  /** The spans that are held in memory at once. */
  private static final int JOINED_SPANS_MAX = 500_000;

  /** Memory per span in bytes, including the search for its calls. */
  private static final long SPAN_BYTES = 100;

  private final PageSource source;
  private final TraceHashes hashes;
  private final SearchBudget budget;
  private final CountedCalls counts;
  private final Offsets offsets;

  /** The traces of each page that are corrected. Several batches can have spans of one trace. */
  private final Map<ScannedPage, BitSet> corrected = new HashMap<>();

  /**
   * The log offsets of the spans that a join adds.
   *
   * @param from the offset below which {@link Basis#JOINED} includes all spans
   * @param to spans from this offset on are ignored
   */
  public record Offsets(long from, long to) {}

  public CallJoin(
      PageSource source,
      TraceHashes hashes,
      SearchBudget budget,
      CountedCalls counts,
      Offsets offsets) {
    this.source = source;
    this.hashes = hashes;
    this.budget = budget;
    this.counts = counts;
    this.offsets = offsets;
  }

  /** Lists the pages that may change the calls in a range that an earlier join has corrected. */
  public List<ScannedPage> newPages(TimeRange range) {
    var times = TraceTimes.around(range.startUnixNanos(), range.endUnixNanos());
    return NearbyPages.list(source, List.of(times), offsets.from(), Candidates.ALL).stream()
        .filter(page -> page.summary().minLogOffset() < offsets.to())
        .toList();
  }

  /**
   * Passes all changes to the counts.
   *
   * @param scanned the pages that have spans with {@link Basis#PAGE}
   * @param newPages the result of {@link #newPages}; empty if no span has {@link Basis#JOINED}
   */
  public void run(Set<ScannedPage> scanned, List<ScannedPage> newPages) {
    Set<ScannedPage> recent = new LinkedHashSet<>(newPages);
    for (List<ScannedPage> batch : batches(Sets.union(scanned, recent))) {
      boolean hasNewSpans = batch.stream().anyMatch(recent::contains);
      List<List<Fragment>> traces =
          FragmentSearch.run(source, hashes, batch, page -> hasNewSpans && counts.isJoined(page))
              .stream()
              .filter(trace -> spanCount(trace) <= TRACE_SPANS_MAX)
              .toList();
      divide(traces, CallJoin::spanCount, JOINED_SPANS_MAX).forEach(this::join);
    }
  }

  /** Groups pages of about the same time, for a {@link FragmentSearch} each. */
  static List<List<ScannedPage>> batches(Collection<ScannedPage> pages) {
    List<ScannedPage> byTime = new ArrayList<>(pages);
    byTime.sort(Comparator.comparingLong(page -> page.summary().maxTimeUnixNanos()));
    return divide(byTime, page -> page.summary().rowCount(), BATCH_SPANS);
  }

  private static <T> List<List<T>> divide(List<T> items, ToLongFunction<T> size, long sizeMax) {
    List<List<T>> parts = new ArrayList<>();
    long left = 0;
    for (T item : items) {
      if (size.applyAsLong(item) > left) {
        parts.add(new ArrayList<>());
        left = sizeMax;
      }
      parts.getLast().add(item);
      left -= size.applyAsLong(item);
    }
    return parts;
  }

  private static long spanCount(List<Fragment> trace) {
    long count = 0;
    for (Fragment fragment : trace) {
      count += fragment.rows().size();
    }
    return count;
  }

  private void join(List<List<Fragment>> traces) {
    Reservation memory = new Reservation(budget);
    memory.growTo(SPAN_BYTES * traces.stream().mapToLong(CallJoin::spanCount).sum());
    new TraceChanges(
            traces, counts, offsets, page -> corrected.computeIfAbsent(page, _ -> new BitSet()))
        .report(source, budget);
    memory.release();
  }
}
