package io.heliograph.bench.pages;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.math.Quantiles;
import io.heliograph.bench.pages.Problem.Kind;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * The loads of all pages in one phase of a benchmark. Confined to one thread.
 *
 * <p>A page that stops early can be fast, so a load with a problem counts as infinitely slow. Loads
 * of 900 ms, 1,200 ms and a partial one of 50 ms have the median 1,200 ms. If the median is such a
 * load, it is NaN, which a result shows as n/a and which misses every bound.
 */
public final class PageLoads {

  private final ListMultimap<String, PageLoad> loads =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  /** Judges the loads in Chromium. */
  public static PageLoads of(Recording recording, Truth truth) {
    PageLoads loads = new PageLoads();
    recording.pages().forEach(page -> loads.add(page.name(), PageLoad.of(page, truth)));
    return loads;
  }

  public void add(String page, PageLoad load) {
    loads.put(page, load);
  }

  public Set<String> pages() {
    return Set.copyOf(loads.keySet());
  }

  /** The number of loads with such a problem. */
  public int count(Kind kind) {
    return (int) loads.values().stream().filter(load -> load.has(kind)).count();
  }

  /** The median time of a page; NaN if it was not loaded, or if the median load had a problem. */
  public double medianMillis(String page) {
    List<Double> millis =
        loads.get(page).stream()
            .map(load -> load.problems().isEmpty() ? load.millis() : Double.POSITIVE_INFINITY)
            .toList();
    double median = millis.isEmpty() ? Double.NaN : Quantiles.median().compute(millis);
    return Double.isFinite(median) ? median : Double.NaN;
  }

  /** The largest median of these pages; NaN if one has none. */
  public double slowestMedianMillis(Collection<String> pages) {
    return pages.stream().mapToDouble(this::medianMillis).max().orElse(Double.NaN);
  }

  /** The share of all loads that had no problem and took at most this time; NaN without loads. */
  public double shareWithin(Duration bound) {
    return loads.values().stream()
        .mapToInt(load -> load.problems().isEmpty() && load.millis() <= bound.toMillis() ? 1 : 0)
        .average()
        .orElse(Double.NaN);
  }

  public double slowestRequestMillis() {
    return loads.values().stream()
        .mapToDouble(PageLoad::slowestRequestMillis)
        .max()
        .orElse(Double.NaN);
  }

  /** A column with the median of each page. */
  public List<Figure> medians(String column) {
    return loads.keySet().stream()
        .map(page -> Figure.of(column, rowOf(page), medianMillis(page), "ms"))
        .toList();
  }

  /** A column with the longest load of each page, including loads with a problem. */
  public List<Figure> maxima(String column) {
    return loads.keySet().stream()
        .map(page -> Figure.of(column, rowOf(page), maxMillis(page), "ms"))
        .toList();
  }

  private double maxMillis(String page) {
    return loads.get(page).stream().mapToDouble(PageLoad::millis).max().orElseThrow();
  }

  /** Routes are code, because Markdown renders text between dollar signs as a formula. */
  static String rowOf(String page) {
    return page.startsWith("/") ? "`" + page + "`" : page;
  }

  /**
   * A note for each page and kind of problem, with the time and the reasons of its last load. A
   * last note lists the pages with estimates.
   */
  public List<String> notes(String phase) {
    List<String> notes = new ArrayList<>();
    loads
        .asMap()
        .forEach((page, all) -> {
          for (Kind kind : Kind.values()) {
            List<PageLoad> affected = all.stream().filter(load -> load.has(kind)).toList();
            if (!affected.isEmpty()) {
              String share =
                  all.size() == 1
                      ? ""
                      : " in %d of %d loads".formatted(affected.size(), all.size());
              notes.add(
                  "%s, %s: **%s**%s, %s"
                      .formatted(
                          rowOf(page),
                          phase,
                          kind.name().toLowerCase(Locale.ROOT),
                          share,
                          describe(affected.getLast(), kind)));
            }
          }
        });
    List<String> estimated =
        loads.entries().stream()
            .filter(load -> load.getValue().isEstimate())
            .map(load -> rowOf(load.getKey()))
            .distinct()
            .toList();
    if (!estimated.isEmpty()) {
      notes.add(
          "The first answer was an **estimate**, %s: %s."
              .formatted(phase, String.join(", ", estimated)));
    }
    return notes;
  }

  private static String describe(PageLoad load, Kind kind) {
    List<String> reasons =
        load.problems().stream()
            .filter(problem -> problem.kind() == kind)
            .map(Problem::reason)
            .distinct()
            .toList();
    return String.format(
        Locale.ROOT, "after %,d ms: %s", load.millis(), String.join("; ", reasons));
  }

  /** Adds the counts of failed and partial loads. A partial one is honest, and misses no bound. */
  public void addCounts(String phase, Verdict verdict) {
    verdict.atMost("failed, " + phase, count(Kind.FAILED), "loads", 0);
    verdict.add("partial, " + phase, count(Kind.PARTIAL), "loads");
  }
}
