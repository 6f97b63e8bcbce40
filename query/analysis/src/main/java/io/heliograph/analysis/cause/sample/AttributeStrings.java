package io.heliograph.analysis.cause.sample;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.text.ShortText;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.BytesColumn;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Reads string attributes from the tables of a page. */
final class AttributeStrings {

  /** Limits the memory of a sample. Longer texts are cut. */
  private static final int LENGTH_MAX = 256;

  /** The values of one key, each decoded when it is read. */
  @FunctionalInterface
  interface Column {
    /** The whole value; empty if the row has no such string. */
    String at(int row);
  }

  private AttributeStrings() {}

  /** For long values, of which few are needed. */
  static Column column(AttributeColumns table, String key) {
    AtomicReference<Column> found = new AtomicReference<>(_ -> "");
    table.forEach(
        Bytes.utf8(key),
        (_, type, rows, values) -> {
          if (type == ValueType.STRING) {
            found.set(row -> first(rows, values, row));
          }
        });
    return found.get();
  }

  /** A row that repeats the key occurs several times in the sorted rows. */
  private static String first(int[] rows, Supplier<Values> values, int row) {
    int index = Arrays.binarySearch(rows, row);
    while (index > 0 && rows[index - 1] == row) {
      index--;
    }
    return index < 0 ? "" : ((Values.Text) values.get()).column().at(index).utf8();
  }

  static String firstLine(String text) {
    return cut(text.strip().lines().findFirst().orElse(""));
  }

  static String cut(String text) {
    return ShortText.prefix(text, LENGTH_MAX);
  }

  /** The value of a key for each row of a table; empty where the row has no such string. */
  static String[] byRow(AttributeColumns table, String key) {
    String[] texts = new String[table.rowCount()];
    Arrays.fill(texts, "");
    table.forEach(
        Bytes.utf8(key),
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
    int length = Math.min(column.length(entry), LENGTH_MAX);
    return new String(column.dataOf(entry), column.start(entry), length, StandardCharsets.UTF_8);
  }
}
