package io.heliograph.analysis.cause.sample;

import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Reads string attributes from the tables of a page. */
final class PageStrings {

  /** Limits the memory of a sample. Longer names are cut. */
  private static final int BYTES_MAX = 256;

  private PageStrings() {}

  /** The value of a key for each row of a table; empty where the row has no such string. */
  static String[] byRow(AttributeColumns table, String key) {
    String[] texts = new String[table.rowCount()];
    Arrays.fill(texts, "");
    table.forEach(
        Bytes.utf8(key)::equals,
        (_, type, rows, values) -> {
          if (type == ValueType.STRING) {
            BytesColumn column = ((Values.Text) values.get()).column();
            for (int i = rows.length - 1; i >= 0; i--) {
              texts[rows[i]] = of(column, column.entryOf(i));
            }
          }
        });
    return texts;
  }

  static String of(BytesColumn column, int entry) {
    int length = Math.min(column.length(entry), BYTES_MAX);
    return new String(column.dataOf(entry), column.start(entry), length, StandardCharsets.UTF_8);
  }
}
