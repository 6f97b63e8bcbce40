package io.heliograph.storage.search;

import io.heliograph.storage.index.PageRange;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.table.IndexSort;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Orders pages so that every prefix is a stratified sample: it has about the same share of the rows
 * of each <i>service set</i>, spread evenly over time. The order depends only on the pages.
 */
public final class PageSampler {

  /** The service set of the pages that can have rows of any service. */
  public static final int MIXED = 1;

  /** The name that releases have stored. */
  private static final String SERVICE_SET_RANGE = "cluster";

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

  private PageSampler() {}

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
        IndexSort.sorted(
            byTime.size(),
            (one, other) -> Long.compare(phase + one * GOLDEN_RATIO, phase + other * GOLDEN_RATIO));
    ScannedPage[] spread = new ScannedPage[visits.length];
    for (int position = 0; position < visits.length; position++) {
      spread[visits[position]] = byTime.get(position);
    }
    return spread;
  }
}
