package io.heliograph.traceql.evaluation;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.table.TableView;
import java.util.Optional;

/**
 * Spans of a table, in sets.
 *
 * @param rows the spans; never changed
 * @param grouping the sets; empty if there is one for each trace, which many queries never ask for
 * @param outer the sets that these are parts of, in the same way
 */
public record Spansets(RowSet rows, Optional<Sets> grouping, Optional<Sets> outer) {

  public static Spansets ofTraces(RowSet rows) {
    return new Spansets(rows, Optional.empty(), Optional.empty());
  }

  Sets sets(TableView table) {
    return grouping.orElseGet(() -> Sets.ofTraces(table));
  }

  /** The same sets with some of their spans. */
  Spansets with(RowSet chosen) {
    return new Spansets(chosen, grouping, outer);
  }

  /** The same spans in other sets. */
  Spansets in(Sets sets) {
    return new Spansets(rows, Optional.of(sets), outer);
  }

  /** The same spans for an expression within another one, which may divide the sets further. */
  Spansets nested() {
    return new Spansets(rows, grouping, grouping);
  }

  /** The same spans in the sets that there were before any was divided. */
  Spansets joined() {
    return new Spansets(rows, outer, outer);
  }
}
