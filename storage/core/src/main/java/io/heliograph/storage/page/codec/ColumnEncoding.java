package io.heliograph.storage.page.codec;

/**
 * The directory's facts about an encoded column.
 *
 * @param code how its sections are to be read; its meaning depends on the column's kind
 */
public record ColumnEncoding(int code, int distinctCount, long min, long max) {

  static ColumnEncoding of(int code) {
    return new ColumnEncoding(code, 0, 0, 0);
  }
}
