package io.heliograph.traceql.evaluation;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.table.TableView;
import java.util.Optional;

/**
 * Spans of a table, grouped into sets.
 *
 * @param rows the spans; never modified
 * @param grouping the sets; empty means one per trace, which is computed only on demand
 * @param outer the enclosing expression's sets, in the same representation
 */
public record Spansets(RowSet rows, Optional<Sets> grouping, Optional<Sets> outer) {

  public static Spansets ofTraces(RowSet rows) {
    return new Spansets(rows, Optional.empty(), Optional.empty());
  }

  Sets sets(TableView table) {
    return grouping.orElseGet(() -> Sets.ofTraces(table));
  }

  /** Returns the same sets with other member spans. */
  Spansets with(RowSet chosen) {
    return new Spansets(chosen, grouping, outer);
  }

  /** Returns the same spans with another grouping. */
  Spansets in(Sets sets) {
    return new Spansets(rows, Optional.of(sets), outer);
  }

  /** Returns the input for a nested expression, which may split the sets further. */
  Spansets nested() {
    return new Spansets(rows, grouping, grouping);
  }

  /** Returns the same spans in the enclosing expression's sets, undoing later grouping. */
  Spansets joined() {
    return new Spansets(rows, outer, outer);
  }
}
