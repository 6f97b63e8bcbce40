package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.ColumnResolver;
import io.heliograph.storage.filter.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A query's view of a table, which resolves or computes each field once. Confined to the evaluating
 * thread.
 */
public final class TableView implements ColumnResolver {

  private final SpanColumnTable spans;
  private final Sources sources;
  private final SearchBudget budget;
  private final Map<Field, List<Values>> resolved = new HashMap<>();
  private @Nullable Structure structure;
  private Structure.@Nullable NestedSets nestedSets;
  private int @Nullable [] traces;
  private int @Nullable [] roots;

  public TableView(SpanColumnTable spans, Sources sources, SearchBudget budget) {
    this.spans = spans;
    this.sources = sources;
    this.budget = budget;
  }

  public SpanColumnTable spans() {
    return spans;
  }

  public SearchBudget budget() {
    return budget;
  }

  @Override
  public int rowCount() {
    return spans.rowCount();
  }

  /** The values of a field of {@link Sources}. */
  @Override
  public List<Values> resolve(Field field) {
    List<Values> values = resolved.get(field);
    if (values == null) {
      budget.checkTime();
      values = sources.get(field).in(this);
      resolved.put(field, values);
    }
    return values;
  }

  public Structure structure() {
    if (structure == null) {
      structure = new Structure(spans);
    }
    return structure;
  }

  Structure.NestedSets nestedSets() {
    if (nestedSets == null) {
      nestedSets = structure().nestedSets();
    }
    return nestedSets;
  }

  /** See {@link TraceIntrinsics#roots}. */
  int[] roots() {
    if (roots == null) {
      roots = new TraceIntrinsics(spans).roots();
    }
    return roots;
  }

  /** The number of each row's trace. */
  public int[] traces() {
    if (traces == null) {
      traces = new TraceIntrinsics(spans).traces();
    }
    return traces;
  }
}
