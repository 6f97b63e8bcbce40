package io.heliograph.logql.metric;

import static java.util.Objects.requireNonNull;

import io.heliograph.logql.page.LinePosition;
import io.heliograph.logql.page.LinePositions;
import io.heliograph.logql.pipeline.LineScan;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.logql.pipeline.SeriesLabels;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.RangeAggregation;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Range aggregations with the same selector, which share one scan of its lines. Confined to one
 * thread.
 */
final class SharedScan {

  private final List<RangeAggregation> aggregations = new ArrayList<>();
  private final IdentityHashMap<RangeAggregation, RangePartial> partials = new IdentityHashMap<>();

  private final long start;
  private long end;
  private boolean isRead;

  /**
   * @param start start of the scanned range, in Unix nanoseconds
   */
  SharedScan(long start) {
    this.start = start;
    this.end = start;
  }

  /** Whether a range that starts at {@code from} overlaps or adjoins the scanned range. */
  boolean reaches(long from) {
    return from <= end;
  }

  /**
   * @param to the end of the time range that the aggregation needs
   */
  void add(RangeAggregation aggregation, long to) {
    aggregations.add(aggregation);
    end = Math.max(end, to);
  }

  /** Returns the series of an aggregation. The first call scans the lines. */
  RangeResult result(
      RangeAggregation aggregation,
      MetricSearch search,
      MetricSource source,
      PipelineExecution execution) {
    if (!isRead) {
      isRead = true;
      read(search, source, execution);
    }
    return requireNonNull(partials.get(aggregation)).result(search.steps());
  }

  private void read(MetricSearch search, MetricSource source, PipelineExecution execution) {
    Map<Boolean, List<RangeAggregation>> byIsOrdered =
        aggregations.stream().collect(Collectors.partitioningBy(one -> one.query().hasDistinct()));
    for (List<RangeAggregation> group :
        RangeScan.byPipeline(requireNonNull(byIsOrdered.get(true)))) {
      readInOrder(group, search, source, execution);
    }
    List<RangeAggregation> unordered = requireNonNull(byIsOrdered.get(false));
    if (!unordered.isEmpty()) {
      RangeScan scan = new RangeScan(search, unordered, start, end);
      keep(scan.aggregations(), scan.sum(source.aggregate(scan), execution.budget()));
    }
  }

  /** {@code distinct} keeps the first of equal lines, so it needs them in time order. */
  private void readInOrder(
      List<RangeAggregation> group,
      MetricSearch search,
      MetricSource source,
      PipelineExecution execution) {
    LogQuery query = group.getFirst().query();
    var groupings = group.stream().map(RangeAggregation::grouping).toList();
    Pipeline pipeline = Pipeline.ofValues(query, groupings, execution);
    List<SeriesLabels> series = groupings.stream().map(pipeline::series).toList();
    List<RangePartial> results =
        group.stream().map(one -> new RangePartial(one, search, execution.budget())).toList();
    long[] read = {0};
    source.read(
        new LineScan(query, start, end, false),
        line -> {
          read[0]++;
          if (pipeline.process(line)) {
            LinePositions sequence = row -> new LinePosition(line.unixNanos(), 0, read[0], 0);
            for (int i = 0; i < results.size(); i++) {
              results.get(i).add(pipeline, series.get(i), line.unixNanos(), sequence, 0);
            }
          }
          return true;
        });
    keep(group, results);
  }

  private void keep(List<RangeAggregation> group, List<RangePartial> results) {
    for (int i = 0; i < group.size(); i++) {
      partials.put(group.get(i), results.get(i));
    }
  }
}
