package io.heliograph.metricstore.state;

import io.heliograph.metricstore.block.BlockSummary;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.storage.remote.SealedUnit;
import java.util.ArrayList;
import java.util.List;

/** Describes sealed blocks as units for the object store. */
final class BlockUnits {

  /*
   * A sealed block holds the undeleted points of a frame range within one day or one two-hour
   * window, and its name encodes exactly that. Deletions are applied in log order, so of any two
   * blocks with the same name, one is a subset of the other, and equal point counts mean equal
   * points. A merge combines all blocks of a day, so its frame range is larger than any input's,
   * unless all inputs are from one generation. In that case the result is the first block of these
   * frames to span more than two hours.
   *
   * The manifest does not record whether a block was written for a whole day. If a deletion leaves
   * such a block with points in only one two-hour window, it gets that window's name, which
   * describes it equally well.
   *
   * A deletion of exemplars leaves the point count, so the name then has their count.
   */

  private BlockUnits() {}

  /**
   * The units of a tenant.
   *
   * @param window the current window of the log's time
   */
  static List<SealedUnit> of(Tenant tenant, long window) {
    TenantView view = tenant.view();
    List<SealedUnit> units = new ArrayList<>();
    for (DayBlocks day : DayBlocks.of(view.sealed())) {
      boolean isFinal = day.isOver(window) && !day.isWorthMerging(window);
      for (OpenBlock block : day.blocks()) {
        if (block.isEvicted() || view.corrupt().stream().noneMatch(lost -> mayOmit(block, lost))) {
          units.add(unit(block, isFinal));
        }
      }
    }
    return units;
  }

  /**
   * Whether a block may have been merged without a quarantined block. Other servers would mistake
   * it for a later revision of their own complete block.
   */
  private static boolean mayOmit(OpenBlock block, BlockEntry corrupt) {
    FrameRange frames = block.entry().frames();
    long day = block.day().beginUnixNanos();
    return corrupt.overlaps(day, day + Windows.DAY_NANOS)
        && corrupt.frames().partition() == frames.partition()
        && corrupt.frames().from() >= frames.from()
        && corrupt.frames().from() < frames.to();
  }

  private static SealedUnit unit(OpenBlock block, boolean isFinal) {
    BlockEntry entry = block.entry();
    BlockSummary held = block.reader().summary();
    return new SealedUnit(
        entry.tenant(),
        nameOf(block),
        held.pointCount(),
        entry.frames().from(),
        entry.frames().to(),
        entry.greatestTimeUnixNanos(),
        held.sizeBytes(),
        block.reader().path(),
        isFinal,
        block.reader().remote());
  }

  /** The name of a sealed block in the object store. */
  static String nameOf(OpenBlock block) {
    BlockEntry entry = block.entry();
    return entry.generation() == BlockEntry.WITHOUT_SOME_EXEMPLARS
        ? name(entry) + "-e" + block.reader().summary().exemplarCount()
        : name(entry);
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
    // Blocks whose frames are unknown all have the same range, and no time.
    return frames.timeUnixNanos() == 0
        ? name + "-s" + entry.sequence() + "-p" + entry.pointCount()
        : name;
  }
}
