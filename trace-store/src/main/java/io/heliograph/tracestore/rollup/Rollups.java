package io.heliograph.tracestore.rollup;

import com.google.common.base.Throwables;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.file.StorageException;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.tracestore.join.TraceHashes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Keeps a rollup for each partition of a trace store: in memory while it grows, and in a file once
 * the partition is closed. {@link #view} is thread-safe; the other methods are confined to one
 * thread at a time.
 */
public final class Rollups {

  private final PageStore<?> store;
  private final RollupDirectory files;
  private final TraceHashes hashes = new TraceHashes();
  private final Map<String, TenantRollups> tenants = new ConcurrentHashMap<>();

  private Optional<Set<Path>> lastPartitions = Optional.empty();

  /**
   * @param directory the store's directory
   */
  public Rollups(PageStore<?> store, Path directory) {
    this.store = store;
    this.files = new RollupDirectory(directory);
  }

  public RollupView view(String tenant) {
    TenantRollups known = tenants.get(tenant);
    return known != null ? known.view() : storedView(tenant);
  }

  private RollupView storedView(String tenant) {
    return new RollupView(Map.of(), files.readManifest(tenant), files, hashes);
  }

  /**
   * Drops the rollups whose spans were deleted, adds committed pages, newest partition first, and
   * joins their calls. An evicted partition is read only for the traces of new spans, and to
   * rebuild a rollup whose calls are stale.
   *
   * @return whether pages are left for another call
   * @throws IOException if a file cannot be written or deleted; a later call retries
   * @throws StorageException likewise, and if the object store is unavailable
   */
  public boolean update() throws IOException {
    Map<String, CommittedPages> pages = new HashMap<>();
    try {
      for (String tenant : store.tenants()) {
        try (SearchSnapshot snapshot = store.snapshot(tenant)) {
          pages.put(tenant, CommittedPages.retain(snapshot));
        }
      }
      forgetAllBut(pages);
      return update(pages);
    } finally {
      pages.values().forEach(CommittedPages::close);
    }
  }

  /** Updates all tenants, even if one fails. */
  private boolean update(Map<String, CommittedPages> pages) throws IOException {
    boolean hasMore = false;
    Exception failure = null;
    for (Map.Entry<String, CommittedPages> tenant : pages.entrySet()) {
      String name = tenant.getKey();
      try {
        hasMore |=
            tenants
                .computeIfAbsent(name, _ -> new TenantRollups(name, files, storedView(name)))
                .update(tenant.getValue());
      } catch (IOException | StorageException e) {
        failure = e;
      }
    }
    if (failure != null && !hasMore) {
      Throwables.throwIfInstanceOf(failure, IOException.class);
      Throwables.throwIfUnchecked(failure);
    }
    return hasMore;
  }

  private void forgetAllBut(Map<String, CommittedPages> pages) throws IOException {
    Set<Path> partitions =
        pages.values().stream()
            .flatMap(tenant -> tenant.partitions().stream())
            .map(PartitionReader::directory)
            .collect(Collectors.toSet());
    tenants.keySet().retainAll(pages.keySet());
    if (!lastPartitions.map(partitions::containsAll).orElse(false)) {
      files.retain(pages.keySet(), partitions);
    }
    lastPartitions = Optional.of(partitions);
    for (Path partition : files.unreadable()) {
      files.delete(partition);
      tenants.values().forEach(tenant -> tenant.invalidate(partition));
    }
  }

  /** Writes the rollups of open partitions, so that the next start need not rebuild them. */
  public void save() throws IOException {
    for (TenantRollups tenant : tenants.values()) {
      tenant.save();
    }
  }
}
