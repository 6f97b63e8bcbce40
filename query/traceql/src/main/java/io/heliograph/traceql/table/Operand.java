package io.heliograph.traceql.table;

/** A value of spans, made ready for all tables. Immutable. */
public interface Operand {
  Column in(TableView table);
}
