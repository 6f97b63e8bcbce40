package io.heliograph.traceql.table;

/** A compiled value expression, which can be evaluated on any table. Immutable. */
public interface Operand {
  Column in(TableView table);
}
