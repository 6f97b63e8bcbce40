package io.heliograph.storage.page;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.DamagedBytesException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Which columns an encoded page has, and where. A page has a hundred of them and more, and a search
 * reads a few, so an entry is read when its column is asked for. Thread-safe: threads that read an
 * entry at the same time create equal, immutable objects.
 */
final class PageDirectory {

  /**
   * An entry with what is needed to read the column.
   *
   * @param place of the column among those of the page
   * @param offset of the column in the page
   */
  record Column(ColumnEntry entry, int place, int encoding, int offset, int crc) {}

  /** Up to so many columns, looking through them is faster than a table. */
  private static final int SCANNED_MAX = 512;

  /** Memory per column: its numbers here, and an entry that was read. */
  private static final int COLUMN_BYTES = 160;

  private final ByteInput content;
  private final int rowCount;

  /** By column: where its entry begins. */
  private final int[] entries;

  /** By column: where it begins in the page. */
  private final int[] offsets;

  /** By column: see {@link #tag}. */
  private final int[] tags;

  private final @Nullable Column[] columns;

  /**
   * The columns by their names, where there are too many to look through; made when it is needed.
   */
  private volatile @Nullable Map<ColumnKey, Column> names;

  private final int end;

  /**
   * @param offset of the first column in the page
   * @throws DamagedBytesException if the content is not so many entries
   */
  PageDirectory(ByteInput content, int rowCount, int columnCount, int offset) {
    if (columnCount < 0 || columnCount > content.remaining()) {
      throw new DamagedBytesException(
          "columns: " + columnCount + " (expected: <= " + content.remaining() + ")");
    }
    this.content = content;
    this.rowCount = rowCount;
    this.entries = new int[columnCount];
    this.offsets = new int[columnCount];
    this.tags = new int[columnCount];
    this.columns = new Column[columnCount];
    int at = offset;
    for (int column = 0; column < columnCount; column++) {
      entries[column] = content.position();
      offsets[column] = at;
      at = Math.addExact(at, skipEntry(column));
    }
    this.end = at;
  }

  /**
   * Looks at an entry, so that reading it later cannot fail; returns the column's stored length.
   */
  private int skipEntry(int column) {
    int family = content.size();
    int nameLength = content.size();
    int name = content.skip(nameLength);
    tags[column] = tag(family, content.array(), name, nameLength);
    ColumnKind.of(content.u8());
    content.u8();
    content.size("values", PageLayout.VALUES_MAX);
    int stored = content.size();
    content.size();
    content.size("distinct values", PageLayout.VALUES_MAX);
    content.varint();
    content.varint();
    content.skip(Integer.BYTES);
    return stored;
  }

  /** Tells most columns apart. */
  private static int tag(int family, byte[] name, int offset, int length) {
    return (family << 16) ^ (length << 8) ^ (length == 0 ? 0 : name[offset + length - 1]);
  }

  /** Where the last column ends in the page. */
  int end() {
    return end;
  }

  int rowCount() {
    return rowCount;
  }

  long sizeBytes() {
    return content.array().length + (long) COLUMN_BYTES * columnCount();
  }

  int columnCount() {
    return entries.length;
  }

  /** A column by its place. */
  Column column(int place) {
    Column known = columns[place];
    if (known == null) {
      known = read(place);
      columns[place] = known;
    }
    return known;
  }

  /** The column of this name, or null. */
  @Nullable Column find(ColumnKey key) {
    if (tags.length > SCANNED_MAX) {
      return names().get(key);
    }
    byte[] name = key.name().unsafeArray();
    int tag = tag(key.family(), name, 0, name.length);
    for (int place = 0; place < tags.length; place++) {
      if (tags[place] == tag && column(place).entry().key().equals(key)) {
        return column(place);
      }
    }
    return null;
  }

  private Map<ColumnKey, Column> names() {
    Map<ColumnKey, Column> known = names;
    if (known == null) {
      known = HashMap.newHashMap(columnCount());
      for (int place = 0; place < columnCount(); place++) {
        Column column = column(place);
        known.putIfAbsent(column.entry().key(), column);
      }
      names = known;
    }
    return known;
  }

  private Column read(int place) {
    byte[] array = content.array();
    ByteInput in = new ByteInput(array, entries[place], array.length - entries[place]);
    int family = in.size();
    int nameLength = in.size();
    ColumnKey key = new ColumnKey(family, Bytes.copyOf(array, in.skip(nameLength), nameLength));
    ColumnKind kind = ColumnKind.of(in.u8());
    int encoding = in.u8();
    int count = in.size();
    int stored = in.size();
    int raw = in.size();
    int distinct = in.size();
    long min = in.zigzag();
    ColumnEntry entry =
        new ColumnEntry(key, kind, count, stored, raw, distinct, min, min + in.varint());
    return new Column(entry, place, encoding, offsets[place], in.u32());
  }
}
