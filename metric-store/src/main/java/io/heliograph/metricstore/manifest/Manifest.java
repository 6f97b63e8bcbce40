package io.heliograph.metricstore.manifest;

import com.google.common.collect.ImmutableMap;
import io.heliograph.metricstore.deletion.PointDeletion;
import java.util.List;
import java.util.Map;

/**
 * A committed state of the store. Immutable.
 *
 * @param log the log position up to which frames are in blocks
 * @param numbers the next unused numbers
 * @param settledWindow the last two-hour window of the log's time for which all due merges are
 *     complete; 0 if there is none
 * @param blocks all blocks of all tenants
 * @param deletions deletions that are not yet applied to all blocks
 * @param postponed days whose merge is waiting for an evicted block, each with the first window
 *     that is not yet settled for that day
 */
public record Manifest(
    LogState log,
    Numbers numbers,
    long settledWindow,
    List<BlockEntry> blocks,
    List<PointDeletion> deletions,
    Map<TenantDay, Long> postponed) {

  public static final Manifest EMPTY =
      new Manifest(LogState.EMPTY, new Numbers(1, 1, 1), 0, List.of(), List.of());

  /**
   * The next numbers to assign.
   *
   * @param file the next number for a block file
   * @param sequence the next number for a batch of points or a deletion
   * @param generation the next number for a generation
   */
  public record Numbers(long file, long sequence, long generation) {}

  public Manifest {
    blocks = List.copyOf(blocks);
    deletions = List.copyOf(deletions);
    postponed = ImmutableMap.copyOf(postponed);
  }

  /** Creates a manifest without postponed days. */
  public Manifest(
      LogState log,
      Numbers numbers,
      long settledWindow,
      List<BlockEntry> blocks,
      List<PointDeletion> deletions) {
    this(log, numbers, settledWindow, blocks, deletions, Map.of());
  }
}
