package io.heliograph.logql.syntax;

import io.heliograph.promql.syntax.Expr.RangeEnds;
import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.Grouping;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.TimeShift;
import io.heliograph.syntax.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The lines of a range of time made a number, for each combination of labels.
 *
 * @param parameter of quantile_over_time
 * @param rangeNanos how long the range is
 * @param offsetNanos how long before the time of evaluation it ends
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
   * Its place in PromQL's tree: a selector whose name is its text.
   *
   * @param matchers besides the name's matcher
   */
  public VectorSelector selector(List<LabelMatcher> matchers, Place place) {
    String name = Printer.print(this);
    List<LabelMatcher> all = new ArrayList<>(matchers);
    all.add(new LabelMatcher(LabelMatcher.METRIC_NAME, LabelMatcher.Kind.EQUAL, name));
    return new VectorSelector(name, all, TimeShift.NONE, RangeEnds.PLAIN, place);
  }
}
