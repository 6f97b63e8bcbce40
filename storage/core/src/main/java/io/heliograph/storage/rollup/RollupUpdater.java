package io.heliograph.storage.rollup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/** Builds some of a store's rollups. Confined to one thread at a time. */
public interface RollupUpdater {

  /** An update returns after about this many rows, so that it does not hold partitions for long. */
  int UPDATE_ROWS = 1 << 21;

  /** Deletes all rollups but those of the given tenants and partition directories. */
  void retain(Set<String> tenants, Set<Path> partitions) throws IOException;

  /**
   * Drops a tenant's stale or unreadable rollups, and adds pages, newest partition first.
   *
   * @return whether pages are left for another call
   */
  boolean update(TenantPages pages) throws IOException;

  /** Writes the rollups that are in memory. */
  void save() throws IOException;
}
