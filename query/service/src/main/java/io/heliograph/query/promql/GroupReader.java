package io.heliograph.query.promql;

import com.google.common.base.Suppliers;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.read.SummaryRequest;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.NumberBuffer;
import io.heliograph.metricstore.series.PointSummary;
import io.heliograph.metricstore.series.TimeWindows;
import io.heliograph.promql.series.FloatSamples;
import io.heliograph.promql.series.HistogramSamples;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SampleRange;
import io.heliograph.promql.series.SampleRange.Summaries;
import io.heliograph.promql.series.SampleSummary;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.series.Staleness;
import io.heliograph.promql.series.StoredSeries;
import io.heliograph.query.promql.sample.MixedCounters;
import io.heliograph.query.promql.sample.ReplicaSamples;
import io.heliograph.query.promql.sample.ReplicaSummaries;
import io.heliograph.query.promql.sample.SampleCollector;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Reads groups of OTLP series as Prometheus series. Confined to one thread. */
final class GroupReader implements AutoCloseable {

  private static final long NANOS_PER_MILLI = 1_000_000;

  private final SeriesGroups groups;
  private final SeriesScan.Reader reader;
  private final FirstEvents.OfGroup starts;
  private final SampleRange range;
  private final SeriesMatcher onParts;
  private final Optional<SummaryRequest> summaries;
  private final NumberBuffer numbers;

  /** For replicas. Samples that were skipped between the steps would look like missed scrapes. */
  private final NumberBuffer allNumbers = new NumberBuffer(Staleness.MARKER, TimeWindows.ALL);

  private final Supplier<ReplicaSummaries> ofReplicas;
  private final Supplier<SummaryRequest> replicaRequest;

  /** The memory of the largest group so far. */
  private final Reservation buffers;

  /**
   * @param onParts matchers on the le and quantile labels
   * @param range the samples that the query needs
   */
  GroupReader(
      SeriesGroups groups,
      SeriesScan.Reader reader,
      FirstEvents firstEvents,
      SeriesMatcher onParts,
      SampleRange range,
      SearchBudget memory) {
    this.buffers = new Reservation(memory);
    this.groups = groups;
    this.reader = reader;
    this.starts = firstEvents.new OfGroup(groups, reader);
    this.range = range;
    this.onParts = onParts;
    this.summaries = range.summaries().map(GroupReader::summaryRequest);
    this.ofReplicas =
        Suppliers.memoize(() -> new ReplicaSummaries(range.summaries().orElseThrow(), range));
    this.replicaRequest = Suppliers.memoize(() -> summaryRequest(ofReplicas.get().wanted()));
    this.numbers =
        new NumberBuffer(
            Staleness.MARKER,
            range
                .gaps()
                .map(gaps -> new TimeWindows(range.from(), gaps.interval(), gaps.length()))
                .orElse(TimeWindows.ALL));
  }

  private static SummaryRequest summaryRequest(Summaries wanted) {
    long[] cuts = Arrays.stream(wanted.cuts()).map(cut -> (cut + 1) * NANOS_PER_MILLI).toArray();
    return new SummaryRequest(cuts, wanted.withFalls());
  }

  /**
   * Reads the series of the groups {@code groupNumbers[from, to)}, ordered by labels within each
   * group.
   *
   * @param sink may use a series' samples only during the call
   */
  void read(int[] groupNumbers, int from, int to, Consumer<StoredSeries> sink) {
    LabeledSeries series = groups.series();
    for (int i = from; i < to; i++) {
      int group = groupNumbers[i];
      int first = groups.order().first(group);
      MetricMatch match = series.metric(first);
      if (groups.order().memberCount(group) == 1 && match.isOfNumbers()) {
        Metric metric = match.metric();
        sink.accept(
            corrected(
                numbers(series.selection().get(first), metric, series.labels()[first]),
                group,
                metric));
        continue;
      }
      List<int[]> replicas = groups.byReplica(group);
      if (replicas.size() > 1) {
        readReplicas(group, replicas, sink);
      } else {
        new GroupParts(groups, replicas.getFirst(), onParts)
            .read(reader, buffers)
            .forEach((labels, samples) ->
                sink.accept(corrected(samples.series(labels), group, samples.metric())));
      }
    }
    reader.chargeBudget();
  }

  /** The series of replicas stay apart only if the query has requested their label. */
  private void readReplicas(int group, List<int[]> replicas, Consumer<StoredSeries> sink) {
    LabeledSeries series = groups.series();
    int first = replicas.getFirst()[0];
    if (replicas.stream().allMatch(one -> one.length == 1 && areSameNumbers(first, one[0]))) {
      Metric metric = series.metric(first).metric();
      List<SelectedSeries> stored =
          replicas.stream().map(one -> series.selection().get(one[0])).toList();
      sink.accept(corrected(mergedNumbers(stored, metric, series.labels()[first]), group, metric));
      return;
    }
    Map<Labels, List<SampleCollector>> found = new TreeMap<>();
    long bytes = 0;
    for (int[] members : replicas) {
      GroupParts parts = new GroupParts(groups, members, onParts);
      parts
          .read(reader, buffers)
          .forEach((labels, samples) ->
              found.computeIfAbsent(labels, _ -> new ArrayList<>()).add(samples));
      bytes += parts.sizeBytes();
      buffers.growTo(bytes);
    }
    found.forEach((labels, samples) -> {
      Metric metric = samples.getFirst().metric();
      List<StoredSeries> each = samples.stream().map(one -> one.series(labels)).toList();
      sink.accept(corrected(ReplicaSamples.merge(each, metric, range), group, metric));
    });
  }

  private boolean areSameNumbers(int one, int other) {
    LabeledSeries series = groups.series();
    return series.metric(other).isOfNumbers()
        && series.labels()[one].equals(series.labels()[other]);
  }

  private StoredSeries mergedNumbers(List<SelectedSeries> replicas, Metric metric, Labels labels) {
    if (range.summaries().isPresent()) {
      List<List<SampleSummary>> each =
          replicas.stream().map(one -> summaries(one, replicaRequest.get())).toList();
      List<SampleSummary> merged =
          each.contains(List.of()) ? List.of() : ofReplicas.get().merge(each);
      if (!merged.isEmpty()) {
        return new StoredSeries(
            labels, FloatSamples.NONE, HistogramSamples.NONE, merged, false, List.of());
      }
    }
    List<StoredSeries> each = new ArrayList<>();
    long count = 0;
    for (SelectedSeries replica : replicas) {
      each.add(samples(replica, metric, labels, allNumbers).copy());
      count += each.getLast().floats().size();
      buffers.growTo(2 * SampleCollector.SAMPLE_BYTES * count);
    }
    return ReplicaSamples.merge(each, metric, range);
  }

  /** Corrects start times, after they have served to separate interleaved counters. */
  private StoredSeries corrected(StoredSeries series, int group, Metric metric) {
    if (HostCounters.countsSinceBoot(metric)) {
      return series.withoutStartTimes();
    }
    return range.window() > 0 && !series.areDeltas()
        ? starts.applyTo(series, group, metric)
        : series;
  }

  private StoredSeries numbers(SelectedSeries series, Metric metric, Labels labels) {
    List<SampleSummary> summarized =
        summaries.isPresent() ? summaries(series, summaries.get()) : List.of();
    if (!summarized.isEmpty() && !(metric.isCounter() && areMixed(summarized))) {
      return new StoredSeries(
          labels,
          FloatSamples.NONE,
          HistogramSamples.NONE,
          summarized,
          metric.isDelta(),
          List.of());
    }
    return samples(series, metric, labels, numbers);
  }

  private StoredSeries samples(
      SelectedSeries series, Metric metric, Labels labels, NumberBuffer numbers) {
    // Each delta has a start time of its own, so they never fit the buffer.
    if (!metric.isDelta() && reader.readNumbers(series, numbers)) {
      buffers.growTo(SampleCollector.SAMPLE_BYTES * numbers.size());
      FloatSamples samples =
          numbers.hasOneStart()
              ? new FloatSamples(numbers.unixMillis(), numbers.values(), numbers.startUnixMillis())
              : new FloatSamples(
                  numbers.unixMillis(), numbers.values(), numbers.startsUnixMillis());
      return new StoredSeries(labels, samples, HistogramSamples.NONE);
    }
    SampleCollector samples = new SampleCollector(metric);
    reader.read(
        series,
        points -> {
          samples.addNumbers(points);
          buffers.growTo(samples.sizeBytes());
        });
    return samples.series(labels);
  }

  /** Whether the summaries mix several counters, which only raw samples can separate. */
  private static boolean areMixed(List<SampleSummary> summaries) {
    for (int i = 1; i < summaries.size(); i++) {
      SampleSummary before = summaries.get(i - 1);
      SampleSummary next = summaries.get(i);
      if (next.first() < before.last()
          && next.startTime() < before.lastTime()
          && MixedCounters.haveDifferentStarts(before.startTime(), next.startTime())) {
        return true;
      }
    }
    return false;
  }

  /** The summaries of a float series; empty if its samples must be read. */
  private List<SampleSummary> summaries(SelectedSeries series, SummaryRequest summaryRequest) {
    List<SampleSummary> found = new ArrayList<>();
    for (PointSummary summary : reader.summaries(series, summaryRequest)) {
      // The sum overflowed, but the raw samples may still have a finite mean.
      if (!Double.isFinite(summary.sum())) {
        return List.of();
      }
      found.add(
          new SampleSummary(
              summary.count(),
              summary.firstTimeUnixNanos() / NANOS_PER_MILLI,
              summary.lastTimeUnixNanos() / NANOS_PER_MILLI,
              summary.startUnixNanos() / NANOS_PER_MILLI,
              summary.first(),
              summary.last(),
              summary.min(),
              summary.max(),
              summary.sum(),
              summary.fallen()));
    }
    return Collections.unmodifiableList(found);
  }

  @Override
  public void close() {
    starts.close();
    reader.close();
  }
}
