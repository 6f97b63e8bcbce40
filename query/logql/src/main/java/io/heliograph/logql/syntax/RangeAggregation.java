package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.Expr.RangeEnds;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.Grouping;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.syntax.SourceRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Aggregates the lines in a time window to one number per label set.
 *
 * @param parameter the quantile of quantile_over_time
 * @param rangeNanos the length of the window
 * @param offsetNanos how long before the evaluation time the window ends
 */
public record RangeAggregation(
    RangeOperation operation,
    OptionalDouble parameter,
    LogQuery query,
    long rangeNanos,
    long offsetNanos,
    Optional<Grouping> grouping) {

  public RangeAggregation grouped(Grouping other) {
    return new RangeAggregation(
        operation, parameter, query, rangeNanos, offsetNanos, Optional.of(other));
  }

  /**
   * Returns this aggregation's node in the PromQL tree: a selector named by its query text.
   *
   * @param matchers matchers in addition to the name's
   */
  public VectorSelector selector(List<LabelMatcher> matchers, SourceRange location) {
    String name = Printer.print(this);
    List<LabelMatcher> all = new ArrayList<>(matchers);
    all.add(new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.EQUAL, name));
    return new VectorSelector(name, all, TimeShift.NONE, RangeEnds.PLAIN, location);
  }
}
