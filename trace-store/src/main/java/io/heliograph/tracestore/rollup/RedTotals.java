package io.heliograph.tracestore.rollup;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.rollup.RollupPlan;
import io.heliograph.storage.rollup.SliceTable;
import io.heliograph.storage.rollup.StepSlice;
import io.heliograph.storage.rollup.TimeSlice;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.red.RedSink;
import io.heliograph.tracestore.red.StepSums;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** One thread's partial result of a {@link RedQuery}. Confined to that thread. */
final class RedTotals<G> implements RedSink {

  /** Memory per group in bytes, excluding its sums. */
  private static final long GROUP_BYTES = 512;

  private final RedQuery<G> query;
  private final SearchBudget budget;
  private final Map<G, SortedMap<Integer, Red>> groups = new HashMap<>();

  RedTotals(RedQuery<G> query, SearchBudget budget) {
    this.query = query;
    this.budget = budget;
  }

  /** {@inheritDoc} All spans must start in the query's range. */
  @Override
  public RedSink.Series of(RedKey key) {
    return steps(key).<RedSink.Series>map(GroupSeries::new).orElse(RedSink.Series.SKIPPED);
  }

  /** Caches the sums of the last step, because rows are roughly in time order. */
  private final class GroupSeries implements RedSink.Series {
    private final SortedMap<Integer, Red> steps;
    private int latestStep;
    private @Nullable Red latest;

    GroupSeries(SortedMap<Integer, Red> steps) {
      this.steps = steps;
    }

    @Override
    public void count(long startUnixNanos, double weight, boolean isError, long nanos) {
      int step = query.steps().of(startUnixNanos);
      if (latest == null || step != latestStep) {
        latestStep = step;
        latest = at(steps, step);
      }
      latest.count(weight, isError, nanos);
    }
  }

  private Optional<SortedMap<Integer, Red>> steps(RedKey key) {
    return query.group().apply(key).map(group -> groups.computeIfAbsent(group, _ -> newGroup(key)));
  }

  private SortedMap<Integer, Red> newGroup(RedKey key) {
    budget.reserve(GROUP_BYTES + (key instanceof RedKey.Spans spans ? spans.name().length() : 0));
    return new TreeMap<>();
  }

  private Red at(SortedMap<Integer, Red> steps, int step) {
    return steps.computeIfAbsent(step, _ -> new Red(budget::reserve));
  }

  /** Adds the slices of a rollup that lie within a step, and estimates for a thinned partition. */
  void add(RollupPlan<ServiceHeader, StepSlice> plan) {
    Map<Integer, Optional<SortedMap<Integer, Red>>> byNumber = new HashMap<>();
    for (StepSlice whole : plan.slices()) {
      budget.decoding(whole.sizeBytes());
      Cells.addTo(
          whole.tables().getFirst(),
          number ->
              byNumber
                  .computeIfAbsent(number, _ -> steps(plan.header().keys().get(number)))
                  .map(steps -> at(steps, whole.step()))
                  .orElse(null));
    }
    for (TimeSlice cut : plan.estimated()) {
      addEstimate(plan.header(), cut);
      plan.report(cut, query.steps().range(), true, budget);
    }
  }

  /** Divides a slice among the steps that it overlaps, in proportion to time. */
  private void addEstimate(ServiceHeader header, TimeSlice slice) {
    SliceTable table = slice.tables().get(query.table().index());
    budget.decoding(table.sizeBytes());
    SortedMap<Integer, Double> shares =
        query.steps().shares(slice.firstUnixNanos(), slice.lastUnixNanos());
    Cells.decode(table)
        .forEach((number, red) ->
            steps(header.keys().get(number))
                .ifPresent(steps ->
                    shares.forEach((step, share) -> at(steps, step).include(red.portion(share)))));
  }

  /** Adds another partial result, which must not be used afterwards. */
  void add(RedTotals<G> other) {
    other.groups.forEach((group, steps) -> groups.merge(group, steps, StepSums::sum));
  }

  /** The non-empty steps of each group. */
  Map<G, SortedMap<Integer, Red>> groups() {
    if (query.table() == RedTable.CALLS) {
      groups.values().forEach(steps -> steps.values().removeIf(red -> !red.normalize()));
      groups.values().removeIf(Map::isEmpty);
    }
    return groups;
  }
}
