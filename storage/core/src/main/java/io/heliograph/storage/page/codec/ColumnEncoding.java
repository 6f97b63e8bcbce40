package io.heliograph.storage.page.codec;

/**
 * The directory metadata of an encoded column.
 *
 * @param code the encoding of its sections; the meaning depends on the column's kind
 */
public record ColumnEncoding(int code, int distinctCount, long min, long max) {

  static ColumnEncoding of(int code) {
    return new ColumnEncoding(code, 0, 0, 0);
  }
}
