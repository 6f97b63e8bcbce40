package io.heliograph.analysis.errors.scan;

import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import org.jspecify.annotations.Nullable;

/** The string values of one attribute in a page, by row. Confined to the thread of the page. */
final class TextAttribute {

  private final @Nullable BytesColumn column;
  private final int[] valueOfRow;

  TextAttribute(AttributeColumns attributes, String key) {
    Values.Text texts =
        attributes.values(Bytes.utf8(key)).stream()
            .filter(Values.Text.class::isInstance)
            .map(Values.Text.class::cast)
            .findFirst()
            .orElse(null);
    column = texts == null ? null : texts.column();
    valueOfRow = texts == null ? new int[0] : texts.rows().firstValues(texts.count());
  }

  boolean isAbsent() {
    return column == null;
  }

  /** The row's entry in the column's dictionary; negative if it has no value or an empty one. */
  int entry(int row) {
    if (column == null || valueOfRow[row] == ValueRows.NOTHING || column.isEmpty(valueOfRow[row])) {
      return ValueRows.NOTHING;
    }
    return column.entryOf(valueOfRow[row]);
  }

  /** Empty if the row has no value. */
  Bytes at(int row) {
    int entry = entry(row);
    return column == null || entry < 0 ? Bytes.EMPTY : column.entry(entry);
  }
}
