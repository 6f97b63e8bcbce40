package io.heliograph.metricstore.state;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.metricstore.block.BlockIndex;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.storage.table.LongMap;
import java.util.List;

/**
 * Estimates the memory for merging sealed blocks: the indexes of all of them, and the writer's
 * state for each distinct series and part. With churn, a day has twelve times the series of a
 * generation. The estimate depends on the blocks' content alone, and holds one index at a time.
 * Confined to one thread.
 */
final class DayMergeCost {

  /** Memory that a merge may take, per series that fits the heap: three eighths of the heap. */
  private static final long BYTES_PER_SERIES_OF_HEAP = 768;

  /** Keeps each section of the merged block below its limit of 1 GiB. */
  private static final long WRITER_BYTES_MAX = 4L << 30;

  private static final long WRITER_BYTES_PER_SERIES = 160;
  private static final long WRITER_BYTES_PER_PART = 120;

  /** Copies of a part's bytes in terms and in the buffers of sections. */
  private static final long WRITER_COPIES = 6;

  /** Not secret: all servers must compute the same estimate. */
  private static final long SEED = 0x5eed;

  private final LongMap seen = new LongMap(1 << 9);
  private long indexBytes;
  private long writerBytes;

  private DayMergeCost() {}

  /** Whether the merge fits into a heap that is sized for the given number of series. */
  static boolean fits(List<OpenBlock> blocks, int seriesOfHeap) {
    DayMergeCost cost = new DayMergeCost();
    for (OpenBlock block : blocks) {
      cost.add(block.reader().uncachedIndex());
      if (cost.indexBytes + cost.writerBytes > BYTES_PER_SERIES_OF_HEAP * seriesOfHeap
          || cost.writerBytes > WRITER_BYTES_MAX) {
        return false;
      }
    }
    return true;
  }

  private void add(BlockIndex index) {
    indexBytes += index.sizeBytes();
    long[][] hashes = new long[PartKind.COUNT][];
    for (PartKind kind : PartKind.all()) {
      hashes[kind.index()] = addParts(index, kind);
    }
    for (int series = 0; series < index.seriesCount(); series++) {
      long hash = SEED;
      for (PartKind kind : PartKind.all()) {
        hash = ByteHash.hash(hashes[kind.index()][index.ordinal(kind, series)], hash);
      }
      writerBytes += isNew(hash) ? WRITER_BYTES_PER_SERIES : 0;
    }
  }

  private long[] addParts(BlockIndex index, PartKind kind) {
    long[] hashes = new long[index.partCount(kind)];
    for (int ordinal = 0; ordinal < hashes.length; ordinal++) {
      byte[] part = index.part(kind, ordinal);
      hashes[ordinal] = ByteHash.hash(part, 0, part.length, SEED);
      if (isNew(hashes[ordinal])) {
        writerBytes += WRITER_BYTES_PER_PART + WRITER_COPIES * part.length;
      }
    }
    return hashes;
  }

  private boolean isNew(long hash) {
    return seen.putIfAbsent(hash, 0) == LongMap.ABSENT;
  }
}
