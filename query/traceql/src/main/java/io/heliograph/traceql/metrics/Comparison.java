package io.heliograph.traceql.metrics;

import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.traceql.condition.ConditionCompiler;
import io.heliograph.traceql.evaluation.SpanSelection;
import io.heliograph.traceql.syntax.MetricExpr;

/**
 * A compiled compare function, which compares selected spans with the rest. Immutable.
 *
 * @param spans selects all spans to consider
 * @param selection selects the spans to compare with the rest
 */
record Comparison(
    MetricExpr.Comparison expression,
    SpanSelection spans,
    SharedPageFilter selection,
    MetricSteps steps,
    Counting counting)
    implements SpanFunction {

  static Comparison of(
      MetricExpr.Comparison expression,
      ConditionCompiler conditions,
      MetricSteps steps,
      Counting counting) {
    return new Comparison(
        expression,
        new SpanSelection(expression.spans(), conditions),
        SharedPageFilter.compile(conditions.condition(expression.selection().condition())),
        steps,
        counting);
  }

  @Override
  public Collector make(MemoryTracker memory) {
    return new ComparisonCollector(this, memory, null);
  }

  @Override
  public Collector make(MemoryTracker memory, SampledRows sample) {
    return new ComparisonCollector(this, memory, sample);
  }
}
