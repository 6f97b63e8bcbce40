package io.heliograph.analysis.state;

import static io.heliograph.analysis.state.WorkSteps.MINUTE;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.Table;
import com.google.common.math.Stats;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Finds the silent traffic that has moved to other environments of its service, as in a failover.
 * An outage looks the same in its own environment, so only the others can show the difference.
 *
 * <p>Example: cart has 100 requests per minute in {@code prod-us}, and they stop. They have moved
 * if {@code prod-eu} goes from a steady 1,000 to 1,100. They are silent if it stays at 1,000, if a
 * load test raises it to 5,000, or if it varied between 900 and 1,100 before.
 *
 * <p>The counts around the stop are read again, because the hourly steps of an older history would
 * hide the gain.
 */
final class MovedTraffic {

  /** The fraction by which a gain may differ from the loss, besides noise. */
  private static final double TOLERANCE = 0.25;

  private static final int STEPS_BEFORE = 8;
  private static final int STEPS_AFTER = 3;

  private record Silence(Subject subject, ServiceWork work, WorkKind kind) {}

  private MovedTraffic() {}

  static void read(Reading reading, Map<Subject, ServiceWork> subjects) {
    Multiset<Subject> environments =
        subjects.keySet().stream()
            .map(one -> one.in(""))
            .collect(ImmutableMultiset.toImmutableMultiset());
    // An outage of 600 services needs one read.
    Map<Steps, List<Silence>> silences =
        new TreeMap<>(
            Comparator.comparingLong((Steps one) -> one.range().startUnixNanos())
                .thenComparingLong(one -> one.range().endUnixNanos()));
    subjects.forEach((subject, work) -> {
      if (reading.environment.isPresent() || environments.count(subject.in("")) > 1) {
        work.histories().stream()
            .filter(one -> one.kind() != WorkKind.RUNS && ServiceReads.isSilent(one))
            .forEach(one ->
                silences
                    .computeIfAbsent(around(one, reading.timeline.end), _ -> new ArrayList<>())
                    .add(new Silence(subject, work, one.kind())));
      }
    });
    silences.forEach((steps, all) -> {
      Table<String, String, double[]> counts = counts(reading, all, steps);
      all.stream()
          .filter(one -> hasMoved(counts.row(one.subject.node().name()), one.subject.environment()))
          .forEach(one -> one.work.retire(one.kind));
    });
  }

  /** Whole steps around the last one with work: minutes if it is recent, and otherwise 5 min. */
  private static Steps around(RequestHistory history, long now) {
    long stop = now - history.pause().nanos();
    long width = Timeline.widthAt(stop - 1, now);
    long step = Math.min(width, 5 * MINUTE);
    long phase = step == MINUTE ? now % step : 0;
    long start = stop - width - STEPS_BEFORE * step;
    long end = Math.min(now, stop + (STEPS_AFTER + 1) * step);
    return new Steps(
        new TimeRange(start - (start - phase) % step, end - (end - phase) % step), step);
  }

  /** The work in each step, by service and environment. */
  private static Table<String, String, double[]> counts(
      Reading reading, List<Silence> silences, Steps steps) {
    ServiceBatch batch =
        reading.stored.select(silences.stream().map(one -> one.subject.node().name()).toList());
    WorkSelection selection = new WorkSelection(Set.of(), Map.of("", ServiceReads.NO_WORK));
    int length = steps.of(steps.range().lastUnixNanos()) + 1;
    Table<String, String, double[]> counts = HashBasedTable.create();
    for (WorkSeries series :
        reading.entries(reading.stored.read(Optional.empty(), batch, selection, steps), steps)) {
      double[] sums =
          counts
              .row(series.service())
              .computeIfAbsent(series.environment(), _ -> new double[length]);
      series
          .steps()
          .forEach(one -> sums[steps.of(one.startUnixNanos())] += (double) one.red().spanCount());
    }
    return counts;
  }

  /** Whether the other environments have gained what one has lost, and more than they vary. */
  static boolean hasMoved(Map<String, double[]> counts, String environment) {
    double[] own = counts.getOrDefault(environment, new double[0]);
    // Probes can continue, so the stop is the last step with over twice the final count.
    int stop = own.length - 1;
    while (stop >= 0 && own[stop] <= 2 * own[own.length - 1]) {
      stop--;
    }
    if (stop < STEPS_BEFORE / 2) {
      return false;
    }
    double loss = -change(own, stop);
    double[] total = own.clone();
    for (double[] other : counts.values()) {
      // A move leaves the sum as steady as it was, even if it is gradual.
      double[] both = IntStream.range(0, own.length).mapToDouble(i -> own[i] + other[i]).toArray();
      double gain = change(other, stop);
      if (gain > 0 && gain * gain > Share.DEVIANCE_MIN * variance(before(both, stop))) {
        Arrays.setAll(total, i -> total[i] + other[i]);
      }
    }
    return loss > 0 && Math.abs(change(total, stop)) <= TOLERANCE * loss;
  }

  private static Stats before(double[] counts, int stop) {
    return Stats.of(Arrays.stream(counts, Math.max(0, stop - STEPS_BEFORE), stop));
  }

  /** The mean of the steps after a step, minus that of the steps before it. */
  private static double change(double[] counts, int stop) {
    return Stats.of(
                Arrays.stream(counts, stop + 1, Math.min(counts.length, stop + 1 + STEPS_AFTER)))
            .mean()
        - before(counts, stop).mean();
  }

  /** A few steps can look steadier than chance allows. */
  private static double variance(Stats steps) {
    return Math.max(steps.mean(), steps.sampleVariance());
  }
}
