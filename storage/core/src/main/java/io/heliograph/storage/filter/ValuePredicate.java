package io.heliograph.storage.filter;

import io.heliograph.regex.ByteSearch;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.List;

/** A predicate on one value of any type. Confined to one thread, because it may have buffers. */
public interface ValuePredicate {

  /** Called before testing a page. A slow predicate uses {@code budget} to check for timeouts. */
  default void begin(SearchBudget budget) {}

  default boolean text(byte[] data, int offset, int length) {
    return false;
  }

  /** The matching entries of a string column. */
  default RowSet texts(BytesColumn column, SearchBudget budget) {
    return TextScan.entries(column, this::text, budget);
  }

  /** About how many entries {@link #texts} reads: fewer than all if templates decide. */
  default int entriesRead(BytesColumn column) {
    return column.entryCount();
  }

  default boolean binary(byte[] data, int offset, int length) {
    return false;
  }

  default boolean integer(long value) {
    return false;
  }

  /** The matching values of an integer column. */
  default RowSet integers(LongColumn column) {
    long[] values = column.toArray();
    return RowSet.all(values.length).where(i -> integer(values[i]));
  }

  default boolean real(double value) {
    return false;
  }

  default boolean bool(boolean value) {
    return false;
  }

  /**
   * Whether this is a text search, which also applies to the strings inside a map. Comparisons
   * apply only to whole values.
   */
  default boolean searchesNestedStrings() {
    return false;
  }

  /** Byte strings of which every matching value contains at least one; empty if none are known. */
  default List<ByteSearch> required() {
    return List.of();
  }

  /** Whether a value that cannot be compared matches, such as an empty value or a map. */
  default boolean other() {
    return false;
  }
}
