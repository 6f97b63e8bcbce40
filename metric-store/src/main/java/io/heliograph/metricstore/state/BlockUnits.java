package io.heliograph.metricstore.state;

import io.heliograph.metricstore.block.BlockSummary;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.storage.remote.SealedUnit;
import java.util.ArrayList;
import java.util.List;

/** Sealed blocks as the units that an object store keeps. */
final class BlockUnits {

  /*
   * A sealed block has the points of some frames in a day, or in two hours of it, except the
   * deleted ones. Its name says just that. Deletions are carried out in the order of the log, so
   * the blocks that ever have a name are subsets of each other, and as many points are the same
   * points. A merge takes all blocks of a day and so has more frames than any of them, unless all
   * are of one generation: then it is the first of these frames to span more than two hours.
   *
   * The manifest does not say whether a block was cut by the day. So one that a deletion leaves
   * with the points of two hours gets the name of these, which is as true.
   */

  private BlockUnits() {}

  /**
   * The units of a tenant.
   *
   * @param window of the log's time
   */
  static List<SealedUnit> of(Tenant tenant, long window) {
    TenantView view = tenant.view();
    List<SealedUnit> units = new ArrayList<>();
    for (DayBlocks day : DayBlocks.of(view.sealed())) {
      boolean isFinal =
          day.isOver(window)
              && (!day.isWorthMerging(window) || tenant.oversizedDays().contains(day));
      for (HeldBlock block : day.blocks()) {
        if (block.isEvicted() || view.damaged().stream().noneMatch(lost -> lacks(block, lost))) {
          units.add(unit(block, isFinal));
        }
      }
    }
    return units;
  }

  /**
   * Whether a block may have been merged without one that was set aside. Other servers would take
   * it for a later revision of their own, whole one.
   */
  private static boolean lacks(HeldBlock block, BlockEntry damaged) {
    FrameRange frames = block.entry().frames();
    long day = block.day().beginUnixNanos();
    return damaged.overlaps(day, day + Windows.DAY_NANOS)
        && damaged.frames().partition() == frames.partition()
        && damaged.frames().from() >= frames.from()
        && damaged.frames().from() < frames.to();
  }

  private static SealedUnit unit(HeldBlock block, boolean isFinal) {
    BlockEntry entry = block.entry();
    BlockSummary held = block.reader().summary();
    return new SealedUnit(
        entry.tenant(),
        name(entry),
        held.pointCount(),
        entry.frames().from(),
        entry.frames().to(),
        entry.greatestTimeUnixNanos(),
        held.sizeBytes(),
        block.reader().path(),
        isFinal,
        block.reader().remote());
  }

  private static String name(BlockEntry entry) {
    FrameRange frames = entry.frames();
    long window = Windows.of(entry.leastTimeUnixNanos());
    String times =
        window == Windows.of(entry.greatestTimeUnixNanos())
            ? "w" + window
            : "d" + Math.floorDiv(entry.leastTimeUnixNanos(), Windows.DAY_NANOS);
    String name = frames.partition() + "-" + frames.from() + "-" + frames.to() + "-" + times;
    if (entry.rank() > 0) {
      name += "-r" + entry.rank();
    }
    // All blocks of a manifest of version 2 have one range of frames, and no time.
    return frames.timeUnixNanos() == 0
        ? name + "-s" + entry.sequence() + "-p" + entry.pointCount()
        : name;
  }
}
