package io.heliograph.metricstore.block;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.metricstore.block.IndexLayout.Bytes;
import io.heliograph.metricstore.block.IndexLayout.Numbers;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.paged.ByteTable;
import io.heliograph.metricstore.paged.FrameSource;
import io.heliograph.metricstore.paged.NumberTable;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.paged.PagedTable;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** The open tables of an {@link IndexLayout}. Opening reads only the root. Thread-safe. */
final class IndexTables {

  /** The memory of an index's objects. */
  private static final int OBJECT_BYTES = 4 << 10;

  /** By kind: its first entry in PARTS. The last element is the number of all parts. */
  private final int[] firstParts = new int[PartKind.COUNT + 1];

  private final Map<Numbers, NumberTable> numbers = new EnumMap<>(Numbers.class);
  private final Map<Bytes, ByteTable> bytes = new EnumMap<>(Bytes.class);
  private final List<PagedTable<?>> all = new ArrayList<>();
  private final long sizeBytes;

  private IndexTables(ByteInput root, FrameSource file, long heldBytes, PageCache cache) {
    for (int kind = 0; kind < PartKind.COUNT; kind++) {
      firstParts[kind + 1] = Math.addExact(firstParts[kind], root.size());
    }
    for (Numbers table : Numbers.values()) {
      numbers.put(table, new NumberTable(root, file, cache, table.intColumns, table.longColumns));
    }
    for (Bytes table : Bytes.values()) {
      bytes.put(table, new ByteTable(root, file, cache));
    }
    all.addAll(numbers.values());
    all.addAll(bytes.values());
    sizeBytes = OBJECT_BYTES + all.stream().mapToLong(PagedTable::directoryBytes).sum() + heldBytes;
  }

  /**
   * @param heldBytes the memory of {@code file}
   */
  static IndexTables open(FrameSource file, long rootOffset, long heldBytes, PageCache cache) {
    return Decoding.at(
        file.path(),
        rootOffset,
        () -> new IndexTables(new ByteInput(file.frame(rootOffset)), file, heldBytes, cache));
  }

  NumberTable table(Numbers table) {
    return requireNonNull(numbers.get(table));
  }

  ByteTable table(Bytes table) {
    return requireNonNull(bytes.get(table));
  }

  int partCount(PartKind kind) {
    return firstParts[kind.index() + 1] - firstParts[kind.index()];
  }

  /** A part's entry in PARTS and PART_ENDS. */
  int entryOf(PartKind kind, int ordinal) {
    return firstParts[kind.index()] + ordinal;
  }

  /** The memory outside the cache. */
  long sizeBytes() {
    return sizeBytes;
  }

  /** Loads pages that queries use until they take {@code bytesMax}, and returns their memory. */
  long load(long bytesMax) {
    long loaded = 0;
    for (PagedTable<?> table : all.reversed()) {
      if (!table.equals(table(Bytes.DEFINITIONS))) {
        loaded += table.load(bytesMax - loaded);
      }
    }
    return loaded;
  }

  void evict() {
    all.forEach(PagedTable::evict);
  }
}
