package io.heliograph.traceql.reference;

import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.FieldType;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Relation;
import io.heliograph.traceql.syntax.ScalarExpr;
import io.heliograph.traceql.syntax.SpansetExpr;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Finds sets of spans in a trace. */
public final class ReferenceSpansets {

  private final ReferenceTrace trace;
  private final ReferenceConditions conditions;

  /** The intervals that later stages see, by their second spans. */
  private final Map<ReferenceSpan, ReferenceIntervals.Interval> intervals = new HashMap<>();

  public ReferenceSpansets(ReferenceTrace trace) {
    this.trace = trace;
    this.conditions = new ReferenceConditions(trace, intervals);
  }

  /** The sets that an expression finds; none of them is empty. */
  public List<ReferenceSet> find(SpansetExpr expression) {
    return find(expression, List.of(new ReferenceSet(trace.spans(), Map.of())));
  }

  private List<ReferenceSet> find(SpansetExpr expression, List<ReferenceSet> sets) {
    Stream<ReferenceSet> found =
        switch (expression) {
          case SpansetExpr.Filter filter ->
              sets.stream()
                  .map(set ->
                      set.with(
                          set.spans().stream()
                              .filter(span -> conditions.holds(filter.condition(), span))
                              .toList()));
          case SpansetExpr.Logical logical -> sets.stream().map(set -> logical(logical, set));
          case SpansetExpr.Structural structural ->
              sets.stream().map(set -> set.with(structural(structural, set)));
          case SpansetExpr.ScalarFilter filter ->
              sets.stream().flatMap(set -> scalarFilter(filter, set));
          case SpansetExpr.GroupBy group ->
              sets.stream().flatMap(set -> divided(group.fields(), set).stream());
          case SpansetExpr.Coalesce coalesce ->
              Stream.of(
                  new ReferenceSet(new ReferenceSet(trace.spans(), Map.of()).in(sets), Map.of()));
          case SpansetExpr.Select select -> sets.stream();
          case SpansetExpr.Interval interval -> intervals(interval, sets).stream();
          case SpansetExpr.Pipeline pipeline -> {
            List<ReferenceSet> chosen = sets;
            for (SpansetExpr stage : pipeline.stages()) {
              chosen = find(stage, chosen);
            }
            yield chosen.stream();
          }
        };
    return found.filter(set -> !set.spans().isEmpty()).toList();
  }

  private List<ReferenceSet> intervals(SpansetExpr.Interval stage, List<ReferenceSet> sets) {
    List<ReferenceIntervals> paired =
        sets.stream().map(set -> new ReferenceIntervals(stage, set, trace, conditions)).toList();
    if (!stage.isComplete()) {
      return paired.stream().map(ReferenceIntervals::missingTo).toList();
    }
    paired.forEach(set -> intervals.putAll(set.bySecondSpan()));
    return paired.stream().map(ReferenceIntervals::secondSpans).toList();
  }

  /** Evaluates a nested expression, whose intervals do not outlive it. */
  private <T> T nested(Supplier<T> evaluation) {
    var outer = Map.copyOf(intervals);
    T result = evaluation.get();
    intervals.clear();
    intervals.putAll(outer);
    return result;
  }

  private ReferenceSet logical(SpansetExpr.Logical logical, ReferenceSet set) {
    List<ReferenceSet> left = nested(() -> find(logical.left(), List.of(set)));
    List<ReferenceSet> right = nested(() -> find(logical.right(), List.of(set)));
    boolean isFound =
        logical.isAnd() ? !left.isEmpty() && !right.isEmpty() : !left.isEmpty() || !right.isEmpty();
    return set.with(
        isFound ? set.in(Stream.concat(left.stream(), right.stream()).toList()) : List.of());
  }

  private List<ReferenceSpan> structural(SpansetExpr.Structural structural, ReferenceSet set) {
    List<ReferenceSpan> left = set.in(nested(() -> find(structural.left(), List.of(set))));
    List<ReferenceSpan> right = set.in(nested(() -> find(structural.right(), List.of(set))));
    BiPredicate<ReferenceSpan, ReferenceSpan> stands =
        (one, other) -> stands(structural.relation(), one, other);
    return set.spans().stream()
        .filter(span -> {
          boolean isLeft = left.contains(span);
          boolean isRight = right.contains(span);
          boolean standsToLeft = left.stream().anyMatch(other -> stands.test(span, other));
          boolean isStoodTo = right.stream().anyMatch(other -> stands.test(other, span));
          return switch (structural.form()) {
            case RIGHT -> isRight && standsToLeft;
            case NEGATED -> isRight && !standsToLeft;
            case UNION -> (isRight && standsToLeft) || (isLeft && isStoodTo);
          };
        })
        .toList();
  }

  /** Whether {@code span} is the child of {@code other}, or its parent, and so on. */
  private boolean stands(Relation relation, ReferenceSpan span, ReferenceSpan other) {
    return switch (relation) {
      case CHILD -> !span.equals(other) && trace.named(span).equals(Optional.of(other));
      case PARENT -> !span.equals(other) && trace.named(other).equals(Optional.of(span));
      case DESCENDANT -> trace.isDescendant(span, other);
      case ANCESTOR -> trace.isDescendant(other, span);
      case SIBLING ->
          !span.equals(other)
              && trace.parent(span).isPresent()
              && trace.parent(span).equals(trace.parent(other));
    };
  }

  private List<ReferenceSet> divided(List<FieldExpr> fields, ReferenceSet set) {
    Map<List<FieldValue>, List<ReferenceSpan>> groups = new LinkedHashMap<>();
    for (ReferenceSpan span : set.spans()) {
      List<FieldValue> key = fields.stream().map(field -> conditions.value(field, span)).toList();
      groups.computeIfAbsent(key, ignored -> new ArrayList<>()).add(span);
    }
    List<ReferenceSet> sets = new ArrayList<>();
    groups.forEach((key, spans) -> {
      ReferenceSet group = set.with(spans);
      for (int place = 0; place < key.size(); place++) {
        group = group.with("by(" + Printer.print(fields.get(place)) + ")", key.get(place));
      }
      sets.add(group);
    });
    return sets;
  }

  private Stream<ReferenceSet> scalarFilter(SpansetExpr.ScalarFilter filter, ReferenceSet set) {
    double left = number(filter.left(), set);
    double right = number(filter.right(), set);
    return compare(filter.comparison(), left, right)
        ? Stream.of(labelled(labelled(set, filter.left(), left), filter.right(), right))
        : Stream.empty();
  }

  static boolean compare(FieldOperator comparison, double left, double right) {
    return !Double.isNaN(left)
        && !Double.isNaN(right)
        && switch (comparison) {
          case EQUAL -> left == right;
          case NOT_EQUAL -> left != right;
          case LESS -> left < right;
          case LESS_OR_EQUAL -> left <= right;
          case GREATER -> left > right;
          case GREATER_OR_EQUAL -> left >= right;
          default -> throw new IllegalArgumentException("comparison: " + comparison);
        };
  }

  private static ReferenceSet labelled(ReferenceSet set, ScalarExpr expression, double number) {
    if (!(expression instanceof ScalarExpr.Aggregate aggregate)) {
      return set;
    }
    String name = Printer.print(aggregate);
    if (aggregate.field().isEmpty()) {
      return set.with(name, new FieldValue.Int((long) number));
    }
    return aggregate.field().get().type() == FieldType.DURATION
        ? set.with(name, new FieldValue.Duration(Math.round(number)))
        : set.with(name, new FieldValue.Real(number));
  }

  private double number(ScalarExpr expression, ReferenceSet set) {
    return switch (expression) {
      case ScalarExpr.Constant number -> number.value().toDouble();
      case ScalarExpr.Aggregate aggregate ->
          aggregate.field().isEmpty()
              ? set.spans().size()
              : aggregate(aggregate.function(), values(aggregate.field().get(), set.spans()));
      case ScalarExpr.Calculation calculation ->
          ReferenceArithmetic.real(
              calculation.operator(),
              number(calculation.left(), set),
              number(calculation.right(), set));
      case ScalarExpr.OfSpans ofSpans ->
          nested(
              () -> number(ofSpans.value(), set.with(set.in(find(ofSpans.spans(), List.of(set))))));
    };
  }

  /** The numbers that spans have for a field. */
  List<Double> values(FieldExpr field, List<ReferenceSpan> spans) {
    return spans.stream()
        .map(span -> conditions.value(field, span))
        .filter(FieldValue::isNumber)
        .map(FieldValue::toDouble)
        .toList();
  }

  static double aggregate(ScalarExpr.Function function, List<Double> values) {
    if (values.isEmpty()) {
      return Double.NaN;
    }
    double sum =
        values.stream().map(BigDecimal::new).reduce(BigDecimal.ZERO, BigDecimal::add).doubleValue();
    return switch (function) {
      case COUNT -> values.size();
      case MIN -> values.stream().mapToDouble(value -> value).min().orElseThrow();
      case MAX -> values.stream().mapToDouble(value -> value).max().orElseThrow();
      case SUM -> sum;
      case AVERAGE -> sum / values.size();
    };
  }

  FieldValue value(FieldExpr field, ReferenceSpan span) {
    return conditions.value(field, span);
  }

  boolean holds(FieldExpr condition, ReferenceSpan span) {
    return conditions.holds(condition, span);
  }
}
