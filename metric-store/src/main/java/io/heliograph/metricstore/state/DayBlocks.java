package io.heliograph.metricstore.state;

import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.TenantDay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The sealed blocks of one day, and the policy for merging them. Immutable.
 *
 * @param blocks the blocks, sorted by sequence, oldest first
 */
record DayBlocks(TenantDay day, List<OpenBlock> blocks) {

  /** A day that is not over is merged when it has more blocks than this. */
  private static final int DAY_BLOCKS_MAX = 24;

  /** A day that is over is merged when it has this many blocks. */
  private static final int ENDED_DAY_BLOCKS_MAX = 8;

  /**
   * A day that is over is also merged when its other blocks have 1/8 of the largest one's points.
   */
  private static final int LARGEST_DIVISOR = 8;

  DayBlocks {
    blocks = List.copyOf(blocks);
  }

  /** Sealed blocks of a tenant by day, oldest first. */
  static List<DayBlocks> of(List<OpenBlock> sealed) {
    Map<TenantDay, List<OpenBlock>> byDay =
        new TreeMap<>(Comparator.comparingLong(TenantDay::beginUnixNanos));
    for (OpenBlock block : sealed) {
      byDay.computeIfAbsent(block.day(), absent -> new ArrayList<>()).add(block);
    }
    return byDay.entrySet().stream()
        .map(day -> new DayBlocks(day.getKey(), day.getValue()))
        .toList();
  }

  /** Whether the day can receive only late points at the start of a window of the log's time. */
  boolean isOver(long window) {
    return day.beginUnixNanos() + Windows.DAY_NANOS + Windows.SHORT_NANOS <= Windows.begin(window);
  }

  /** Whether to merge the blocks at the start of a window of the log's time. */
  boolean isWorthMerging(long window) {
    if (blocks.size() < 2 || blocks.stream().allMatch(block -> block.reader().isLeftUnmerged())) {
      return false;
    }
    long total = blocks.stream().mapToLong(block -> block.entry().pointCount()).sum();
    long largest =
        blocks.stream().mapToLong(block -> block.entry().pointCount()).max().orElseThrow();
    return isOver(window)
        ? blocks.size() >= ENDED_DAY_BLOCKS_MAX || total - largest >= largest / LARGEST_DIVISOR
        : blocks.size() > DAY_BLOCKS_MAX;
  }

  boolean hasEvicted() {
    return blocks.stream().anyMatch(OpenBlock::isEvicted);
  }
}
