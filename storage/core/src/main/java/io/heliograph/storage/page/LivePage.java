package io.heliograph.storage.page;

import static com.google.common.base.Preconditions.checkState;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows that a {@link PageBuilder} held at some moment, read in place.
 *
 * <p>The builder's arrays may be reused for the next page, so a reader in another thread holds the
 * page between {@link #tryRetain()} and {@link #release()}. Immutable; reading is thread-safe.
 */
public final class LivePage implements PageReader {

  /** A column and its values, whose class depends on the column kind. */
  record Column(ColumnEntry entry, Object values) {
    static Column of(ColumnBuilder builder) {
      int raw = (int) Math.min(builder.sizeBytes(), Integer.MAX_VALUE);
      return new Column(
          new ColumnEntry(builder.key(), builder.kind(), builder.count(), raw, raw, 0, 0, 0),
          builder.snapshot());
    }
  }

  private final Map<ColumnKey, Column> columns;
  private final int rowCount;
  private final Pin pin;

  LivePage(Map<ColumnKey, Column> columns, int rowCount, Pin pin) {
    this.columns = columns;
    this.rowCount = rowCount;
    this.pin = pin;
  }

  /**
   * Keeps the rows readable until {@link #release()}; returns false if they were already discarded.
   */
  public boolean tryRetain() {
    return pin.tryRetain();
  }

  public void release() {
    pin.release();
  }

  @Override
  public int rowCount() {
    return rowCount;
  }

  /** All columns. Minimums, maximums and distinct counts are not yet known and are 0. */
  @Override
  public List<ColumnEntry> columns() {
    return columns.values().stream().map(Column::entry).toList();
  }

  @Override
  public int valueCount(ColumnKey key) {
    Column column = columns.get(key);
    return column == null ? 0 : column.entry().count();
  }

  @Override
  public <C> C column(ColumnKey key, Class<C> type, C empty) {
    @Nullable Column column = columns.get(key);
    if (column == null) {
      return empty;
    }
    checkState(
        type.isInstance(column.values()),
        "column %s has the unexpected kind %s",
        key,
        column.entry().kind());
    return type.cast(column.values());
  }
}
