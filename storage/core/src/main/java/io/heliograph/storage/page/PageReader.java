package io.heliograph.storage.page;

import java.util.List;

/**
 * A page being read. Columns are decoded when first asked for and kept until the reader is dropped.
 *
 * <p>A column that no row of the page needed is absent; asked for, it is empty (count 0). Asking
 * for a column as another kind than it has is a bug of the caller. Confined to the thread that
 * reads, one reader for each query.
 */
public sealed interface PageReader permits EncodedPage, LivePage {

  int rowCount();

  /** All columns, in the order in which the builder first saw them. */
  List<ColumnEntry> columns();

  boolean has(ColumnKey key);

  /** A column of the class that its kind says; {@code empty} if it is absent. */
  <C> C column(ColumnKey key, Class<C> type, C empty);

  default LongColumn longs(ColumnKey key) {
    return column(key, LongColumn.class, LongColumn.EMPTY);
  }

  default DoubleColumn doubles(ColumnKey key) {
    return column(key, DoubleColumn.class, DoubleColumn.EMPTY);
  }

  default BitColumn bits(ColumnKey key) {
    return column(key, BitColumn.class, BitColumn.EMPTY);
  }

  /** A column of kind {@link ColumnKind#BYTES} or {@link ColumnKind#FIXED}. */
  default BytesColumn bytes(ColumnKey key) {
    return column(key, BytesColumn.class, BytesColumn.EMPTY);
  }

  /**
   * Prepares for being asked for nearly all columns.
   *
   * @return may decode them on another thread meanwhile, or be left alone
   */
  default ColumnsAhead readAhead() {
    return ColumnsAhead.NONE;
  }
}
