package io.heliograph.metricstore.manifest;

import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockSummary;

/**
 * A block file in the manifest.
 *
 * @param tenant the owner of the points
 * @param file the file's number in the tenant's directory; never reused
 * @param generation the generation of an increment; 0 or {@link #WITHOUT_SOME_EXEMPLARS} for a
 *     sealed block
 * @param rank for an increment, the number of times that its points were merged. For a sealed
 *     block, n + i if it holds slice i of a generation's n slices, otherwise 0
 * @param frames the frames that its points come from; for an increment, those of its generation
 * @param cleanSequence sequence number of the newest deletion that need not be applied to the
 *     block, because it preceded the points or the block was written without the deleted points
 * @param isCorrupt whether the block is corrupt and quarantined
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
    boolean isCorrupt) {

  /** Marks a sealed block from which a deletion has removed exemplars, but not their points. */
  public static final long WITHOUT_SOME_EXEMPLARS = Integer.MAX_VALUE;

  private static final String SUFFIX = ".block";

  /** The file's name. */
  public String fileName() {
    return fileName(file);
  }

  /** The name of the file with a number. */
  public static String fileName(long file) {
    return String.format("%016x%s", file, SUFFIX);
  }

  /** Whether the name is that of a block file. */
  public static boolean isBlockFile(String fileName) {
    return fileName.endsWith(SUFFIX);
  }

  public BlockEntry corrupt() {
    return with(generation, rank, frames, cleanSequence, true);
  }

  /** Returns a copy that the next start tries to open. */
  public BlockEntry unflagged() {
    return with(generation, rank, frames, cleanSequence, false);
  }

  /** Returns a copy to which deletions up to this sequence number need not be applied. */
  public BlockEntry clean(long sequenceOfDeletion) {
    return with(generation, rank, frames, Math.max(cleanSequence, sequenceOfDeletion), isCorrupt);
  }

  /** Returns a copy with another generation and rank. */
  public BlockEntry of(long otherGeneration, int otherRank) {
    return with(otherGeneration, otherRank, frames, cleanSequence, isCorrupt);
  }

  /** Returns a copy with another frame range. */
  public BlockEntry of(FrameRange other) {
    return with(generation, rank, other, cleanSequence, isCorrupt);
  }

  /** Returns an entry for the same file after its block was replaced by one with fewer points. */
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
        isCorrupt);
  }

  /** Returns a copy for the same file and points, with new metadata. */
  private BlockEntry with(
      long newGeneration, int newRank, FrameRange newFrames, long newClean, boolean newCorrupt) {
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
        newCorrupt);
  }

  /** The warning about a block that the store lists, but does not serve. */
  public String whyUnread() {
    return isCorrupt
        ? "corrupt block quarantined: " + fileName()
        : "metric blocks of this period are not read until a missing one is restored";
  }

  public boolean overlaps(long startUnixNanos, long endUnixNanos) {
    return leastTimeUnixNanos < endUnixNanos && greatestTimeUnixNanos >= startUnixNanos;
  }
}
