package io.heliograph.storage.filter;

import io.heliograph.regex.ByteSearch;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.List;

/** A condition on one value, whatever its type. Confined to one thread, because of buffers. */
public interface ValuePredicate {

  /** A page is about to be tested; a test that may take long asks {@code budget} for the time. */
  default void begin(SearchBudget budget) {}

  default boolean text(byte[] data, int offset, int length) {
    return false;
  }

  /** The entries of a column of texts that match. */
  default RowSet texts(BytesColumn column, SearchBudget budget) {
    return TextScan.entries(column, this::text, budget);
  }

  default boolean binary(byte[] data, int offset, int length) {
    return false;
  }

  default boolean integer(long value) {
    return false;
  }

  /** The values of a column of integers that match. */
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
   * Whether it looks into texts: then also into those inside a map. Comparisons are about whole
   * values.
   */
  default boolean looksIntoTexts() {
    return false;
  }

  /** Byte strings of which every matching value contains at least one; empty if none are known. */
  default List<ByteSearch> required() {
    return List.of();
  }

  /** Whether a value that can't be compared matches: one that holds nothing, a map. */
  default boolean other() {
    return false;
  }
}
