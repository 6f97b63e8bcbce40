package io.heliograph.storage.page;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.Checksum;
import io.heliograph.storage.encoding.DamagedBytesException;
import io.heliograph.storage.encoding.Decoding;
import io.heliograph.storage.encoding.Decompression;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.ReadableFile;
import io.heliograph.storage.page.PageDirectory.Column;
import io.heliograph.storage.page.codec.BitCodec;
import io.heliograph.storage.page.codec.DoubleCodec;
import io.heliograph.storage.page.codec.SectionLayout;
import io.heliograph.storage.page.codec.SectionReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A page in its encoded form. Opening reads the directory; each column is read, verified against
 * its checksum and decoded when asked for. Confined to the thread that reads.
 */
public final class EncodedPage implements PageReader {

  /** Bytes read at first: header and, for most pages, the whole directory. */
  private static final int FIRST_READ = 4096;

  /** Longer pages are not read as a whole: their few long values may be of no interest. */
  private static final int READ_AHEAD_MAX = 1 << 20;

  private final ReadableFile file;
  private final long start;
  private final int length;
  private final DecodeMeter meter;
  private PageDirectory columns = PageDirectory.EMPTY;
  private int rowCount;

  /** All bytes of the page, if it was read ahead. */
  private byte @Nullable [] whole;

  private EncodedPage(ReadableFile file, long start, int length, DecodeMeter meter) {
    this.file = file;
    this.start = start;
    this.length = length;
    this.meter = meter;
  }

  /**
   * Opens the page at {@code [offset, offset + length)} of a file.
   *
   * @throws CorruptFileException if that is no undamaged page
   */
  public static EncodedPage open(ReadableFile file, long offset, int length, DecodeMeter meter) {
    EncodedPage page = new EncodedPage(file, offset, length, meter);
    return Decoding.at(
        file.path(),
        offset,
        () -> {
          page.readDirectory();
          return page;
        });
  }

  private void readDirectory() {
    byte[] head = read(0, Math.min(FIRST_READ, length));
    ByteInput in = new ByteInput(head, 0, head.length);
    checkFixed("magic", in.u32(), PageLayout.MAGIC);
    checkVersion(in.u8());
    int codec = in.u8();
    in.skip(2);
    rowCount = in.u32();
    int columnCount = in.u32();
    int stored = in.u32();
    int raw = in.u32();
    int crc = in.u32();
    if (stored < 0 || stored > length - PageLayout.HEADER_LENGTH || raw < 0) {
      throw new DamagedBytesException(
          "directory length: " + stored + " (expected: within the page)");
    }
    int columnsOffset = PageLayout.HEADER_LENGTH + stored;
    byte[] all = columnsOffset <= head.length ? head : read(0, columnsOffset);
    checkFixed("crc32c of the directory", headChecksum(all, stored), crc);
    columns = new PageDirectory(directory(all, codec, stored, raw), columnCount, columnsOffset);
    if (columns.end() != length) {
      throw new DamagedBytesException(
          "page length: " + length + " (expected: " + columns.end() + ")");
    }
  }

  private static int headChecksum(byte[] head, int stored) {
    CRC32C crc = new CRC32C();
    crc.update(head, 0, PageLayout.CRC_OFFSET);
    crc.update(head, PageLayout.HEADER_LENGTH, stored);
    return (int) crc.getValue();
  }

  private static ByteInput directory(byte[] head, int codec, int stored, int raw) {
    ByteInput content = new ByteInput(head, PageLayout.HEADER_LENGTH, stored);
    if (codec == SectionLayout.SECTION_RAW) {
      return content;
    }
    return new ByteInput(Decompression.decompress(content, stored, raw));
  }

  @Override
  public int rowCount() {
    return rowCount;
  }

  @Override
  public List<ColumnEntry> columns() {
    return IntStream.range(0, columns.columnCount())
        .mapToObj(place -> columns.column(place).entry)
        .toList();
  }

  @Override
  public boolean has(ColumnKey key) {
    return columns.find(key) != null;
  }

  /**
   * Reads every column.
   *
   * @throws CorruptFileException at the first one that is damaged
   */
  public void verify() {
    for (int place = 0; place < columns.columnCount(); place++) {
      Column column = columns.column(place);
      if (decode(column) instanceof BytesColumn values) {
        Decoding.at(file.path(), start + column.offset, values::verified);
      }
    }
  }

  /** Reads the page at once. A column is charged to the meter when it is asked for, as ever. */
  @Override
  public ColumnsAhead readAhead() {
    if (length > READ_AHEAD_MAX) {
      return ColumnsAhead.NONE;
    }
    byte[] bytes = read(0, length);
    whole = bytes;
    Deque<Column> left = new ArrayDeque<>(columns.columnCount());
    for (int place = 0; place < columns.columnCount(); place++) {
      left.add(columns.column(place));
    }
    return () -> !left.isEmpty() && decodeAhead(left.removeLast(), bytes);
  }

  /** On any thread. Damage ends it, and is found again by the reader if it needs the column. */
  private boolean decodeAhead(Column column, byte[] page) {
    try {
      if (!column.isAsked && column.entry.rawBytes() <= READ_AHEAD_MAX) {
        column.ahead = decode(column, page, column.offset);
      }
      return true;
    } catch (CorruptFileException e) {
      return false;
    }
  }

  @Override
  public <C> C column(ColumnKey key, Class<C> type, C empty) {
    @Nullable Column column = columns.find(key);
    if (column == null) {
      return empty;
    }
    Object values = column.values;
    if (values == null) {
      values = decode(column);
      column.values = values;
    }
    checkState(type.isInstance(values), "column %s is %s", key, column.entry.kind());
    return type.cast(values);
  }

  private Object decode(Column column) {
    ColumnEntry entry = column.entry;
    meter.decoding(entry.rawBytes());
    column.isAsked = true;
    Object ahead = column.ahead;
    if (ahead != null) {
      return ahead;
    }
    return whole == null
        ? decode(column, read(column.offset, entry.storedBytes()), 0)
        : decode(column, whole, column.offset);
  }

  private Object decode(Column column, byte[] source, int offset) {
    return Decoding.at(file.path(), start + column.offset, () -> values(column, source, offset));
  }

  private static Object values(Column column, byte[] source, int offset) {
    ColumnEntry entry = column.entry;
    if (Checksum.of(source, offset, entry.storedBytes()) != column.crc) {
      throw new DamagedBytesException(
          "crc32c of column " + entry.key() + " (expected: " + column.crc + ")");
    }
    SectionReader in = new SectionReader(source, offset, entry.storedBytes());
    int count = entry.count();
    return switch (entry.kind()) {
      case LONG -> LongColumn.read(in, count);
      case DOUBLE ->
          new DoubleColumn(
              DoubleCodec.decode(column.encoding, entry.distinctCount(), in, count), count);
      case BITS -> new BitColumn(BitCodec.decode(in, count), count);
      case BYTES, FIXED ->
          BytesCodec.decode(column.encoding, (int) entry.min(), entry.distinctCount(), in, count);
    };
  }

  private byte[] read(int offset, int count) {
    byte[] target = new byte[count];
    file.read(start + offset, target, 0, count);
    return target;
  }

  private static void checkVersion(int found) {
    if (found < PageLayout.OLDEST_VERSION || found > PageLayout.VERSION) {
      String expected = PageLayout.OLDEST_VERSION + " to " + PageLayout.VERSION;
      throw new DamagedBytesException("page version: " + found + " (expected: " + expected + ")");
    }
  }

  private static void checkFixed(String what, int found, int expected) {
    if (found != expected) {
      throw new DamagedBytesException(what + ": " + found + " (expected: " + expected + ")");
    }
  }
}
