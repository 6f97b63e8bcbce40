package io.heliograph.metricstore.paged;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Numbered entries in compressed pages, which load on demand. Only the directory of the pages stays
 * in memory, once it was needed. Any access may throw a {@link CorruptFileException}. Thread-safe.
 */
public abstract sealed class PagedTable<P extends PageCache.Page> permits NumberTable, ByteTable {

  /** The memory of a page's slot, and of its entry in the directory. */
  private static final int BYTES_PER_PAGE = 24;

  @FunctionalInterface
  interface Decoder<P> {
    P decode(ByteInput in, int entries);
  }

  private record Opened<P extends PageCache.Page>(
      PageDirectory directory, PageCache.Slots<P> slots) {}

  private final FrameSource file;
  private final PageCache cache;
  private final int size;
  private final int pageCount;
  private final long directoryOffset;
  private final Object openLock = new Object();
  private volatile @Nullable Opened<P> opened;

  PagedTable(ByteInput root, FrameSource file, PageCache cache) {
    this.file = file;
    this.cache = cache;
    size = root.size();
    pageCount = root.size("pages", size);
    directoryOffset = root.varint();
  }

  abstract P decode(ByteInput in, int page, int entries);

  /** The number of entries. */
  public final int size() {
    return size;
  }

  final int pageCount() {
    return pageCount;
  }

  /** The approximate memory that the table takes outside the cache. */
  public final long directoryBytes() {
    return (long) BYTES_PER_PAGE * pageCount;
  }

  /** Entry numbers come from other tables, so one that is out of range is corrupt. */
  final int checked(int entry) {
    if (entry < 0 || entry >= size) {
      throw outOfRange(entry);
    }
    return entry;
  }

  private CorruptFileException outOfRange(int entry) {
    return new CorruptFileException(
        file.path(), directoryOffset, "index entry: " + entry + " (expected: below " + size + ")");
  }

  /** Runs a decoder of this table's values, and reports its failure as corruption. */
  public final <T> T decoding(Supplier<T> decoder) {
    return Decoding.at(file.path(), directoryOffset, decoder);
  }

  /** Reports that a value of this table is corrupt. */
  public final CorruptFileException corrupt(CorruptBytesException cause) {
    return new CorruptFileException(file.path(), directoryOffset, cause);
  }

  final PageDirectory directory() {
    return opened().directory;
  }

  final PageCache.Slots<P> slots() {
    return opened().slots;
  }

  private Opened<P> opened() {
    Opened<P> known = opened;
    return known != null ? known : open();
  }

  private Opened<P> open() {
    synchronized (openLock) {
      Opened<P> known = opened;
      if (known == null) {
        PageDirectory directory =
            decoding(() -> new PageDirectory(file.frame(directoryOffset), pageCount, size));
        known = new Opened<>(directory, cache.slots(pageCount, this::read));
        opened = known;
      }
      return known;
    }
  }

  private P read(int page) {
    return read(page, (in, entries) -> decode(in, page, entries));
  }

  /** Reads a page from the file, without the cache. */
  final P read(int page, Decoder<P> decoder) {
    long offset = directory().offset(page);
    int entries = directory().firstEntry(page + 1) - directory().firstEntry(page);
    return Decoding.at(
        file.path(),
        offset,
        () -> {
          byte[] raw =
              offset == 0 ? TableWriter.NO_BYTES : CompressedFrames.decompress(file.frame(offset));
          return decoder.decode(new ByteInput(raw), entries);
        });
  }

  /** Loads the first pages until they take {@code bytesMax}, and returns their memory. */
  public final long load(long bytesMax) {
    long bytes = 0;
    for (int page = 0; page < pageCount && bytes < bytesMax; page++) {
      bytes += slots().page(page).sizeBytes();
    }
    return bytes;
  }

  /** Removes the pages from the cache. */
  public final void evict() {
    Opened<P> known = opened;
    if (known != null) {
      known.slots.clear();
    }
  }
}
