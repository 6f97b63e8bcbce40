package io.heliograph.storage.view;

import io.heliograph.storage.partition.Leases;
import io.heliograph.storage.partition.PartitionReader;
import java.util.List;

/**
 * The sealed partitions of a shard, which its views share until one of them comes or goes: there
 * may be thousands, and a view is made for each batch. Counted like a view. Immutable, thread-safe.
 */
public final class SealedReaders {

  private final List<PartitionReader> partitions;
  private final Holdings holdings;
  private final Leases leases;

  /** Takes a lease of each, which the caller must be holding. */
  public SealedReaders(List<PartitionReader> partitions) {
    this.partitions = List.copyOf(partitions);
    this.holdings = partitions.stream().map(Holdings::of).reduce(Holdings.NONE, Holdings::plus);
    this.partitions.forEach(PartitionReader::retain);
    this.leases = new Leases(() -> this.partitions.forEach(PartitionReader::release));
  }

  void retain() {
    leases.retain();
  }

  public void release() {
    leases.release();
  }

  List<PartitionReader> partitions() {
    return partitions;
  }

  Holdings holdings() {
    return holdings;
  }
}
