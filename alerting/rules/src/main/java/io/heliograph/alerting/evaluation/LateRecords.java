package io.heliograph.alerting.evaluation;

import com.google.common.collect.Iterators;
import com.google.common.math.DoubleMath;
import io.heliograph.alerting.query.InstantQueries;
import io.heliograph.alerting.query.PastQuery;
import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.SeriesAccess;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.promql.syntax.LabelMatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Corrects the samples that a recording rule has computed without late data. It repeats the
 * evaluations, and replaces the stored samples that differ. Rules on the recorded series get those
 * as late data in turn. Times are the Unix milliseconds of queries. Confined to the group's thread.
 */
final class LateRecords {

  private static final int BATCH_SAMPLES = 10_000;

  /** The order of a sum changes its last digits. */
  private static final double RELATIVE_ERROR = 1e-9;

  private final String metric;
  private final int seriesMax;
  private final RulePorts ports;
  private final LateData late;
  private final RuleMemory memory;

  /** When the rule's series have ended. Other rules can record the same metric. */
  private final Map<Labels, Long> endedAt = new HashMap<>();

  /** Earlier samples may be of another expression, or deleted. 0 until it is known. */
  private long firstWritable;

  /** The latest time whose data has changed. */
  private long changedUntil;

  /** The latest step that was corrected. */
  private long correctedUntil;

  /**
   * @param seriesMax the group's limit; 0 for none
   */
  LateRecords(String metric, Duration interval, int seriesMax, RulePorts ports) {
    this.metric = metric;
    this.seriesMax = seriesMax;
    this.ports = ports;
    this.late = new LateData(interval, ports.series());
    this.memory = ports.series().newMemory();
  }

  /** As {@link LateData#begin}. */
  void begin(EvaluationTime time, Supplier<Optional<PastQuery>> open) {
    PastQuery.Change change = late.begin(time.queryMillis(), open).orElse(null);
    // The clock may have been set back.
    firstWritable = Math.min(firstWritable, late.now());
    changedUntil = Math.min(changedUntil, late.now());
    if (change != null) {
      changedUntil = Math.max(changedUntil, change.last());
      if (change.hasRemovals() && (late.now() != late.startedAt() || late.needsAllData())) {
        firstWritable = late.now();
        late.skip();
      }
    }
  }

  /**
   * Writes the corrections that are due.
   *
   * @param current the series of the previous evaluation
   * @param labels the labels under which a result is recorded
   * @return as {@link LateData#repeat}
   */
  Optional<String> correct(Set<Labels> current, Function<VectorSample, Labels> labels) {
    return late.repeat((from, until) -> {
      if (firstWritable == 0) {
        firstWritable = endOfEarlierSamples(from);
      }
      EvaluationSteps all = late.steps(Math.min(until, Math.max(from, firstWritable)), until);
      long skipped = Math.max(0, Math.ceilDiv(firstWritable - all.start(), all.interval()));
      long start = all.start() + skipped * all.interval();
      if (start <= until && start < late.now()) {
        correct(EvaluationSteps.between(start, until, all.interval()), current, labels);
      }
    });
  }

  /** A restarted rule also fills its downtime, whose data arrives late. A new one has no past. */
  private long endOfEarlierSamples(long from) {
    long[] last = {0};
    select(
        from,
        late.startedAt() - 1,
        stored -> {
          if (stored.floats().size() > 0) {
            last[0] = Math.max(last[0], stored.floats().time(stored.floats().size() - 1));
          }
          if (stored.histograms().size() > 0) {
            last[0] = Math.max(last[0], stored.histograms().time(stored.histograms().size() - 1));
          }
        });
    return last[0] == 0 ? late.startedAt() : last[0] + 1;
  }

  /** The right values of a series, and the steps at which the store has something else. */
  private record Correction(Labels labels, StepValues values, BitSet steps) {}

  private void correct(
      EvaluationSteps steps, Set<Labels> current, Function<VectorSample, Labels> labels) {
    Map<Labels, StepValues> results = results(steps, labels);
    StepValues none = new StepValues(steps.count());
    List<Correction> corrections = new ArrayList<>();
    select(
        steps.start(),
        steps.end(),
        stored -> {
          Labels name = stored.labels();
          StepValues values = results.remove(name);
          if (values != null || current.contains(name) || endedAt.containsKey(name)) {
            corrections.add(compare(name, values == null ? none : values, stored, steps));
          }
        });
    results.forEach((name, values) -> corrections.add(compare(name, values, null, steps)));

    // Corrections are late data too, and a new sample nearly always lacks a few seconds of data.
    // Rules that corrected those in response would make each other repeat forever.
    boolean isNeeded =
        changedUntil > correctedUntil
            || corrections.stream()
                .filter(one -> !one.steps.isEmpty())
                .anyMatch(one -> steps.time(one.steps.nextSetBit(0)) <= correctedUntil);
    if (isNeeded || steps.end() < late.now()) {
      write(corrections, steps);
      correctedUntil = steps.end();
    }
  }

  private Map<Labels, StepValues> results(
      EvaluationSteps steps, Function<VectorSample, Labels> labels) {
    Map<Labels, StepValues> results = new HashMap<>();
    int[] counts = new int[steps.count()];
    for (SeriesValues one : late.evaluate(steps, false)) {
      int[] present = IntStream.range(0, steps.count()).filter(one.values()::isPresent).toArray();
      if (present.length > 0) {
        Labels name = labels.apply(InstantQueries.sample(one.labels(), one.values(), present[0]));
        StepValues values = results.computeIfAbsent(name, _ -> new StepValues(steps.count()));
        for (int step : present) {
          if (values.isPresent(step) || (seriesMax > 0 && ++counts[step] > seriesMax)) {
            throw new UnusableResultException(
                "the results have the same labels twice, or exceed the group's limit");
          }
          values.take(step, one.values());
        }
      }
    }
    return results;
  }

  private Correction compare(
      Labels labels, StepValues values, @Nullable StoredSeries stored, EvaluationSteps steps) {
    BitSet wrong = new BitSet();
    for (int step = 0; step < steps.count(); step++) {
      long time = steps.time(step);
      List<Double> actual = stored == null ? List.of() : numbersAt(stored, time);
      boolean isMarker = actual.size() == 1 && Staleness.isMarker(actual.getFirst());
      if (values.isPresent(step)) {
        // The rule's own query writes the current step.
        wrong.set(
            step, time < late.now() && (isMarker || !isSame(actual, numbersAt(values, step))));
      } else {
        boolean ends = step > 0 && values.isPresent(step - 1);
        wrong.set(step, !isMarker && (ends || !actual.isEmpty()));
      }
    }
    return new Correction(labels, values, wrong);
  }

  /** The store changes a histogram's layout, so its count and sum stand for it. */
  private static List<Double> numbersAt(StoredSeries stored, long time) {
    int index = stored.floats().firstAfter(time) - 1;
    if (index >= 0 && stored.floats().time(index) == time) {
      return List.of(stored.floats().value(index));
    }
    index = stored.histograms().firstAfter(time) - 1;
    if (index < 0 || stored.histograms().time(index) != time) {
      return List.of();
    }
    var histogram = stored.histograms().value(index);
    return Staleness.isMarker(histogram.sum())
        ? List.of(histogram.sum())
        : List.of(histogram.count(), histogram.sum());
  }

  private static List<Double> numbersAt(StepValues values, int step) {
    return values.isHistogram(step)
        ? List.of(values.histogramAt(step).count(), values.histogramAt(step).sum())
        : List.of(values.floatAt(step));
  }

  private static boolean isSame(List<Double> stored, List<Double> right) {
    return stored.size() == right.size()
        && IntStream.range(0, right.size())
            .allMatch(i -> {
              double value = right.get(i);
              double error = Double.isFinite(value) ? RELATIVE_ERROR * Math.abs(value) : 0;
              return DoubleMath.fuzzyEquals(stored.get(i), value, error);
            });
  }

  private void write(List<Correction> corrections, EvaluationSteps steps) {
    Iterator<RuleSample> samples =
        corrections.stream()
            .flatMap(one ->
                one.steps.stream()
                    .mapToObj(step ->
                        new RuleSample(
                            one.labels,
                            steps.time(step),
                            InstantQueries.sample(one.labels, one.values, step).value())))
            .filter(sample -> ports.results().defect(sample).isEmpty())
            .iterator();
    Iterators.partition(samples, BATCH_SAMPLES)
        .forEachRemaining(batch ->
            ports
                .results()
                .write(batch)
                .ifPresent(reason -> {
                  throw new UnusableResultException(reason);
                }));
  }

  private void select(long from, long to, Consumer<StoredSeries> sink) {
    LabelMatcher name = new LabelMatcher(Labels.METRIC_NAME, LabelMatcher.Kind.EQUAL, metric);
    try (SeriesAccess.Reading reading = ports.series().begin()) {
      reading.series().select(List.of(name), from, to, sink);
      LateData.requireComplete(reading.warnings());
    }
  }

  /** Remembers the series that the current evaluation has ended. */
  void ended(Set<Labels> series) {
    if (late.matters()) {
      series.forEach(labels -> endedAt.put(labels, late.now()));
      endedAt.values().removeIf(time -> time < late.oldest());
      if (!memory.tryUse(endedAt.keySet().stream().mapToLong(HandledTimes::sizeBytes).sum())) {
        endedAt.clear();
        memory.use(0);
      }
    }
  }

  void release() {
    memory.use(0);
  }
}
