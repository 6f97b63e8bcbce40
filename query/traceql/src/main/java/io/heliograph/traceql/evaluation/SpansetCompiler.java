package io.heliograph.traceql.evaluation;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.condition.Comparisons;
import io.heliograph.traceql.condition.ConditionCompiler;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.IntervalPoint;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Relation;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.traceql.table.Groups;
import io.heliograph.traceql.table.Intervals;
import io.heliograph.traceql.table.Operand;
import io.heliograph.traceql.table.Pairs;
import java.util.ArrayList;
import java.util.List;

/** Compiles spanset expressions to stages. */
public final class SpansetCompiler {

  private final ConditionCompiler conditions;
  private final ScalarCompiler scalars;

  public SpansetCompiler(ConditionCompiler conditions) {
    this.conditions = conditions;
    this.scalars = new ScalarCompiler(conditions, this);
  }

  public SpansetStage stage(SpansetExpr expression) {
    return switch (expression) {
      case SpansetExpr.Filter filter -> filter(conditions.condition(filter.condition()));
      case SpansetExpr.Logical logical ->
          logical(logical.isAnd(), stage(logical.left()), stage(logical.right()));
      case SpansetExpr.Structural structural ->
          structural(structural, stage(structural.left()), stage(structural.right()));
      case SpansetExpr.ScalarFilter filter -> scalarFilter(filter);
      case SpansetExpr.GroupBy group -> groupBy(group.fields());
      case SpansetExpr.Coalesce coalesce -> (from, table) -> from.joined();
      case SpansetExpr.Select select -> (from, table) -> from;
      case SpansetExpr.Interval interval -> interval(interval);
      case SpansetExpr.Pipeline pipeline -> pipeline(pipeline.stages());
    };
  }

  private static SpansetStage filter(Filter condition) {
    if (condition.equals(Filter.ALL)) {
      return (from, table) -> from;
    }
    SharedPageFilter filter = SharedPageFilter.compile(condition);
    return (from, table) -> {
      RowSet rows = filter.evaluate(table, from.rows(), table.budget());
      rows.and(from.rows());
      return from.with(rows);
    };
  }

  private SpansetStage pipeline(List<SpansetExpr> expressions) {
    List<SpansetStage> stages = expressions.stream().map(this::stage).toList();
    return (from, table) -> {
      Spansets chosen = from;
      for (SpansetStage stage : stages) {
        chosen = stage.choose(chosen, chosen.view(table));
      }
      return chosen;
    };
  }

  private SpansetStage interval(SpansetExpr.Interval interval) {
    PointFinder first = finder(interval.from());
    PointFinder second = finder(interval.to());
    return (from, table) -> {
      Intervals intervals =
          new IntervalPairing(table, from.sets(table))
              .pair(
                  first.find(from, table),
                  interval.from().choice(),
                  second.find(from, table),
                  interval.to().choice());
      return interval.isComplete()
          ? from.carrying(intervals, table)
          : from.with(intervals.missingTo());
    };
  }

  private PointFinder finder(IntervalPoint point) {
    switch (point.anchor()) {
      case START -> {}
      case END -> conditions.sources().require(IntrinsicField.DURATION);
      case EVENT -> conditions.sources().require(IntrinsicField.EVENT_TIME);
    }
    return new PointFinder(point, filter(conditions.condition(point.condition())));
  }

  private static RowSet union(RowSet left, RowSet right) {
    RowSet union = RowSet.none(left.size());
    union.or(left);
    union.or(right);
    return union;
  }

  private static SpansetStage logical(boolean isAnd, SpansetStage left, SpansetStage right) {
    return (from, table) -> {
      RowSet first = left.choose(from.nested(), table).rows();
      RowSet second = right.choose(from.nested(), table).rows();
      RowSet both = union(first, second);
      if (!isAnd) {
        return from.with(both);
      }
      Sets sets = from.sets(table);
      RowSet inFirst = setsOf(first, sets);
      RowSet inSecond = setsOf(second, sets);
      inFirst.and(inSecond);
      return from.with(both.where(row -> inFirst.contains(sets.byRow()[row])));
    };
  }

  /** Returns the numbers of the sets that contain any of the spans. */
  private static RowSet setsOf(RowSet rows, Sets sets) {
    RowSet found = RowSet.none(sets.count());
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      found.add(sets.byRow()[row]);
    }
    return found;
  }

  private static SpansetStage structural(
      SpansetExpr.Structural structural, SpansetStage left, SpansetStage right) {
    Relation relation = structural.relation();
    return (from, table) -> {
      RowSet first = left.choose(from.nested(), table).rows();
      RowSet second = right.choose(from.nested(), table).rows();
      StructuralOperators relatives = new StructuralOperators(table, relation, from.sets(table));
      RowSet found = relatives.find(relation, first, second);
      return from.with(
          switch (structural.form()) {
            case RIGHT -> found;
            case NEGATED -> second.where(row -> !found.contains(row));
            case UNION -> union(found, relatives.find(relation.inverse(), second, first));
          });
    };
  }

  private SpansetStage groupBy(List<FieldExpr> fields) {
    List<Operand> operands = fields.stream().map(conditions::operand).toList();
    List<String> names = fields.stream().map(field -> "by(" + Printer.print(field) + ")").toList();
    return (from, table) -> {
      Groups groups = Groups.of(operands, table).distinct();
      Sets sets = from.sets(table);
      Pairs pairs = Pairs.of(sets.byRow(), groups.byRow());
      Sets divided =
          new Sets(
              pairs.byRow(),
              pairs.count(),
              pair -> {
                List<Label> labels = new ArrayList<>(sets.labels().apply(pairs.first(pair)));
                for (int field = 0; field < names.size(); field++) {
                  var value = groups.values().apply(pairs.second(pair)).get(field);
                  labels.add(new Label(names.get(field), value));
                }
                return labels;
              });
      return from.in(divided);
    };
  }

  private SpansetStage scalarFilter(SpansetExpr.ScalarFilter filter) {
    FieldOperator comparison = filter.comparison();
    ScalarCompiler.SetNumber left = scalars.number(filter.left());
    ScalarCompiler.SetNumber right = scalars.number(filter.right());
    return (from, table) -> {
      Sets sets = from.sets(table);
      double[] first = left.of(from, table);
      double[] second = right.of(from, table);
      RowSet matchingSets =
          RowSet.all(sets.count())
              .where(set -> Comparisons.holds(comparison, first[set], second[set]));
      Sets described =
          new Sets(
              sets.byRow(),
              sets.count(),
              set -> {
                List<Label> labels = new ArrayList<>(sets.labels().apply(set));
                ScalarCompiler.label(filter.left(), first[set]).ifPresent(labels::add);
                ScalarCompiler.label(filter.right(), second[set]).ifPresent(labels::add);
                return labels;
              });
      RowSet rows = from.rows().where(row -> matchingSets.contains(sets.byRow()[row]));
      return from.with(rows).in(described);
    };
  }
}
