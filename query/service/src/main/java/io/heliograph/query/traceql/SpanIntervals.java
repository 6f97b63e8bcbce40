package io.heliograph.query.traceql;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.traceql.evaluation.SpansetQuery;
import io.heliograph.traceql.syntax.Parser;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.traceql.table.Intervals;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.search.JoinScan;
import java.util.List;
import java.util.Set;

/** The intervals that a TraceQL span query selects, with both of their spans. Thread-safe. */
public final class SpanIntervals {
  private final SpansetQuery query;

  private SpanIntervals(SpansetQuery query) {
    this.query = query;
  }

  /**
   * @param text a valid span query with an interval stage
   * @param subsets valid span filters, each of which selects some of the query's intervals
   */
  public static SpanIntervals of(String text, List<String> subsets) {
    List<SpansetExpr.Filter> filters =
        subsets.stream().map(subset -> lastStage(text + " | " + subset)).toList();
    return new SpanIntervals(SpansetQuery.compile((Query.Spans) Parser.parse(text), filters));
  }

  private static SpansetExpr.Filter lastStage(String text) {
    var pipeline = (SpansetExpr.Pipeline) ((Query.Spans) Parser.parse(text)).expression();
    return (SpansetExpr.Filter) pipeline.stages().getLast();
  }

  /**
   * Validates one point of an interval, and returns its canonical form.
   *
   * @throws io.heliograph.syntax.SyntaxException if it is invalid
   */
  public static String point(String text) {
    return Printer.print(Parser.parsePoint(text));
  }

  /** The scan that finds the intervals whose second spans start in a range. */
  public JoinScan scan(TimeRange range) {
    return new JoinScan(
        range,
        query.candidates(),
        JoinedSource.needed(query.intervalSpans()),
        Projection.of(storedFields()).withWeights());
  }

  /** The fields that {@link #in} reads. */
  public Set<Field> storedFields() {
    return query.storedFields();
  }

  /** For each subset: the intervals that pass all stages, and whose second spans are in range. */
  public List<Intervals> in(JoinedSpans spans, SearchBudget budget) {
    return query.evaluateSubsets(new JoinedSource(spans), budget).stream()
        .map(matches -> {
          RowSet selected = matches.rows().copy();
          selected.and(spans.inRange());
          return matches.intervals().orElseThrow().endingIn(selected);
        })
        .toList();
  }
}
