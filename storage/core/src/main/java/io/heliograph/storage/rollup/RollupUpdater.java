package io.heliograph.storage.rollup;

import io.heliograph.base.process.Workers;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.partition.PartitionReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** Builds some of a store's rollups. Confined to one thread at a time. */
public interface RollupUpdater {

  /**
   * An update returns after about this many rows of a lane, so that it does not hold partitions for
   * long.
   */
  int UPDATE_ROWS = 1 << 21;

  /**
   * Summarizes a page while its columns are in memory, so that {@link #update} need not read it.
   * The lanes call it concurrently with each other and with the other methods.
   */
  default void summarize(NewPage page) {}

  /** The memory of the results of {@link #summarize} that no update has used yet. Thread-safe. */
  default long pendingBytes() {
    return 0;
  }

  /** Deletes all rollups but those of the given tenants and partition directories. */
  void retain(Set<String> tenants, Set<Path> partitions) throws IOException;

  /**
   * Drops a tenant's stale or unreadable rollups, and adds pages, newest partition first.
   *
   * @param workers may work on the tenant's lanes. The results must not depend on their number
   * @return whether pages are left for another call
   */
  boolean update(TenantPages pages, Workers workers) throws IOException;

  /**
   * Writes the final rollups of a closed partition that is about to be thinned, building them if
   * necessary. May be called from any thread, concurrently with the other methods.
   *
   * @param partition one of {@code pages}
   * @param progress runs periodically, and may throw to cancel
   */
  default void freeze(
      TenantPages pages, PartitionReader partition, Path directory, Runnable progress)
      throws IOException {}

  /** Edits and keeps the rollups that {@link #freeze} wrote. May be called from any thread. */
  default void delete(FrozenDeletion deletion) {}

  /** Writes the rollups that are in memory. */
  void save() throws IOException;
}
