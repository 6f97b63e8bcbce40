package io.heliograph.traceql.evaluation;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.condition.ConditionCompiler;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.Query;
import io.heliograph.traceql.syntax.SpansetExpr;
import io.heliograph.traceql.table.Operand;
import io.heliograph.traceql.table.Sources;
import io.heliograph.traceql.table.SpanTable;
import io.heliograph.traceql.table.TableView;
import java.util.List;

/** A query for spans, made ready to be evaluated on tables. Immutable. */
public final class SpansetQuery {

  private final SpansetExpr expression;
  private final Sources sources;
  private final Stage stage;
  private final List<FieldExpr> fields;
  private final List<Operand> operands;

  private SpansetQuery(SpansetExpr expression, ConditionCompiler conditions) {
    this.expression = expression;
    this.stage = new SpansetCompiler(conditions).stage(expression);
    this.fields = ShownFields.of(expression);
    this.operands = fields.stream().map(conditions::operand).toList();
    this.sources = conditions.sources();
  }

  /** Prepares a query. */
  public static SpansetQuery compile(Query.Spans query) {
    return new SpansetQuery(query.expression(), new ConditionCompiler(new Sources()));
  }

  /** A filter that holds for some span of each trace in which spans are found. */
  public Filter candidates() {
    return SpansetCandidates.ofTrace(expression);
  }

  /**
   * Whether tables must have whole traces. Else what is found in parts of a trace is found in the
   * whole, and nothing more.
   */
  public boolean needsWholeTraces() {
    return TraceNeeds.needs(expression) || TraceNeeds.need(fields);
  }

  /**
   * The fields that an answer shows of each span: the ones that conditions name, and selected ones.
   */
  public List<FieldExpr> fields() {
    return fields;
  }

  /**
   * Finds spans.
   *
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the time is used up
   */
  public SpansetMatches evaluate(SpanTable spans, SearchBudget budget) {
    TableView table = new TableView(spans, sources, budget);
    Spansets found = stage.choose(Spansets.ofTraces(spans.visible()), table);
    return new SpansetMatches(table, found, operands);
  }
}
