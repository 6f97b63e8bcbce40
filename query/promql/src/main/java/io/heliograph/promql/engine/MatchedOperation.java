package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.SeriesSink;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.BinaryOperator.Kind;
import io.heliograph.promql.syntax.Expr;
import io.heliograph.promql.syntax.Expr.Binary;
import io.heliograph.promql.syntax.VectorMatching;
import io.heliograph.promql.syntax.VectorMatching.Cardinality;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A binary operator between two vectors, with vector matching. The engine evaluates series by
 * series, so labels are matched once for all steps. As in Prometheus, duplicates are an error only
 * if they have values at the same step. Confined to one thread.
 */
final class MatchedOperation {

  private final Evaluator evaluator;
  private final QueryContext context;
  private final Binary binary;
  private final ElementOperation operation;
  private final EvaluationSteps steps;
  private final VectorMatching matching;

  /** Whether one series on the left can match many on the right. */
  private final boolean isManyRight;

  MatchedOperation(
      Evaluator evaluator, Binary binary, ElementOperation operation, EvaluationSteps steps) {
    this.evaluator = evaluator;
    this.context = evaluator.context();
    this.binary = binary;
    this.operation = operation;
    this.steps = steps;
    this.matching = binary.matching().orElseThrow();
    this.isManyRight = matching.cardinality() == Cardinality.ONE_TO_MANY;
  }

  /**
   * A match group.
   *
   * @param shared the matching labels
   * @param many series on the "many" side
   * @param one series on the "one" side, of which at most one may have a value at each step
   */
  private record Match(Labels shared, List<SeriesValues> many, List<SeriesValues> one) {
    Match(Labels shared) {
      this(shared, new ArrayList<>(), new ArrayList<>());
    }
  }

  void evaluate(Consumer<SeriesValues> sink) {
    Expr many = isManyRight ? binary.right() : binary.left();
    Expr one = isManyRight ? binary.left() : binary.right();
    JoinPlan plan = new JoinPlan(evaluator, matching, steps);
    Map<Labels, Match> matches =
        plan.isSmaller(one, many, Integer.MAX_VALUE)
            ? matchOneFirst(plan, many, one)
            : matchManyFirst(plan, many, one);
    SeriesMerger results = new SeriesMerger(context);
    matches.values().forEach(each -> combine(each, results));
    results.give(sink);
  }

  private Map<Labels, Match> matchManyFirst(JoinPlan plan, Expr many, Expr one) {
    Map<Labels, Match> matches = new LinkedHashMap<>();
    evaluator.vector(many, steps, addingTo(matches, Match::many));
    if (!matches.isEmpty() || matching.fillLeft().isPresent()) {
      plan.evaluateMatching(one, matches.keySet(), true, addingTo(matches, Match::one));
    }
    return matches;
  }

  /** Returns the groups in the same order as {@link #matchManyFirst}. */
  private Map<Labels, Match> matchOneFirst(JoinPlan plan, Expr many, Expr one) {
    Map<Labels, Match> ofOne = new LinkedHashMap<>();
    evaluator.vector(one, steps, addingTo(ofOne, Match::one));
    Map<Labels, Match> matches = new LinkedHashMap<>();
    if (ofOne.values().stream().allMatch(match -> findDuplicate(match).isEmpty())) {
      plan.evaluateMatching(many, ofOne.keySet(), false, addingTo(matches, Match::many));
    } else {
      // A duplicate is an error if the other side has any series, even one that does not match.
      evaluator.vector(many, steps, addingTo(matches, Match::many));
    }
    if (!matches.isEmpty()) {
      ofOne.forEach(
          (shared, match) -> matches.computeIfAbsent(shared, Match::new).one.addAll(match.one));
    }
    return matches;
  }

  private SeriesSink addingTo(
      Map<Labels, Match> matches, Function<Match, List<SeriesValues>> side) {
    UnaryOperator<Labels> signature = Labels.projection(!matching.isOn(), matching.labels());
    return series ->
        side.apply(matches.computeIfAbsent(signature.apply(series.labels()), Match::new))
            .add(context.kept(series));
  }

  private void combine(Match match, SeriesMerger results) {
    Optional<EvaluationException> duplicate = findDuplicate(match);
    if (duplicate.isPresent()) {
      throw duplicate.get();
    }
    // As in Prometheus, fill_left is for the side with many series even if that is the right-hand
    // side.
    List<SeriesValues> many = filled(match.many, match.one, match.shared, matching.fillLeft());
    List<SeriesValues> one = filled(match.one, match.many, match.shared, matching.fillRight());
    SeriesMerger merger =
        new SeriesMerger(
            context, "multiple matches for labels: grouping labels must ensure unique matches");
    if (many.size() > 1 && matching.cardinality() == Cardinality.ONE_TO_ONE) {
      requireOneToOne(many, one);
    }
    for (SeriesValues ofMany : many) {
      for (SeriesValues ofOne : one) {
        context.budget().checkTime();
        StepValues values = apply(ofMany.values(), ofOne.values());
        if (values.hasAny()) {
          boolean losesName = ofMany.losesName() || operation.changesValues();
          Labels labels = labels(ofMany.labels(), ofOne.labels());
          merger.add(new SeriesValues(labels, losesName, values));
        }
      }
    }
    merger.give(results::add);
  }

  private Optional<EvaluationException> findDuplicate(Match match) {
    for (int step = 0; match.one.size() > 1 && step < steps.count(); step++) {
      Optional<SeriesValues> first = Optional.empty();
      for (SeriesValues series : match.one) {
        if (series.values().isPresent(step)) {
          if (first.isPresent()) {
            return Optional.of(duplicate(match.shared, first.get().labels(), series.labels()));
          }
          first = Optional.of(series);
        }
      }
    }
    return Optional.empty();
  }

  private EvaluationException duplicate(Labels shared, Labels first, Labels second) {
    boolean isInOrder = first.toString().compareTo(second.toString()) <= 0;
    return new EvaluationException(
        "found duplicate series for the match group %s on the %s hand-side of the operation:"
                .formatted(shared, isManyRight ? "left" : "right")
            + " [%s, %s];many-to-many matching not allowed: matching labels must be unique on one"
                .formatted(isInOrder ? first : second, isInOrder ? second : first)
            + " side");
  }

  /** The series of one side, plus one with the fill value where only the other side has values. */
  private List<SeriesValues> filled(
      List<SeriesValues> side, List<SeriesValues> others, Labels shared, Optional<Double> fill) {
    if (fill.isEmpty()) {
      return side;
    }
    StepValues values = new StepValues(steps.count());
    for (int step = 0; step < steps.count(); step++) {
      if (!isAnyPresent(side, step) && isAnyPresent(others, step)) {
        values.set(step, fill.get());
      }
    }
    List<SeriesValues> filled = new ArrayList<>(side);
    filled.add(new SeriesValues(shared, false, values));
    return filled;
  }

  private static boolean isAnyPresent(List<SeriesValues> side, int step) {
    return side.stream().anyMatch(series -> series.values().isPresent(step));
  }

  private static void requireOneToOne(List<SeriesValues> many, List<SeriesValues> one) {
    BitSet ofOne = new BitSet();
    one.forEach(series -> series.values().addPresent(ofOne));
    BitSet matched = new BitSet();
    for (SeriesValues series : many) {
      BitSet present = new BitSet();
      series.values().addPresent(present);
      present.and(ofOne);
      if (matched.intersects(present)) {
        throw new EvaluationException(
            "multiple matches for labels: many-to-one matching must be explicit"
                + " (group_left/group_right)");
      }
      matched.or(present);
    }
  }

  private StepValues apply(StepValues many, StepValues one) {
    StepValues left = isManyRight ? one : many;
    return operation.apply(left, isManyRight ? many : one, left);
  }

  private Labels labels(Labels many, Labels one) {
    Labels labels =
        operation.operator().kind() == Kind.ARITHMETIC
            ? many.without(SeriesValues.METRIC_LABELS)
            : many;
    if (matching.cardinality() == Cardinality.ONE_TO_ONE) {
      labels = matching.isOn() ? labels.only(matching.labels()) : labels.without(matching.labels());
    }
    for (String name : matching.include()) {
      labels = labels.with(name, one.get(name));
    }
    return labels;
  }
}
