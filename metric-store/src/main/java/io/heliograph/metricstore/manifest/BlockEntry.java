package io.heliograph.metricstore.manifest;

import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockSummary;

/**
 * A block file in the manifest.
 *
 * @param tenant whose points it has
 * @param file number of the file in the tenant's directory; never used twice
 * @param generation whose increment it is; of no meaning for a sealed block
 * @param rank of an increment: how often its points were merged with neighbours. Of a sealed block:
 *     n + i if it has slice i of the n slices of a generation, else 0
 * @param frames from which its points come; for an increment, its generation's
 * @param cleanSequence of the newest deletion that needs not be looked for in it: it came before
 *     the points, or they were written without the deleted ones
 * @param isDamaged whether it was found damaged and set aside
 */
public record BlockEntry(
    String tenant,
    BlockKind kind,
    long file,
    long generation,
    int rank,
    FrameRange frames,
    long leastTimeUnixNanos,
    long greatestTimeUnixNanos,
    long sequence,
    long sizeBytes,
    long pointCount,
    long cleanSequence,
    boolean isDamaged) {

  private static final String SUFFIX = ".block";

  /** The file's name. */
  public String fileName() {
    return fileName(file);
  }

  /** The name of the file with a number. */
  public static String fileName(long file) {
    return String.format("%016x%s", file, SUFFIX);
  }

  /** Whether a file of this name is a block's. */
  public static boolean isBlockFile(String fileName) {
    return fileName.endsWith(SUFFIX);
  }

  public BlockEntry damaged() {
    return with(generation, rank, frames, cleanSequence, true);
  }

  /** The same block, in which deletions up to this one needn't be looked for. */
  public BlockEntry clean(long sequenceOfDeletion) {
    return with(generation, rank, frames, Math.max(cleanSequence, sequenceOfDeletion), isDamaged);
  }

  /** The same block as an increment of a generation. */
  public BlockEntry of(long otherGeneration, int otherRank) {
    return with(otherGeneration, otherRank, frames, cleanSequence, isDamaged);
  }

  /** The same block, with points from these frames. */
  public BlockEntry of(FrameRange other) {
    return with(generation, rank, other, cleanSequence, isDamaged);
  }

  /** The same file, which has come to stand for a copy with fewer points. */
  public BlockEntry of(BlockSummary copy) {
    return new BlockEntry(
        tenant,
        kind,
        file,
        generation,
        rank,
        frames,
        copy.leastTimeUnixNanos(),
        copy.greatestTimeUnixNanos(),
        sequence,
        copy.sizeBytes(),
        copy.pointCount(),
        cleanSequence,
        isDamaged);
  }

  /** The same file and points; the block's changeable fields are given. */
  private BlockEntry with(
      long newGeneration, int newRank, FrameRange newFrames, long newClean, boolean newDamaged) {
    return new BlockEntry(
        tenant,
        kind,
        file,
        newGeneration,
        newRank,
        newFrames,
        leastTimeUnixNanos,
        greatestTimeUnixNanos,
        sequence,
        sizeBytes,
        pointCount,
        newClean,
        newDamaged);
  }

  public boolean overlaps(long startUnixNanos, long endUnixNanos) {
    return leastTimeUnixNanos < endUnixNanos && greatestTimeUnixNanos >= startUnixNanos;
  }
}
