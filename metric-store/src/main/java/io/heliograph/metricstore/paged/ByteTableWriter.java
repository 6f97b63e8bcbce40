package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;

/** Writes a {@link ByteTable}. Confined to one thread. */
public final class ByteTableWriter extends TableWriter {

  /** A page is closed when its keys and values have this size. */
  private static final int PAGE_BYTES = 32 << 10;

  private final boolean isSearchable;
  private final ByteOutput keys = new ByteOutput(64);
  private final ByteOutput lengths = new ByteOutput(64);
  private final ByteOutput values = new ByteOutput(64);
  private byte[] previous = NO_BYTES;
  private byte[] separator = NO_BYTES;
  private int count;
  private long keyBytes;

  /**
   * @param isSearchable whether entries are found by their keys, which must then ascend strictly
   */
  public ByteTableWriter(boolean isSearchable, Spill spill, int level) {
    super(spill, level);
    this.isSearchable = isSearchable;
  }

  /** Appends an entry without a value. The array is kept. */
  public void addKey(byte[] key) {
    add(key, NO_BYTES);
  }

  /** Appends an entry without a key. */
  public void addValue(byte[] value) {
    add(NO_BYTES, value);
  }

  /** Appends an entry. The key's array is kept. */
  public void add(byte[] key, byte[] value) {
    // A large entry gets its own page, so that reading its neighbors does not decompress it.
    if (count > 0 && key.length + value.length >= PAGE_BYTES) {
      closePage();
    }
    int shared = Math.max(0, Arrays.mismatch(previous, key));
    if (count == 0) {
      // Between "node-17" and "node-2045", "node-2" is enough.
      separator = isSearchable ? Arrays.copyOf(key, Math.min(key.length, shared + 1)) : NO_BYTES;
      shared = 0;
    }
    keys.varint(shared);
    keys.byteString(key, shared, key.length - shared);
    lengths.varint(value.length);
    values.bytes(value);
    previous = key;
    count++;
    keyBytes += key.length;
    if (keyBytes + values.length() >= PAGE_BYTES) {
      closePage();
    }
  }

  @Override
  int openEntries() {
    return count;
  }

  @Override
  void closePage() {
    keys.bytes(lengths);
    keys.bytes(values);
    addPage(keys, separator);
    keys.clear();
    lengths.clear();
    values.clear();
    count = 0;
    keyBytes = 0;
  }

  /** Ends the table, and returns a cursor before its first entry. */
  public Cursor cursor() {
    return new Cursor(finish());
  }

  /** Reads the entries back, and holds one page at a time. */
  public final class Cursor {

    private final int pageCount;
    private BytePage page = new BytePage(new ByteInput(NO_BYTES), 0);
    private int nextPage;
    private int position;

    private Cursor(int pageCount) {
      this.pageCount = pageCount;
    }

    /** Advances; false at the end. */
    public boolean next() {
      position++;
      if (position >= page.size() && nextPage < pageCount) {
        page = read(nextPage++, BytePage::new);
        position = 0;
      }
      return position < page.size();
    }

    public byte[] key() {
      return page.key(position);
    }

    public ByteInput value() {
      return page.value(position);
    }
  }
}
