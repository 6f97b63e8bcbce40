package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.ReferenceTime;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.JoinKeys;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.VectorMatching;
import java.util.Collection;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Chooses the side of a join to evaluate first, and passes its label values to the other side's
 * selector. In {@code rss{node="a"} * on (pod) group_left info}, the right side then reads the pods
 * of one node. Confined to one thread.
 */
final class JoinPlan {

  /** A side with more match groups is rarely selective enough to repay the filtering. */
  private static final int GROUPS_MAX = 2_000;

  private final Evaluator evaluator;
  private final QueryContext context;
  private final VectorMatching matching;
  private final EvaluationSteps steps;
  private final IdentityHashMap<Expr, Optional<Side>> sides = new IdentityHashMap<>();

  /**
   * @param series the approximate number of series that its selector matches
   */
  private record Side(JoinOperand operand, int series) {}

  JoinPlan(Evaluator evaluator, VectorMatching matching, EvaluationSteps steps) {
    this.evaluator = evaluator;
    this.context = evaluator.context();
    this.matching = matching;
    this.steps = steps;
  }

  /** Whether an operand is known to select at most {@code max} series, and under half as many. */
  boolean isSmaller(Expr operand, Expr other, int max) {
    return side(other)
        .flatMap(large ->
            side(operand).filter(small -> small.series <= max && 2L * small.series < large.series))
        .isPresent();
  }

  /**
   * Evaluates the second operand. Its series in other match groups may be missing or wrong.
   *
   * @param groups the matched labels of the first operand's series
   * @param mustBeUnique whether duplicates in any match group are an error
   */
  void evaluateMatching(
      Expr operand, Collection<Labels> groups, boolean mustBeUnique, SeriesSink sink) {
    Optional<Side> filtered =
        groups.size() > GROUPS_MAX
            ? Optional.empty()
            : side(operand).filter(side -> side.series > groups.size());
    filtered.ifPresent(one ->
        keys(one, groups, mustBeUnique)
            .ifPresent(keys -> context.restrict(one.operand.selector(), keys)));
    evaluator.vector(operand, steps, sink);
    filtered.ifPresent(one -> context.unrestrict(one.operand.selector()));
  }

  private Optional<JoinKeys> keys(Side side, Collection<Labels> groups, boolean mustBeUnique) {
    JoinOperand operand = side.operand;
    Set<String> names = new HashSet<>();
    if (matching.isOn()) {
      names.addAll(matching.labels());
    } else {
      groups.forEach(group -> group.forEach((name, _) -> names.add(name)));
    }
    names.removeIf(name -> !isMatched(name) || !operand.groupsBy(name));
    if (names.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new JoinKeys(
            List.copyOf(names),
            groups.stream().map(group -> group.only(names)).collect(Collectors.toSet()),
            mustBeUnique && !operand.isUnique(this::isMatched),
            side.series));
  }

  /** Excludes the labels that functions remove. */
  private boolean isMatched(String label) {
    return matching.labels().contains(label) == matching.isOn()
        && !SeriesValues.METRIC_LABELS.contains(label);
  }

  /** Empty if the operand has to be read in full. */
  private Optional<Side> side(Expr operand) {
    boolean isFilled = matching.fillLeft().isPresent() || matching.fillRight().isPresent();
    return isFilled
        ? Optional.empty()
        : sides.computeIfAbsent(
            operand, _ -> JoinOperand.of(operand, evaluator::isRepeated).flatMap(this::counted));
  }

  private Optional<Side> counted(JoinOperand operand) {
    ReferenceTime reference = context.reference(operand.selector().shift());
    long range =
        operand
            .matrix()
            .map(matrix -> context.millis(matrix.range()))
            .orElse(context.query().settings().lookbackMillis());
    return context
        .query()
        .source()
        .estimateSeries(
            operand.selector().matchers(),
            reference.of(steps.start()) - range + 1,
            reference.of(steps.end()))
        .stream()
        .mapToObj(series -> new Side(operand, series))
        .findFirst();
  }
}
