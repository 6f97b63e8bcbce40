package io.heliograph.storage.rollup;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.PageScan;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;

/**
 * A snapshot of a tenant's rollups and rows. Each row is counted once, from a slice or by a scan,
 * so results are exact for any range and step. In thinned partitions, a slice that they cut is
 * counted whole, and the budget reports that. Confined to the reading thread.
 */
public final class RollupReader implements AutoCloseable {

  private final Function<RollupKind<?>, KindRollups.View<?>> kinds;
  private final SearchSnapshot snapshot;
  private final RowTimes times;
  private final SearchBudget budget;

  RollupReader(
      Function<RollupKind<?>, KindRollups.View<?>> kinds,
      SearchSnapshot snapshot,
      RowTimes times,
      SearchBudget budget) {
    this.kinds = kinds;
    this.snapshot = snapshot;
    this.times = times;
    this.budget = budget;
  }

  public SearchSnapshot snapshot() {
    return snapshot;
  }

  /**
   * Summarizes the rows of each step: from stored slices, and by a parallel scan of the rest. If
   * the budget runs out, the result is partial and has a warning.
   */
  public <S> RollupResult<S> read(RollupKind<S> kind, TimeSteps steps) {
    return readWith(
        kind,
        steps,
        sums ->
            select(
                kind,
                steps.range(),
                kind.pages(),
                slice -> StepSlice.of(slice, steps, slice.tables()),
                slice -> StepSlice.nearest(slice, steps, slice.tables()),
                slice -> {
                  budget.decoding(slice.sizeBytes());
                  new KindFormat<>(kind).decode(slice.tables(), at(sums, slice.step(), kind));
                }));
  }

  /**
   * Summarizes a range as one step, for a kind that can read a part of a slice.
   *
   * @param part returns the summary of a slice's rows in a range; empty if it cannot separate them
   */
  public <S> RollupResult<S> readParts(
      RollupKind<S> kind, TimeRange range, BiFunction<TimeSlice, TimeRange, Optional<S>> part) {
    return readWith(
        kind,
        TimeSteps.whole(range),
        sums ->
            select(
                kind,
                range,
                kind.pages(),
                slice -> {
                  budget.decoding(slice.tables().getFirst().sizeBytes());
                  return part.apply(slice, range);
                },
                slice -> part.apply(slice, TimeRange.ALL),
                summary -> kind.merge(at(sums, 0, kind), summary)));
  }

  /**
   * @param slices adds the stored slices to the sums, and returns the rows that are left
   */
  private <S> RollupResult<S> readWith(
      RollupKind<S> kind, TimeSteps steps, Function<Map<Integer, S>, RestOfPages> slices) {
    SortedMap<Integer, S> sums = new TreeMap<>();
    Queue<Map<Integer, S>> partials = new ConcurrentLinkedQueue<>();
    List<Warning> warnings = new ArrayList<>();
    try {
      RestOfPages rest = slices.apply(sums);
      PageScan scan = snapshot.scan(rest, steps.range(), ScanOrder.NEWEST_FIRST, budget);
      snapshot.sweepByWorker(scan, () -> scanner(kind, steps, rest, partials));
    } catch (SearchBudgetExceededException e) {
      warnings.add(Warning.of(e));
    }
    for (Map<Integer, S> partial : partials) {
      partial.forEach((step, summary) -> kind.merge(at(sums, step, kind), summary));
    }
    warnings.addAll(snapshot.missing());
    return new RollupResult<>(sums, List.copyOf(warnings));
  }

  private static <S> S at(Map<Integer, S> sums, int step, RollupKind<S> kind) {
    return sums.computeIfAbsent(step, _ -> kind.newSummary());
  }

  /** Creates the page visitor of one thread, and adds its partial result to {@code partials}. */
  private <S> Consumer<ScannedPage> scanner(
      RollupKind<S> kind, TimeSteps steps, RestOfPages rest, Queue<Map<Integer, S>> partials) {
    Map<Integer, S> partial = new HashMap<>();
    partials.add(partial);
    return scanned -> {
      PageReader page = scanned.openMasked();
      kind.summarize(
          page,
          adder -> {
            LongColumn column = times.of(page);
            RowSet rows = rest.rows(scanned, column);
            rows.and(scanned.mask().visibleRows(page));
            if (!steps.range().covers(scanned.summary())) {
              rows.and(
                  column.between(steps.range().startUnixNanos(), steps.range().lastUnixNanos()));
            }
            TimeGroups.forEach(
                rows,
                column,
                steps::of,
                (step, members, _, _) -> adder.accept(members, at(partial, (int) step, kind)));
          });
    };
  }

  /**
   * Passes each stored slice that lies within a step, with that step, to a consumer.
   *
   * @return the pages and rows that are left to scan
   * @throws SearchBudgetExceededException if the budget runs out
   */
  public RestOfPages slices(RollupKind<?> kind, TimeSteps steps, ObjIntConsumer<ByteInput> slices) {
    return select(
        kind,
        steps.range(),
        kind.pages(),
        slice -> StepSlice.of(slice, steps, slice.tables().subList(0, 1)),
        slice -> StepSlice.nearest(slice, steps, slice.tables().subList(0, 1)),
        slice -> {
          budget.decoding(slice.sizeBytes());
          slices.accept(slice.tables().getFirst().input(), slice.step());
        });
  }

  /**
   * Lets a query choose among the stored slices that overlap a range, widest first. A slice's first
   * table is its summary, and its second has the details.
   *
   * @param reader see {@link RollupSelection#reader}
   * @param estimator reads a slice of a thinned partition that {@code reader} cannot use
   * @param slices receives the reader's results, newest partition first
   * @return the candidate pages and rows that are left to scan
   */
  public <T> RestOfPages select(
      RollupKind<?> kind,
      TimeRange range,
      Candidates candidates,
      Function<TimeSlice, Optional<T>> reader,
      Function<TimeSlice, Optional<T>> estimator,
      Consumer<T> slices) {
    if (!snapshot.scope().isAll() && !kind.supportsScopes()) {
      return new RestOfPages(candidates, range);
    }
    KindRollups.View<?> view = kinds.apply(kind);
    view.rollups().demand();
    Consumer<RollupPlan<Integer, T>> plans =
        plan -> {
          plan.slices().forEach(slices);
          for (TimeSlice slice : plan.estimated()) {
            Optional<T> estimate = estimator.apply(slice);
            estimate.ifPresent(slices);
            plan.report(slice, range, estimate.isPresent(), budget);
          }
        };
    return new RollupSelection<>(view, range, _ -> true, reader, plans, budget::checkTime)
        .run(snapshot, candidates);
  }

  @Override
  public void close() {
    snapshot.close();
  }
}
