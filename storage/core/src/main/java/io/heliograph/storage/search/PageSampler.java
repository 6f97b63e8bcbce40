package io.heliograph.storage.search;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.storage.budget.Overload;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.PageRange;
import io.heliograph.storage.index.PageSummary;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Reads a sample of the pages that the index lists for a query.
 *
 * <p>The pages are ordered so that every prefix is a stratified sample: it has about the same share
 * of the rows of each <i>service set</i>, spread evenly over time. The order depends only on the
 * pages. A read can therefore stop after any page. If it has read 200,000 of 8 million rows, each
 * of them represents 40.
 */
public final class PageSampler {

  /** The service set of the pages that can have rows of any service. */
  public static final int MIXED = 1;

  /** The name that releases have stored. */
  private static final String SERVICE_SET_RANGE = "cluster";

  /** A late query still reads this many rows, so small results do not depend on the load. */
  private static final long ROWS_MIN = 100_000;

  /** The fractional part of the golden ratio, times 2^64. */
  private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

  private static final Comparator<ScannedPage> BY_TIME =
      Comparator.comparing(
          ScannedPage::summary,
          Comparator.comparingLong(PageSummary::minTimeUnixNanos)
              .thenComparingLong(PageSummary::maxTimeUnixNanos)
              .thenComparingLong(PageSummary::minLogOffset)
              .thenComparingLong(PageSummary::maxLogOffset));

  /**
   * @param share the fraction of its service set's rows that come before the page
   */
  private record Ranked(ScannedPage page, double share) {}

  /** Receives the pages of a sample, on the searching thread. */
  public interface Sink<T> {

    /**
     * @param result empty if the page has none, or is corrupt
     * @param share the fraction of the scan's rows that is read so far; 1 after its last page
     * @return whether the sample needs more pages
     */
    boolean take(Optional<T> result, double share);

    /** Whether the pages so far give a result, if the query is late. */
    default boolean isUsable() {
      return true;
    }
  }

  private PageSampler() {}

  /**
   * Reads the pages of a {@linkplain ScanOrder#SCATTERED scattered} scan until the sink has enough.
   * Under {@link Overload}, it stops after one tick, and the snapshot gets a warning. An attempt is
   * exempt, because its caller has a fallback.
   *
   * @return false if it stopped because the query is late
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
   */
  public static <T> boolean read(ParallelPageEvaluator<T> pages, Sink<T> sink) {
    SearchBudget budget = pages.scan.budget;
    double start = Overload.ticks(budget);
    boolean wantsMore = true;
    while (wantsMore && pages.hasPage(pages.scan.widestBound())) {
      if (pages.rowsDone >= ROWS_MIN
          && Overload.divisor(budget) > 1
          && Overload.ticks(budget) - start >= 1
          && sink.isUsable()
          && budget.attemptLeft().isEmpty()) {
        pages.scan.missing.addAll(List.of(Overload.REDUCED));
        return false;
      }
      wantsMore = sink.take(pages.takePage(), (double) pages.rowsDone / pages.scan.rows());
    }
    return true;
  }

  /** Marks the summary of a page that has only the services of one service set. */
  public static PageRange mark(int serviceSet) {
    return new PageRange(SERVICE_SET_RANGE, serviceSet, serviceSet);
  }

  /** The service set of a page. Pages of one service set have similar rows. */
  public static int serviceSetOf(PageSummary page) {
    for (PageRange range : page.ranges()) {
      if (range.name().equals(SERVICE_SET_RANGE)) {
        return (int) range.min();
      }
    }
    return MIXED;
  }

  /** Begins with one page of each service set. */
  static List<ScannedPage> order(List<ScannedPage> pages) {
    Map<Integer, List<ScannedPage>> serviceSets =
        pages.stream()
            .sorted(BY_TIME)
            .collect(
                Collectors.groupingBy(
                    page -> serviceSetOf(page.summary()), TreeMap::new, Collectors.toList()));
    List<Ranked> ranked = new ArrayList<>(pages.size());
    long phase = 0;
    for (List<ScannedPage> serviceSet : serviceSets.values()) {
      double rows = serviceSet.stream().mapToDouble(page -> page.summary().rowCount()).sum();
      long before = 0;
      for (ScannedPage page : spread(serviceSet, phase)) {
        ranked.add(new Ranked(page, before / rows));
        before += page.summary().rowCount();
      }
      // The service sets begin at different times, so that together they cover more of the range.
      phase += Long.divideUnsigned(-1, serviceSets.size());
    }
    return ranked.stream()
        .sorted(Comparator.comparingDouble(Ranked::share))
        .map(Ranked::page)
        .toList();
  }

  /* The n-th page is near n times the golden ratio, modulo 1, of the way through the range. */
  private static ScannedPage[] spread(List<ScannedPage> byTime, long phase) {
    int[] visits =
        IndirectSort.mergesort(
            0,
            byTime.size(),
            (one, other) -> Long.compare(phase + one * GOLDEN_RATIO, phase + other * GOLDEN_RATIO));
    ScannedPage[] spread = new ScannedPage[visits.length];
    for (int position = 0; position < visits.length; position++) {
      spread[visits[position]] = byTime.get(position);
    }
    return spread;
  }
}
