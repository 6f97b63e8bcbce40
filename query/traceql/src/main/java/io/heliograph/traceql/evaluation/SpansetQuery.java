package io.heliograph.traceql.evaluation;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.ConditionCompiler;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.traceql.table.Operand;
import io.heliograph.traceql.table.Sources;
import io.heliograph.traceql.table.SpanColumnTable;
import io.heliograph.traceql.table.TableView;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A compiled spanset query, which is evaluated on tables of spans. Immutable. */
public final class SpansetQuery {

  private final SpansetExpr expression;
  private final Sources sources;
  private final SpansetStage stage;
  private final List<FieldExpr> fields;
  private final List<Operand> operands;
  private final List<FieldExpr> subsets;
  private final List<SpansetStage> subsetStages;

  private SpansetQuery(SpansetExpr expression, List<SpansetExpr.Filter> subsets) {
    ConditionCompiler conditions = new ConditionCompiler(new Sources());
    this.expression = expression;
    this.stage = new SpansetCompiler(conditions).stage(expression);
    this.fields = ResultFields.of(expression);
    this.operands = fields.stream().map(conditions::operand).toList();
    this.subsets = subsets.stream().map(SpansetExpr.Filter::condition).toList();
    this.subsetStages = subsets.stream().map(new SpansetCompiler(conditions)::stage).toList();
    this.sources = conditions.sources();
  }

  public static SpansetQuery compile(Query.Spans query) {
    return compile(query, List.of());
  }

  /**
   * @param subsets further stages, each of which {@link #evaluateSubsets} applies to the result
   */
  public static SpansetQuery compile(Query.Spans query, List<SpansetExpr.Filter> subsets) {
    return new SpansetQuery(query.expression(), subsets);
  }

  /** The fields that the query reads from a table. */
  public Set<Field> storedFields() {
    return sources.storedFields();
  }

  /** The spans of a trace that decide the result. */
  public IntervalSpans intervalSpans() {
    return IntervalSpans.of(expression, Stream.concat(subsets.stream(), fields.stream()).toList());
  }

  /** Returns a filter that matches at least one span of every trace in the result. */
  public Filter candidates() {
    return SpansetCandidates.ofTrace(expression);
  }

  /**
   * Whether tables must contain whole traces. If not, evaluating a trace's fragments separately
   * gives the same matches.
   */
  public boolean needsWholeTraces() {
    return WholeTraceAnalysis.needs(expression) || WholeTraceAnalysis.need(fields);
  }

  /** Whether the query is <code>{ }</code>. */
  public boolean matchesEverySpan() {
    return expression instanceof SpansetExpr.Filter(FieldExpr.Literal literal, _)
        && literal.value().equals(new FieldValue.Bool(true));
  }

  /** The fields to return for each span: those used in conditions, and the selected ones. */
  public List<FieldExpr> fields() {
    return fields;
  }

  /**
   * Finds the matching spans of a table.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time limit is
   *     exceeded
   */
  public SpansetMatches evaluate(SpanColumnTable spans, SearchBudget budget) {
    TableView table = new TableView(spans, sources, budget);
    Spansets found = stage.choose(Spansets.ofTraces(spans.visible()), table);
    return new SpansetMatches(found.view(table), found, operands);
  }

  /** As {@link #evaluate}, for each subset. The stages before them are evaluated once. */
  public List<SpansetMatches> evaluateSubsets(SpanColumnTable spans, SearchBudget budget) {
    TableView table = new TableView(spans, sources, budget);
    Spansets found = stage.choose(Spansets.ofTraces(spans.visible()), table);
    TableView view = found.view(table);
    return subsetStages.stream()
        .map(subset -> new SpansetMatches(view, subset.choose(found, view), operands))
        .toList();
  }
}
