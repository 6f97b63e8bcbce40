package io.heliograph.storage.page;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Collects rows column by column and encodes them as a page.
 *
 * <p>Columns are created on first use and kept for the next page, so that a steady stream allocates
 * nothing. A column builder of the family {@link ColumnKey#INTRINSIC} stays valid forever. Any
 * other is valid until {@link #clear()}, because it is dropped after several pages without a value.
 * Columns may have any number of values: the code that defines a column knows how its values map to
 * rows. A builder is readable while it grows, through {@link #snapshot()}. Confined to the thread
 * of its owner.
 */
public final class PageBuilder implements AutoCloseable {

  /** The number of consecutive pages without a value after which a column is dropped. */
  private static final int IDLE_PAGES = 4;

  /** The memory overhead of a column's objects and initial arrays. */
  public static final int COLUMN_BYTES = 1_500;

  /** A page should end when its {@link #overheadBytes} reach this. Usual pages stay far below. */
  public static final long OVERHEAD_BYTES_MAX = 16L << 20;

  /** With more columns, the keys probably contain IDs, and the next page will have others. */
  private static final int KEPT_COLUMNS_MAX = 2_048;

  private final Map<ColumnKey, ColumnBuilder> columns = new LinkedHashMap<>();
  private final List<Runnable> clearListeners = new ArrayList<>();
  private final PageEncoder encoder;
  private final boolean ownsEncoder;
  private Pin pin = new Pin();
  private int rowCount;
  private long overheadBytes;

  public PageBuilder(PageOptions options) {
    this.encoder = new PageEncoder(options);
    this.ownsEncoder = true;
  }

  /** Shares an encoder and its buffers with other builders. The caller closes the encoder. */
  public PageBuilder(PageEncoder encoder) {
    this.encoder = encoder;
    this.ownsEncoder = false;
  }

  public LongColumnBuilder longs(ColumnKey key) {
    return column(key, LongColumnBuilder.class, LongColumnBuilder::new);
  }

  public DoubleColumnBuilder doubles(ColumnKey key) {
    return column(key, DoubleColumnBuilder.class, DoubleColumnBuilder::new);
  }

  public BitColumnBuilder bits(ColumnKey key) {
    return column(key, BitColumnBuilder.class, BitColumnBuilder::new);
  }

  /** A column of byte strings that are all {@code width} long and seldom repeat. */
  public BytesColumnBuilder fixed(ColumnKey key, int width) {
    return column(key, BytesColumnBuilder.class, k -> BytesColumnBuilder.fixed(k, width));
  }

  /** A column of byte strings without a dictionary. */
  public BytesColumnBuilder bytes(ColumnKey key) {
    return column(key, BytesColumnBuilder.class, BytesColumnBuilder::plain);
  }

  /** A column of byte strings that always has a dictionary, so its entries are distinct. */
  public BytesColumnBuilder dictionary(ColumnKey key) {
    return column(key, BytesColumnBuilder.class, BytesColumnBuilder::dictionary);
  }

  /** A column of byte strings that uses a dictionary as long as values repeat. */
  public BytesColumnBuilder adaptive(ColumnKey key) {
    return column(key, BytesColumnBuilder.class, BytesColumnBuilder::adaptive);
  }

  private <C extends ColumnBuilder> C column(
      ColumnKey key, Class<C> type, Function<ColumnKey, C> factory) {
    ColumnBuilder column = columns.get(key);
    if (column == null) {
      column = factory.apply(key);
      columns.put(key, column);
    }
    return type.cast(column);
  }

  /** Counts memory that the size of the input does not reveal, such as that of a new key. */
  public void addOverhead(long bytes) {
    overheadBytes += bytes;
  }

  /** The sum of {@link #addOverhead} since the page began. */
  public long overheadBytes() {
    return overheadBytes;
  }

  /** Ends a row and increments the row count. */
  public void endRow() {
    rowCount++;
  }

  public int rowCount() {
    return rowCount;
  }

  /**
   * The approximate memory usage, including the per-column overhead that matters for pages with
   * many keys. Iterates over all columns.
   */
  public long sizeBytes() {
    long sum = 0;
    for (ColumnBuilder column : columns.values()) {
      sum += column.count() > 0 ? COLUMN_BYTES + column.sizeBytes() : 0;
    }
    return sum;
  }

  /**
   * An immutable view of the rows so far, for readers in other threads after safe publication.
   * Allocates per column, so create one per batch, not per row.
   */
  public LivePage snapshot() {
    Map<ColumnKey, LivePage.Column> view = LinkedHashMap.newLinkedHashMap(columns.size());
    for (ColumnBuilder column : columns.values()) {
      if (column.count() > 0) {
        view.put(column.key(), LivePage.Column.of(column));
      }
    }
    return new LivePage(view, rowCount, pin);
  }

  /** Encodes the page. The bytes are valid until the next call. The rows are not cleared. */
  public ByteBuffer encode() {
    return encoder.encode(columns.values(), rowCount);
  }

  /** Calls {@code listener} whenever the rows are cleared. */
  public void onClear(Runnable listener) {
    clearListeners.add(listener);
  }

  /**
   * Removes the rows. Memory is reused unless a snapshot is being read, in which case the reader
   * keeps it, or the page was unusually large. A snapshot that is not retained now can no longer be
   * retained.
   */
  public void clear() {
    boolean isUnusual = columns.size() > KEPT_COLUMNS_MAX || overheadBytes >= OVERHEAD_BYTES_MAX;
    boolean shared = !pin.retire() || isUnusual;
    pin = new Pin();
    rowCount = 0;
    overheadBytes = 0;
    columns
        .values()
        .removeIf(column ->
            (column.endPage(shared) >= IDLE_PAGES || isUnusual)
                && column.key().family() != ColumnKey.INTRINSIC);
    clearListeners.forEach(Runnable::run);
  }

  /** Releases the compressor's native memory. */
  @Override
  public void close() {
    if (ownsEncoder) {
      encoder.close();
    }
  }
}
