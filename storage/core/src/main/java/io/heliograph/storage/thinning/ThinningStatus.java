package io.heliograph.storage.thinning;

import java.util.List;

/**
 * The state of one tenant in one store, from which decisions are planned. Immutable.
 *
 * @param extensionNanos the period to which the tenant's retention is extended; 0 if it is not
 * @param thinningAgesNanos the ages at which partitions are expected to be thinned
 * @param appliedOffset the store has applied the frames below this offset
 * @param partitions the sealed partitions, by end offset
 * @param failingPartitions the number of partitions whose last rewrite has failed
 */
public record ThinningStatus(
    long extensionNanos,
    List<Long> thinningAgesNanos,
    long appliedOffset,
    List<Partition> partitions,
    int failingPartitions) {

  /**
   * A sealed partition.
   *
   * @param minTimeUnixNanos the earliest event time; {@link Long#MAX_VALUE} without rows
   * @param maxTimeUnixNanos the latest event time; {@link Long#MIN_VALUE} without rows
   * @param rewrites the number of decisions that have removed rows
   * @param ageNanos the {@link Thinning#age} of its last decision, even if that is pending or
   *     removed nothing; 0 if it has had none
   * @param isPending whether a decision has yet to be executed
   */
  public record Partition(
      long endOffset,
      long minTimeUnixNanos,
      long maxTimeUnixNanos,
      long lastReceivedUnixNanos,
      long rows,
      long sizeBytes,
      int rewrites,
      long removedRows,
      long ageNanos,
      boolean isPending) {}

  public ThinningStatus {
    thinningAgesNanos = List.copyOf(thinningAgesNanos);
    partitions = List.copyOf(partitions);
  }
}
