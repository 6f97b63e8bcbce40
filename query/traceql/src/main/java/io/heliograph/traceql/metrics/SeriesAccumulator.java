package io.heliograph.traceql.metrics;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.syntax.MetricExpr;
import io.heliograph.traceql.table.Sources;
import io.heliograph.traceql.table.SpanTable;
import io.heliograph.traceql.table.TableView;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Collects the spans of tables and makes series of them, which don't depend on the order of the
 * tables. Several threads have one each, and merge them in the end. Confined to one thread.
 */
public final class SeriesAccumulator {

  private final MetricExpr expression;
  private final Steps steps;
  private final boolean takesTotals;
  private final Sources sources;
  private final Map<MetricExpr, Collector> collectors;
  private final SearchBudget budget;

  SeriesAccumulator(
      MetricExpr expression,
      Steps steps,
      boolean takesTotals,
      Sources sources,
      Map<MetricExpr, Collector> collectors,
      SearchBudget budget) {
    this.expression = expression;
    this.steps = steps;
    this.takesTotals = takesTotals;
    this.sources = sources;
    this.collectors = collectors;
    this.budget = budget;
  }

  /**
   * Adds the spans of a table.
   *
   * @param inRange the spans that begin in the time range of the query; only they count
   * @throws io.heliograph.storage.file.CapacityExceededException if the series need more memory
   *     than the search may have
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time is used up
   */
  public void add(SpanTable spans, RowSet inRange) {
    TableView table = new TableView(spans, sources, budget);
    collectors.values().forEach(collector -> collector.add(table, inRange));
  }

  /**
   * Adds all spans of a table from their totals, if those are enough for the query.
   *
   * @param starts in which all spans start, within the time range of the query
   * @param totals of all spans, or empty if they are unknown; only read if they can be used
   * @return false if the spans themselves have to be added
   */
  public boolean addTotals(TimeRange starts, Supplier<Optional<List<SpanTotal>>> totals) {
    int step = steps.ofAll(starts);
    if (!takesTotals || step == Steps.NONE) {
      return false;
    }
    Optional<List<SpanTotal>> known = totals.get();
    known.ifPresent(
        all -> collectors.values().forEach(collector -> collector.addTotals(step, all)));
    return known.isPresent();
  }

  /** Adds what another accumulator of the same query has, which is not to be used any more. */
  public void merge(SeriesAccumulator other) {
    Iterator<Collector> theirs = other.collectors.values().iterator();
    collectors.values().forEach(collector -> collector.merge(theirs.next()));
  }

  /** The series of the spans so far, in the order of their labels. */
  public List<Series> series() {
    return new SeriesRefinement(
            function -> requireNonNull(collectors.get(function)).series(), new Memory(budget))
        .sorted(expression);
  }
}
