package io.heliograph.storage.sample;

import com.google.common.collect.MapMaker;
import com.google.common.math.LongMath;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.estimate.SampledRows;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.Coverage;
import io.heliograph.storage.search.SampledPages;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * One query's sample of a time range: the pages of some stored runs, and all pages that no run
 * covers. In expectation, each row of the range has a total weight of 1. Thread-safe.
 */
public final class Sample implements AutoCloseable {

  /** The rows that a query needs together. */
  public enum Unit {
    /** Each row counts on its own. */
    ROWS,

    /** The sample shows only traces that it has whole; see {@link WholeUnits}. */
    TRACES
  }

  private final SearchSnapshot all;
  private final Sampler sampler;
  private final OpenRuns runs;
  private final SearchSnapshot view;
  private final Optional<WholeUnits> traces;
  private final long uncoveredRows;

  /** The shift at which the uncovered pages are sampled while they are scanned; 0 for none. */
  private final int uncoveredShift;

  /** By the identity of the reader. A page's mask and its caller both need them. */
  private final Map<PageReader, long[]> weights = new MapMaker().weakKeys().makeMap();

  /** See {@link StoredSamples#open}. The caller closes the runs if this fails. */
  Sample(SearchSnapshot all, Sampler sampler, OpenRuns runs, long rows, SearchBudget budget) {
    this.all = all;
    this.sampler = sampler;
    this.runs = runs;
    this.uncoveredRows = runs.uncoveredRows();
    // A span costs less to scan than to weigh. A log record can cost a parser or a pattern.
    this.uncoveredShift =
        sampler.hasTraces()
            ? 0
            : LongMath.log2(Math.max(1, 2 * uncoveredRows / Math.max(1, rows)), RoundingMode.DOWN);
    if (runs.unit() == Unit.TRACES && !runs.isEmpty()) {
      WholeUnits whole = new WholeUnits(sampler, runs.shift());
      whole.addPages(
          view(Optional.empty(), Optional.empty()).unmasked(), runs.wider(), budget, runs::boosts);
      runs.omitted().forEach(whole::omit);
      this.traces = Optional.of(whole);
      this.view = view(Optional.of(this::visibleRows), Optional.of(whole::pagesOf));
    } else {
      this.traces = Optional.empty();
      this.view =
          isExact()
              ? all
              : view(
                  uncoveredShift == 0 ? Optional.empty() : Optional.of(this::visibleRows),
                  Optional.empty());
    }
  }

  private SearchSnapshot view(
      Optional<Function<PageReader, RowSet>> visibleRows,
      Optional<Function<Candidates, Set<ScannedPage>>> pagesOfTraces) {
    TimeRange wider = runs.wider();
    List<PartitionReader> uncovered =
        all.partitions().stream()
            .filter(each ->
                wider.meets(each.state().minTimeUnixNanos(), each.state().maxTimeUnixNanos())
                    && runs.tree().endOffset(each.directory()) != Coverage.WHOLE)
            .toList();
    return all.sampled(
        new SampledPages(
            uncovered, runs.tree()::endOffset, runs.pages(), visibleRows, pagesOfTraces));
  }

  private RowSet visibleRows(PageReader page) {
    long[] ofRows = weights(page).orElseThrow();
    return RowSet.all(ofRows.length).where(row -> ofRows[row] > 0);
  }

  /** The view to scan, for ranges within that of the sample. It need not be closed. */
  public SearchSnapshot snapshot() {
    return view;
  }

  /** Whether the view has all rows, as it has for a small tenant. */
  public boolean isExact() {
    return runs.isEmpty() && uncoveredShift == 0;
  }

  /**
   * Whether it bounds the work of a query. It does not for a small tenant, or while the sample of
   * older data is being built. The newest pages of each lane have no run yet, hence the margin.
   *
   * @param rows the number with which it was opened
   */
  public boolean isBounded(long rows) {
    return !isExact() && size().sampledRows() <= 8 * rows;
  }

  /**
   * The number of rows that each row of a page represents, or 0 for a hidden one. Empty if all
   * represent only themselves. The array must not be changed.
   *
   * @param page as a scan of the view opened it. With {@link Unit#TRACES}, also a copy of its rows
   */
  public Optional<long[]> weights(PageReader page) {
    if (traces.isEmpty() && uncoveredShift == 0) {
      return runs.weights(page);
    }
    return Optional.of(weights.computeIfAbsent(page, this::weigh));
  }

  private long[] weigh(PageReader page) {
    return traces
        .map(whole -> whole.weights(page))
        .or(() -> runs.weights(page))
        .orElseGet(() -> {
          long[] units = sampler.units(page);
          byte[] boosts = sampler.boosts(page);
          long[] ofRows = new long[units.length];
          Arrays.setAll(
              ofRows,
              row ->
                  Inclusion.includes(units[row], boosts[row], uncoveredShift)
                      ? Inclusion.weight(boosts[row], uncoveredShift)
                      : 0);
          return ofRows;
        });
  }

  /** The number of traces that a visible trace represents. Requires {@link Unit#TRACES}. */
  public long weight(long traceUnit) {
    return isExact() ? 1 : traces.orElseThrow().weight(traceUnit);
  }

  /** About the number of written rows in the range, also those that a scope hides. No matches. */
  public SampledRows size() {
    return new SampledRows(
        (uncoveredRows >> uncoveredShift) + runs.sampledRows(),
        uncoveredRows + runs.representedRows(),
        0,
        weightMax(),
        1,
        Math.min(
            runs.denserRows(),
            uncoveredShift == 0 ? Long.MAX_VALUE : ((2 * uncoveredRows) >> uncoveredShift) + 1));
  }

  /** The greatest weight that a row can have, also one that the sample lacks. */
  public long weightMax() {
    return Inclusion.weight(0, Math.max(runs.shift(), uncoveredShift));
  }

  @Override
  public void close() {
    all.endEvaluations();
    runs.close();
  }
}
