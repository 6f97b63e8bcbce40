package io.heliograph.storage.page;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.encoding.Decompression;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.page.PageDirectory.Column;
import io.heliograph.storage.page.codec.BitCodec;
import io.heliograph.storage.page.codec.DoubleCodec;
import io.heliograph.storage.page.codec.SectionLayout;
import io.heliograph.storage.page.codec.SectionReader;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A page in its encoded form. Opening reads the directory; each column is read, verified against
 * its checksum and decoded on demand. Confined to the reading thread.
 */
public final class EncodedPage implements PageReader {

  /**
   * The size of the first read: the header and, for most pages, the directory and the first small
   * columns.
   */
  private static final int FIRST_READ = 8192;

  /** A column of at most this stored size enters the cache at its second read. */
  private static final int UNPACED_BYTES_MAX = 4096;

  /** Larger pages are not read ahead, because their few long values may not be needed. */
  private static final int READ_AHEAD_MAX = 1 << 20;

  /** Marks a column that the reader has requested, so that no other thread decodes it. */
  private static final Object TAKEN = new Object();

  private final ReadableFile file;
  private final long start;
  private final int length;
  private final DecodeMeter meter;
  private final ColumnCache cache;
  private final PageDirectory columns;

  /** The values of each column by position, once requested. */
  private final @Nullable Object[] values;

  private @Nullable Prefetch prefetch;

  private long decodedBytes;

  /** The bytes of the first read; empty if the directory came from the cache. */
  private byte[] head = {};

  /**
   * A page that was read ahead.
   *
   * @param decoded for each column position, the values decoded by another thread, or {@link
   *     #TAKEN}
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record Prefetch(byte[] page, AtomicReferenceArray<@Nullable Object> decoded) {}

  private EncodedPage(
      ReadableFile file, long start, int length, DecodeMeter meter, ColumnCache cache) {
    this.file = file;
    this.start = start;
    this.length = length;
    this.meter = meter;
    this.cache = cache;
    this.columns = directory();
    this.values = new Object[columns.columnCount()];
    this.decodedBytes = columns.sizeBytes();
  }

  /**
   * Opens the page at {@code [offset, offset + length)} of a file.
   *
   * @throws CorruptFileException if the range is not a valid page
   */
  public static EncodedPage open(ReadableFile file, long offset, int length, DecodeMeter meter) {
    return open(file, offset, length, meter, ColumnCache.NONE);
  }

  /** Opens a page through a cache. The meter is charged for cached columns too. */
  public static EncodedPage open(
      ReadableFile file, long offset, int length, DecodeMeter meter, ColumnCache cache) {
    return new EncodedPage(file, offset, length, meter, cache);
  }

  private PageDirectory directory() {
    ColumnCache.Key key = new ColumnCache.Key(file, start);
    if (cache.find(key) instanceof PageDirectory cached) {
      return cached;
    }
    PageDirectory directory = Decoding.at(file.path(), start, this::readDirectory);
    if (cache.admits(key, directory.sizeBytes())) {
      cache.add(key, directory, directory.sizeBytes());
    }
    return directory;
  }

  private PageDirectory readDirectory() {
    head = read(0, Math.min(FIRST_READ, length));
    ByteInput in = new ByteInput(head, 0, head.length);
    checkFixed("magic", in.u32(), PageLayout.MAGIC);
    checkVersion(in.u8());
    int codec = in.u8();
    in.skip(2);
    int rowCount = in.u32();
    int columnCount = in.u32();
    int stored = in.u32();
    int raw = in.u32();
    int crc = in.u32();
    if (stored < 0 || stored > length - PageLayout.HEADER_LENGTH || raw < 0) {
      throw new CorruptBytesException(
          "invalid directory length: " + stored + " (expected: within the page)");
    }
    int columnsOffset = PageLayout.HEADER_LENGTH + stored;
    byte[] all = columnsOffset <= head.length ? head : read(0, columnsOffset);
    checkFixed("wrong crc32c of the directory", headChecksum(all, stored), crc);
    PageDirectory directory =
        new PageDirectory(content(all, codec, stored, raw), rowCount, columnCount, columnsOffset);
    if (directory.end() != length) {
      throw new CorruptBytesException(
          "wrong page length: " + length + " (expected: " + directory.end() + ")");
    }
    return directory;
  }

  private static int headChecksum(byte[] head, int stored) {
    CRC32C crc = new CRC32C();
    crc.update(head, 0, PageLayout.CRC_OFFSET);
    crc.update(head, PageLayout.HEADER_LENGTH, stored);
    return (int) crc.getValue();
  }

  private static ByteInput content(byte[] head, int codec, int stored, int raw) {
    ByteInput content = new ByteInput(head, PageLayout.HEADER_LENGTH, stored);
    if (codec == SectionLayout.SECTION_RAW) {
      return content;
    }
    return new ByteInput(Decompression.decompress(content, stored, raw));
  }

  @Override
  public int rowCount() {
    return columns.rowCount();
  }

  @Override
  public List<ColumnEntry> columns() {
    return IntStream.range(0, columns.columnCount())
        .mapToObj(position -> columns.column(position).entry())
        .toList();
  }

  @Override
  public int valueCount(ColumnKey key) {
    Column column = columns.find(key);
    return column == null ? 0 : column.entry().count();
  }

  /** Reads the page as it is stored, without verifying its columns. */
  public byte[] toByteArray() {
    return read(0, length);
  }

  /**
   * Reads every column.
   *
   * @throws CorruptFileException at the first corrupt column
   */
  public void verify() {
    for (int position = 0; position < columns.columnCount(); position++) {
      Column column = columns.column(position);
      if (load(column) instanceof BytesColumn bytes) {
        Decoding.at(file.path(), start + column.offset(), bytes::verified);
      }
    }
  }

  /** Reads the whole page at once. Columns are still charged to the meter only when requested. */
  @Override
  public ColumnsAhead readAhead() {
    if (length > READ_AHEAD_MAX) {
      return ColumnsAhead.NONE;
    }
    Deque<Column> pending = new ArrayDeque<>(columns.columnCount());
    for (int position = 0; position < columns.columnCount(); position++) {
      Column column = columns.column(position);
      if (values[position] == null && !cache.contains(key(column))) {
        pending.add(column);
      }
    }
    if (pending.isEmpty()) {
      return ColumnsAhead.NONE;
    }
    Prefetch prefetched = new Prefetch(read(0, length), new AtomicReferenceArray<>(values.length));
    prefetch = prefetched;
    return () -> !pending.isEmpty() && decodeAhead(pending.removeLast(), prefetched);
  }

  /** Runs on any thread. Stops at corruption, which the reader detects if it needs the column. */
  private boolean decodeAhead(Column column, Prefetch prefetched) {
    try {
      int position = column.place();
      if (prefetched.decoded().get(position) == null
          && column.entry().rawBytes() <= READ_AHEAD_MAX) {
        prefetched
            .decoded()
            .compareAndSet(position, null, decode(column, prefetched.page(), column.offset()));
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
    Object found = values[column.place()];
    if (found == null) {
      found = load(column);
      values[column.place()] = found;
    }
    checkState(
        type.isInstance(found), "column %s has the unexpected kind %s", key, column.entry().kind());
    return type.cast(found);
  }

  private Object load(Column column) {
    long rawBytes = column.entry().rawBytes();
    meter.holding(rawBytes, decodedBytes + rawBytes);
    Object ahead = prefetch == null ? null : prefetch.decoded().getAndSet(column.place(), TAKEN);
    Object loaded =
        cache.find(key(column)) instanceof SharedColumn cached
            ? cached.forReader()
            : loadAfterMiss(column, ahead);
    long unreadBytes = 0;
    if (loaded instanceof BytesColumn bytes && bytes.hasCompressedParts()) {
      unreadBytes = bytes.onDecompression(meter::decodedPart);
    }
    meter.decoding(Math.max(0, rawBytes - unreadBytes));
    decodedBytes += rawBytes;
    return loaded;
  }

  private Object loadAfterMiss(Column column, @Nullable Object ahead) {
    ColumnCache.Key key = key(column);
    long rawBytes = column.entry().rawBytes();
    boolean isPaced = column.entry().storedBytes() > UNPACED_BYTES_MAX;
    boolean isAdmitted = isPaced ? cache.admitsPaced(key, rawBytes) : cache.admits(key, rawBytes);
    Object loaded =
        isAdmitted ? loadIntoCache(column, key).forReader() : loadUncached(column, ahead);
    if (!isAdmitted && loaded instanceof BytesColumn bytes && bytes.hasCompressedParts()) {
      var _ = bytes.onDecompression(cache::decoded);
    } else if (isPaced) {
      cache.decoded(rawBytes);
    }
    return loaded;
  }

  private Object loadUncached(Column column, @Nullable Object ahead) {
    if (ahead != null && !ahead.equals(TAKEN)) {
      return ahead;
    }
    return prefetch == null ? decode(column) : decode(column, prefetch.page(), column.offset());
  }

  private ColumnCache.Key key(Column column) {
    return new ColumnCache.Key(file, start + column.offset());
  }

  /*
   * Decodes from a separate read, because values that refer to a prefetched page would retain all
   * of it.
   */
  private SharedColumn loadIntoCache(Column column, ColumnCache.Key key) {
    Object decoded = decode(column);
    SharedColumn shared = Decoding.at(file.path(), key.offset(), () -> SharedColumn.of(decoded));
    cache.add(key, shared, shared.sizeBytes());
    return shared;
  }

  private Object decode(Column column) {
    return decode(column, read(column.offset(), column.entry().storedBytes()), 0);
  }

  private Object decode(Column column, byte[] source, int offset) {
    return Decoding.at(file.path(), start + column.offset(), () -> values(column, source, offset));
  }

  private static Object values(Column column, byte[] source, int offset) {
    ColumnEntry entry = column.entry();
    if (Checksum.of(source, offset, entry.storedBytes()) != column.crc()) {
      throw new CorruptBytesException(
          "wrong crc32c of column " + entry.key() + " (expected: " + column.crc() + ")");
    }
    SectionReader in = new SectionReader(source, offset, entry.storedBytes());
    int count = entry.count();
    return switch (entry.kind()) {
      case LONG -> LongColumn.read(in, entry);
      case DOUBLE ->
          new DoubleColumn(
              DoubleCodec.decode(column.encoding(), entry.distinctCount(), in, count), count);
      case BITS -> new BitColumn(BitCodec.decode(in, count), count);
      case BYTES, FIXED ->
          BytesCodec.decode(column.encoding(), (int) entry.min(), entry.distinctCount(), in, count);
    };
  }

  private byte[] read(int offset, int count) {
    if (count <= head.length - offset) {
      return Arrays.copyOfRange(head, offset, offset + count);
    }
    byte[] target = new byte[count];
    file.read(start + offset, target, 0, count);
    return target;
  }

  private static void checkVersion(int found) {
    if (found < 1 || found > PageLayout.VERSION) {
      throw new CorruptBytesException(
          "unsupported page version: " + found + " (expected: 1 to " + PageLayout.VERSION + ")");
    }
  }

  private static void checkFixed(String subject, int found, int expected) {
    if (found != expected) {
      throw new CorruptBytesException(subject + ": " + found + " (expected: " + expected + ")");
    }
  }
}
