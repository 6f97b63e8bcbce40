package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.ScalarExpr;
import io.heliograph.traceql.syntax.SpansetExpr;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the span fields to include in the result: those that the query reads or selects. */
final class ResultFields {

  private final Set<FieldExpr> fields = new LinkedHashSet<>();

  private ResultFields() {}

  /** The fields in the order in which the query names them. */
  static List<FieldExpr> of(SpansetExpr expression) {
    ResultFields shown = new ResultFields();
    shown.add(expression);
    return List.copyOf(shown.fields);
  }

  private void add(SpansetExpr expression) {
    switch (expression) {
      case SpansetExpr.Filter filter -> addNamed(filter.condition());
      case SpansetExpr.Logical logical -> {
        add(logical.left());
        add(logical.right());
      }
      case SpansetExpr.Structural structural -> {
        add(structural.left());
        add(structural.right());
      }
      case SpansetExpr.ScalarFilter filter -> {
        add(filter.left());
        add(filter.right());
      }
      case SpansetExpr.GroupBy group -> group.fields().forEach(this::addNamed);
      case SpansetExpr.Coalesce coalesce -> {}
      case SpansetExpr.Select select -> fields.addAll(select.fields());
      case SpansetExpr.Interval interval -> {
        if (interval.isComplete()) {
          fields.add(new FieldExpr.Intrinsic(IntrinsicField.INTERVAL, false, interval.location()));
        }
      }
      case SpansetExpr.Pipeline pipeline -> pipeline.stages().forEach(this::add);
    }
  }

  private void add(ScalarExpr expression) {
    switch (expression) {
      case ScalarExpr.Constant number -> {}
      case ScalarExpr.Aggregate aggregate -> aggregate.field().ifPresent(this::addNamed);
      case ScalarExpr.Calculation calculation -> {
        add(calculation.left());
        add(calculation.right());
      }
      case ScalarExpr.OfSpans spans -> {
        add(spans.spans());
        add(spans.value());
      }
    }
  }

  /** Adds the fields that occur in an expression. */
  private void addNamed(FieldExpr expression) {
    switch (expression) {
      case FieldExpr.Literal literal -> {}
      case FieldExpr.Field field -> fields.add(field);
      case FieldExpr.Not not -> addNamed(not.condition());
      case FieldExpr.Bucket bucket -> addNamed(bucket.number());
      case FieldExpr.Negative negative -> addNamed(negative.number());
      case FieldExpr.Binary binary -> {
        addNamed(binary.left());
        addNamed(binary.right());
      }
    }
  }
}
