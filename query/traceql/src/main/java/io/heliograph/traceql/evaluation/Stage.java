package io.heliograph.traceql.evaluation;

import io.heliograph.traceql.table.TableView;

/** A step of a query, made ready for all tables. Immutable. */
public interface Stage {

  /** Chooses among the spans that the step before has chosen. */
  Spansets choose(Spansets from, TableView table);
}
