package io.heliograph.storage.rollup;

import io.heliograph.storage.search.SearchSnapshot;
import java.util.List;

/**
 * A tenant's written pages. Unlike a snapshot, it does not hold the rows in memory, so it can stay
 * open for long. Immutable.
 *
 * @param partitions newest first; retained until {@link #close}
 * @param committedOffset all of the tenant's rows below this offset of the first log partition are
 *     in committed pages
 */
public record TenantPages(String tenant, List<PartitionPages> partitions, long committedOffset)
    implements AutoCloseable {

  static TenantPages retain(String tenant, SearchSnapshot snapshot) {
    List<PartitionPages> partitions = PartitionPages.of(snapshot);
    partitions.forEach(each -> each.partition().retain());
    return new TenantPages(tenant, partitions, snapshot.committedOffset(0));
  }

  @Override
  public void close() {
    partitions.forEach(each -> each.partition().release());
  }
}
