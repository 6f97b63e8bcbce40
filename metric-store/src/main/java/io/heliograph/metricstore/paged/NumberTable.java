package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import org.jspecify.annotations.Nullable;

/** A table whose entries are some ints, followed by some longs. Thread-safe. */
public final class NumberTable extends PagedTable<NumberPage> {

  private final int intColumns;
  private final int longColumns;

  /** Reads the table's location from a root. */
  public NumberTable(
      ByteInput root, FrameSource file, PageCache cache, int intColumns, int longColumns) {
    super(root, file, cache);
    this.intColumns = intColumns;
    this.longColumns = longColumns;
    if (pageCount() != Math.ceilDiv(size(), NumberPage.ENTRIES)) {
      throw new CorruptBytesException(
          "wrong number of pages for " + size() + " entries: " + pageCount());
    }
  }

  @Override
  NumberPage decode(ByteInput in, int page, int entries) {
    return decode(in, page, entries, longColumns);
  }

  private NumberPage decode(ByteInput in, int page, int entries, int decodedLongs) {
    int expected = Math.min(NumberPage.ENTRIES, size() - page * NumberPage.ENTRIES);
    if (entries != expected) {
      throw new CorruptBytesException(
          "entries of a page: " + entries + " (expected: " + expected + ")");
    }
    return new NumberPage(in, entries, intColumns, decodedLongs);
  }

  /** The page that has an entry. */
  public NumberPage pageOf(int entry) {
    return slots().page(checked(entry) >>> NumberPage.SHIFT);
  }

  /** The page that has an entry, if it is in memory. */
  public @Nullable NumberPage cachedPageOf(int entry) {
    return slots().cached(checked(entry) >>> NumberPage.SHIFT);
  }

  /**
   * The page that has an entry. If it is not in memory, it is read without being cached.
   *
   * @param withLongs false if the caller uses only the int columns
   */
  public NumberPage uncachedPageOf(int entry, boolean withLongs) {
    NumberPage cached = cachedPageOf(entry);
    int page = entry >>> NumberPage.SHIFT;
    return cached != null
        ? cached
        : read(page, (in, entries) -> decode(in, page, entries, withLongs ? longColumns : 0));
  }

  public int intAt(int column, int entry) {
    return pageOf(entry).intAt(column, entry);
  }

  public long longAt(int column, int entry) {
    return pageOf(entry).longAt(column, entry);
  }
}
