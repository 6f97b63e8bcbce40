package io.heliograph.traceql.condition;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.RowSet;
import java.util.List;
import java.util.function.IntPredicate;

/** The rows that meet a predicate. The predicate is evaluated only for the requested rows. */
record PredicateRows(IntPredicate test) implements ValueRows {

  /** A field that exists where the test holds. */
  static List<Values> field(int rowCount, IntPredicate test) {
    return List.of(new Values.Empty(rowCount, new PredicateRows(test)));
  }

  @Override
  public RowSet of(RowSet values) {
    return values.where(test);
  }

  @Override
  public RowSet of(RowSet values, RowSet among) {
    RowSet candidates = RowSet.none(among.size());
    candidates.or(among);
    candidates.and(values);
    return candidates.where(test);
  }

  @Override
  public int[] carry(int[] carried) {
    return ValueRows.identity(test).carry(carried);
  }
}
