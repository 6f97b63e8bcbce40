package io.heliograph.storage.view;

import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.RefCount;
import java.util.List;

/**
 * The sealed partitions of a stripe. Its views share one instance until the set changes, because
 * there may be thousands of partitions and a view is created for each batch. Reference-counted.
 * Immutable, thread-safe.
 */
public final class SealedReaders {

  private final List<PartitionReader> partitions;
  private final StorageTotals storageTotals;
  private final RefCount leases;

  /** Retains each reader. The caller must hold a reference to each. */
  public SealedReaders(List<PartitionReader> partitions) {
    this.partitions = List.copyOf(partitions);
    this.storageTotals =
        partitions.stream().map(StorageTotals::of).reduce(StorageTotals.NONE, StorageTotals::plus);
    this.partitions.forEach(PartitionReader::retain);
    this.leases = new RefCount(() -> this.partitions.forEach(PartitionReader::release));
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

  StorageTotals storageTotals() {
    return storageTotals;
  }
}
