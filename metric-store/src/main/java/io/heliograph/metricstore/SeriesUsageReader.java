package io.heliograph.metricstore;

import com.google.common.collect.Maps;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.read.DistinctSeries;
import io.heliograph.metricstore.read.ReadMetricNames;
import io.heliograph.metricstore.read.ReadSession;
import io.heliograph.metricstore.read.ReadSource;
import io.heliograph.metricstore.read.UsageSink;
import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Sums storage usage by service and by metric. Confined to the query thread.
 *
 * <p>A generation of two million series has tens of millions of rows in its increments. Looking
 * them up by series would read the pages of all increments in random order. So the reader first
 * notes the service and metric of each series, and then reads each block's rows in order.
 */
final class SeriesUsageReader {

  /** Memory per service or metric, excluding its name. */
  private static final long SUM_BYTES = 150;

  /** Memory per group of the current source. */
  private static final long GROUP_BYTES = 16;

  /** Memory of a resource or metric in a map. */
  private static final long PART_BYTES = 56;

  private static final class Sum {
    long series;
    double points;
    double sizeBytes;

    void add(double morePoints, double moreBytes) {
      points += morePoints;
      sizeBytes += moreBytes;
    }

    SeriesUsage.Amount amount() {
      return new SeriesUsage.Amount(series, Math.round(points), Math.round(sizeBytes));
    }
  }

  private final ReadSession session;
  private final Filter filter;
  private final Function<OtlpBytes, String> serviceOfResource;
  private final SearchBudget budget;
  private final DistinctSeries distinct;
  private final Map<String, Sum> services = new HashMap<>();
  private final Map<String, Sum> metrics = new HashMap<>();
  private final Set<String> composite = new HashSet<>();

  /** The sums of {@link #services}, so that a resource is decoded once for all sources. */
  private final Map<Long, Sum> byResourceHash = new HashMap<>();

  private boolean hasPartialOverlap;

  SeriesUsageReader(
      ReadSession session,
      Filter filter,
      Function<OtlpBytes, String> serviceOfResource,
      SearchBudget budget) {
    this.session = session;
    this.filter = filter;
    this.serviceOfResource = serviceOfResource;
    this.budget = budget;
    this.distinct = new DistinctSeries(budget);
  }

  SeriesUsage read(ReadMetricNames reads) {
    session.untilBudgetEnds(() -> session.forEachSource(this::add));
    Map<String, SeriesUsage.Amount> all = amounts(metrics);
    return new SeriesUsage(
        amounts(services),
        Maps.filterKeys(all, name -> !reads.contains(name)),
        !reads.isFull(),
        hasPartialOverlap,
        session.statistics().warnings(),
        all,
        composite);
  }

  private static Map<String, SeriesUsage.Amount> amounts(Map<String, Sum> sums) {
    Map<String, SeriesUsage.Amount> amounts = new HashMap<>();
    sums.forEach((name, sum) -> amounts.put(name, sum.amount()));
    return amounts;
  }

  private void add(ReadSource source) {
    try (SearchBudget memory = budget.branch()) {
      BitSet selected = source.select(filter, memory);
      if (!selected.isEmpty()) {
        SourceSums sums = new SourceSums(selected, memory);
        source.inSlices(selected.length(), sums::count);
        source.usage(sums);
      }
    }
  }

  /** Adds the series and rows of one source to their sums. */
  private final class SourceSums implements UsageSink {

    private final BitSet selected;
    private final Reservation groupMemory;

    /** By series: its group plus 1. A group is a run of series that differ only in attributes. */
    private final int[] groups;

    /** By kind: the parts of the current slice, starting with the series {@code offset}. */
    private final int[][] ordinals = new int[PartKind.COUNT][ReadSource.SliceAction.LENGTH];

    private int offset;

    private final List<Sum> serviceOfGroup = new ArrayList<>();
    private final List<Sum> metricOfGroup = new ArrayList<>();
    private final Map<Integer, Sum> ofResources = new HashMap<>();
    private final Map<Integer, Sum> ofMetrics = new HashMap<>();

    SourceSums(BitSet selected, SearchBudget memory) {
      this.selected = selected;
      memory.reserve((long) Integer.BYTES * selected.length());
      groups = new int[selected.length()];
      groupMemory = new Reservation(memory);
    }

    /** Counts the selected series in {@code [from, to)}, and assigns their groups. */
    void count(SeriesIndex index, int from, int to) {
      offset = selected.nextSetBit(from);
      if (offset >= to) {
        return;
      }
      for (PartKind kind : PartKind.all()) {
        index.ordinals(kind, offset, to, ordinals[kind.index()]);
      }
      for (int series = offset; series >= 0 && series < to; ) {
        int end = offset + groupEnd(series - offset, to - offset);
        countGroup(index, series, end);
        series = selected.nextSetBit(end);
      }
      groupMemory.growTo(
          GROUP_BYTES * serviceOfGroup.size()
              + PART_BYTES * (ofResources.size() + ofMetrics.size()));
      budget.checkTime();
    }

    /** The end of the group that starts at {@code start}, as a position in {@link #ordinals}. */
    private int groupEnd(int start, int limit) {
      int[] metric = ordinals[PartKind.METRIC.index()];
      int[] resource = ordinals[PartKind.RESOURCE.index()];
      int[] scope = ordinals[PartKind.SCOPE.index()];
      int end = start + 1;
      while (end < limit
          && metric[end] == metric[start]
          && resource[end] == resource[start]
          && scope[end] == scope[start]
          && selected.get(offset + end)) {
        end++;
      }
      return end;
    }

    private void countGroup(SeriesIndex index, int from, int to) {
      int[] attributes = ordinals[PartKind.ATTRIBUTES.index()];
      int added =
          session.hasUniqueSeries()
              ? to - from
              : distinct.addAll(index, from, attributes, from - offset, to - offset);
      int resource = ordinals[PartKind.RESOURCE.index()][from - offset];
      int metric = ordinals[PartKind.METRIC.index()][from - offset];
      serviceOfGroup.add(ofResources.computeIfAbsent(resource, part -> service(index, part)));
      metricOfGroup.add(ofMetrics.computeIfAbsent(metric, part -> metric(index, part)));
      serviceOfGroup.getLast().series += added;
      metricOfGroup.getLast().series += added;
      Arrays.fill(groups, from, to, serviceOfGroup.size());
    }

    @Override
    public int groupOf(int series) {
      return series < groups.length ? groups[series] - 1 : -1;
    }

    @Override
    public void add(int group, double points, double sizeBytes, boolean isCut) {
      hasPartialOverlap |= isCut;
      serviceOfGroup.get(group).add(points, sizeBytes);
      metricOfGroup.get(group).add(points, sizeBytes);
    }
  }

  private Sum service(SeriesIndex index, int resource) {
    return byResourceHash.computeIfAbsent(
        index.partHash(PartKind.RESOURCE, resource)[0],
        _ -> {
          budget.reserve(PART_BYTES);
          OtlpBytes sent = SeriesParts.resource(index.part(PartKind.RESOURCE, resource));
          return sum(services, serviceOfResource.apply(sent));
        });
  }

  private Sum metric(SeriesIndex index, int part) {
    Metric metric = SeriesParts.metric(index.part(PartKind.METRIC, part));
    if (metric.type() == MetricType.HISTOGRAM || metric.type() == MetricType.SUMMARY) {
      composite.add(metric.name());
    }
    return sum(metrics, metric.name());
  }

  private Sum sum(Map<String, Sum> sums, String name) {
    return sums.computeIfAbsent(
        name,
        absent -> {
          budget.reserve(SUM_BYTES + name.length());
          return new Sum();
        });
  }
}
