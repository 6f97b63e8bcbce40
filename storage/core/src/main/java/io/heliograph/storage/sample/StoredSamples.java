package io.heliograph.storage.sample;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.process.Workers;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.rollup.PartitionUpdater;
import io.heliograph.storage.rollup.PendingSummaries;
import io.heliograph.storage.rollup.RollupDirectory;
import io.heliograph.storage.rollup.RollupView;
import io.heliograph.storage.rollup.TenantPages;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The samples of a store's tenants. They are updated with its rollups. {@link #open} is
 * thread-safe.
 */
public final class StoredSamples extends PartitionUpdater {

  private final Path store;
  private final Path root;
  private final Leaves leaves;
  private final Map<String, TenantSample> tenants = new ConcurrentHashMap<>();

  /**
   * @param store the store's directory
   * @param sampleRows see {@link io.heliograph.storage.engine.stripe.PageStoreConfig#sampleRows}
   */
  public StoredSamples(Path store, long sampleRows, Sampler sampler, InstantSource clock) {
    super(List.of(), clock);
    this.store = store;
    this.root = RollupDirectory.beside(store, "-samples");
    this.leaves = new Leaves(sampler, sampleRows, new PendingSummaries<>());
  }

  /**
   * Opens a sample of a tenant's rows in a range. The caller must close it before the snapshot.
   *
   * @param rows the number of sampled rows that the query can afford. The result is the densest
   *     sample that has at most so many, or else the sparsest
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget runs out, or
   *     if an attempt would have to download many partitions that have no sample yet
   */
  public Sample open(
      String tenant,
      SearchSnapshot snapshot,
      TimeRange range,
      long rows,
      Sample.Unit unit,
      SearchBudget budget) {
    OpenRuns runs = new OpenRuns(snapshot, range, unit, budget);
    try {
      if (!snapshot.partitions().isEmpty() || !snapshot.uncommitted().isEmpty()) {
        runs.choose(load(tenant), rows);
      }
      if (budget.attemptLeft().isPresent()
          && TenantSample.needsSample(runs.uncoveredEvicted(), leaves)) {
        throw budget.stopAttempt();
      }
      return new Sample(snapshot, leaves.sampler(), runs, rows, budget);
    } catch (RuntimeException e) {
      runs.close();
      throw e;
    }
  }

  @Override
  public void summarize(NewPage page) {
    leaves.summarize(page);
  }

  @Override
  public long pendingBytes() {
    return leaves.pending().sizeBytes();
  }

  @Override
  public void retain(Set<String> names, Set<Path> partitions) throws IOException {
    super.retain(names, partitions);
    leaves.pending().retain(partitions);
    tenants.keySet().retainAll(names);
    if (Files.isDirectory(root)) {
      for (Path directory : FileLinks.children(root)) {
        if (!names.contains(TenantDirectory.tenant(directory))) {
          FileLinks.deleteTree(directory);
        }
      }
    }
  }

  @Override
  public boolean update(TenantPages pages, Workers workers) throws IOException {
    TenantSample sample = load(pages.tenant());
    if (sample.hasUnreadable()) {
      deleteStale(pages, Set.of());
    }
    boolean hasMore = super.update(pages, workers);
    return sample.merge() || hasMore || sample.hasUnreadable();
  }

  @Override
  protected List<RollupView<?>> views(TenantPages pages) {
    return List.of();
  }

  @Override
  protected void deleteStale(TenantPages pages, Set<Path> changed) throws IOException {
    load(pages.tenant()).deleteStale(pages.partitions(), changed).forEach(this::invalidate);
  }

  @Override
  protected boolean extend(TenantPages pages, List<PartitionPages> behind, Workers workers)
      throws IOException {
    return !behind.isEmpty()
        && load(pages.tenant()).addLeaves(pages.partitions(), behind, this::finish);
  }

  /** After a restart, a query can arrive before the tenant's first update. */
  private TenantSample load(String tenant) {
    return tenants.computeIfAbsent(
        tenant,
        _ -> {
          try {
            Path directory = TenantDirectory.of(root, tenant);
            return new TenantSample(new RunDirectory(directory, store, leaves.sampler()), leaves);
          } catch (IOException e) {
            throw new StorageUnavailableException("cannot list the files of the sample", e);
          }
        });
  }
}
