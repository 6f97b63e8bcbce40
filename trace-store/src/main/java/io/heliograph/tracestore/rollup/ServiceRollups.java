package io.heliograph.tracestore.rollup;

import io.heliograph.storage.rollup.RollupUpdater;
import io.heliograph.storage.rollup.TenantPages;
import io.heliograph.tracestore.join.TraceHashes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Maintains a service rollup for each partition of a trace store. {@link #view} is thread-safe; the
 * other methods are confined to one thread at a time.
 */
public final class ServiceRollups implements RollupUpdater {

  private final ServiceFiles files;
  private final TraceHashes hashes = new TraceHashes();
  private final Map<String, TenantRollups> tenants = new ConcurrentHashMap<>();

  /**
   * @param directory the store's directory
   */
  public ServiceRollups(Path directory) {
    this.files = new ServiceFiles(directory);
  }

  public RollupView view(String tenant) {
    TenantRollups known = tenants.get(tenant);
    return known != null ? known.view() : storedView(tenant);
  }

  private RollupView storedView(String tenant) {
    return new RollupView(Map.of(), files.readManifest(tenant), files, hashes);
  }

  @Override
  public void retain(Set<String> names, Set<Path> partitions) throws IOException {
    tenants.keySet().retainAll(names);
    files.retain(names, partitions);
  }

  /**
   * Adds committed pages and joins their calls. An evicted partition is read only for the traces of
   * new spans, and to rebuild a rollup whose calls are stale.
   */
  @Override
  public boolean update(TenantPages pages) throws IOException {
    files
        .rollups()
        .deleteUnreadable(
            partition -> tenants.values().forEach(each -> each.invalidate(partition)));
    return tenants
        .computeIfAbsent(pages.tenant(), name -> new TenantRollups(name, files, storedView(name)))
        .update(CommittedPages.of(pages));
  }

  @Override
  public void save() throws IOException {
    for (TenantRollups tenant : tenants.values()) {
      tenant.save();
    }
  }
}
