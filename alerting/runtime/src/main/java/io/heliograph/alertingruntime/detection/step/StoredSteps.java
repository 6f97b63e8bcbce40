package io.heliograph.alertingruntime.detection.step;

import io.heliograph.detection.Step;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.SeriesId;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Reads a tenant's steps from its span metrics. Confined to one thread. */
public final class StoredSteps {

  public static final long NANOS_PER_SECOND = 1_000_000_000;

  private static final Filter ALL =
      new Filter.In(
          Field.intrinsic("name"), SeriesMeaning.METRICS.stream().map(Value::of).toList());

  /** More series than a tenant's operations have; a larger cache holds obsolete series. */
  private static final int MEANINGS_MAX = 200_000;

  private final MetricStore store;
  private final String tenant;

  /** Caches each series' meaning, so that its names are decoded only once. */
  private final Map<SeriesId, SeriesMeaning> meanings = new HashMap<>();

  private long points;

  public StoredSteps(MetricStore store, String tenant) {
    this.store = store;
    this.tenant = tenant;
  }

  /**
   * The steps in {@code [startUnixSeconds, endUnixSeconds)} in which something was received or data
   * may be lost, in order.
   *
   * @param which filters the series
   * @param budget not closed by this method
   * @throws io.heliograph.storage.file.CapacityExceededException if the steps exceed the memory
   *     budget
   */
  public Collection<SeenStep> read(
      long startUnixSeconds, long endUnixSeconds, Filter which, SearchBudget budget) {
    Map<Long, SeenStep> steps = new TreeMap<>();
    points = 0;
    try (SeriesScan scan = scan(startUnixSeconds, endUnixSeconds, budget)) {
      List<String> known = List.copyOf(scan.statistics().warnings());
      read(scan, which, steps);
      // Errors during the read have no time range of their own.
      boolean hasReadErrors = !known.containsAll(scan.statistics().warnings());
      if (hasReadErrors || !known.isEmpty()) {
        long first = Math.ceilDiv(startUnixSeconds, Step.SECONDS) * Step.SECONDS;
        for (long step = first; step < endUnixSeconds; step += Step.SECONDS) {
          if (hasReadErrors || hasWarnings(step, budget)) {
            steps.computeIfAbsent(step, SeenStep::new).markIncomplete();
          }
        }
      }
    }
    return steps.values();
  }

  private SeriesScan scan(long startUnixSeconds, long endUnixSeconds, SearchBudget budget) {
    // A point's timestamp is the end of its step.
    long from = startUnixSeconds * NANOS_PER_SECOND + 1;
    long to = endUnixSeconds * NANOS_PER_SECOND + 1;
    return store.scanSeries(tenant, from, to, budget);
  }

  /** Checks a single step, so that the result does not depend on how many are read at once. */
  private boolean hasWarnings(long unixSeconds, SearchBudget budget) {
    try (SeriesScan scan = scan(unixSeconds, unixSeconds + Step.SECONDS, budget)) {
      return !scan.statistics().warnings().isEmpty();
    }
  }

  private void read(SeriesScan scan, Filter which, Map<Long, SeenStep> steps) {
    try (SeriesScan.Reader reader = scan.reader()) {
      for (SelectedSeries series : scan.select(Filter.and(ALL, which))) {
        SeriesMeaning meaning = meaning(series);
        if (!(meaning instanceof SeriesMeaning.Nothing)) {
          List<SeriesPoints> pieces = new ArrayList<>();
          reader.read(series, pieces::add);
          if (!pieces.isEmpty()) {
            add(meaning, SeriesPoints.join(pieces.getFirst().shape(), pieces), steps);
          }
        }
      }
    }
  }

  private SeriesMeaning meaning(SelectedSeries series) {
    if (meanings.size() >= MEANINGS_MAX) {
      meanings.clear();
    }
    return meanings.computeIfAbsent(series.id(), id -> SeriesMeaning.of(series));
  }

  private void add(SeriesMeaning meaning, SeriesPoints values, Map<Long, SeenStep> steps) {
    points += values.size();
    for (int i = 0; i < values.size(); i++) {
      long start = values.timeUnixNanos(i) / NANOS_PER_SECOND - Step.SECONDS;
      if (start % Step.SECONDS == 0) {
        steps.computeIfAbsent(start, SeenStep::new).add(meaning, values.value(i));
      }
    }
  }

  /** The number of points in the last read. */
  public long points() {
    return points;
  }
}
