package io.heliograph.tracestore.rollup;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.rollup.FrozenDeletion;
import io.heliograph.storage.rollup.FrozenRollups;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupUpdater;
import io.heliograph.storage.rollup.TenantPages;
import io.heliograph.tracestore.join.TraceHashes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains a service rollup for each partition of a trace store. {@link #view}, {@link #summarize}
 * and {@link #freeze} are thread-safe; the other methods are confined to one thread at a time.
 */
public final class ServiceRollups implements RollupUpdater {

  private static final Logger LOG = LoggerFactory.getLogger(ServiceRollups.class);

  private final ServiceFiles files;

  private final TraceHashes hashes = new TraceHashes();
  private final NewPages newPages = new NewPages();
  private final Map<String, TenantRollups> tenants = new ConcurrentHashMap<>();

  /**
   * @param directory the store's directory
   */
  public ServiceRollups(Path directory, FrozenRollups frozen) {
    this.files = new ServiceFiles(directory, frozen);
  }

  public RollupView view(String tenant) {
    TenantRollups known = tenants.get(tenant);
    return known != null ? known.view() : storedView(tenant);
  }

  private RollupView storedView(String tenant) {
    return new RollupView(Map.of(), files.readManifest(tenant), files, hashes, newPages);
  }

  @Override
  public void summarize(NewPage page) {
    newPages.add(page);
  }

  @Override
  public void retain(Set<String> names, Set<Path> partitions) throws IOException {
    tenants.keySet().retainAll(names);
    newPages.retain(partitions);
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
        .update(CommittedPages.of(pages, newPages));
  }

  @Override
  public void freeze(TenantPages all, PartitionReader partition, Path directory, Runnable progress)
      throws IOException {
    CommittedPages pages = CommittedPages.of(all, newPages);
    Optional<Rollup<ServiceHeader>> whole =
        stored(all.tenant(), pages, partition).or(() -> build(pages, partition, progress));
    if (whole.isPresent()) {
      FrozenRollups.write(
          directory.resolve(ServiceFiles.FROZEN_NAME), ServiceFormat.INSTANCE, whole.get());
    } else {
      LOG.warn(
          "service rollup of {} is incomplete; queries will count only the spans that thinning keeps",
          partition.directory());
    }
  }

  @Override
  public void delete(FrozenDeletion deletion) {
    deletion
        .load(ServiceFiles.FROZEN_NAME, ServiceFormat.INSTANCE)
        .ifPresent(rollup ->
            deletion.keep(
                ServiceFiles.FROZEN_NAME,
                ServiceFormat.INSTANCE,
                ServiceDeletion.apply(rollup, deletion)));
  }

  /** The partition's stored rollup, if it is whole and was joined with all but recent spans. */
  private Optional<Rollup<ServiceHeader>> stored(
      String tenant, CommittedPages pages, PartitionReader partition) {
    RollupView view = view(tenant).validate(pages.partitions());
    long sealedOffset =
        pages.partitions().stream()
            .map(PartitionReader::state)
            .filter(PartitionState::isClosed)
            .mapToLong(PartitionState::endOffset)
            .max()
            .orElse(0);
    if (view.manifest().joinedOffset() < Math.min(sealedOffset, pages.endOffset())) {
      return Optional.empty();
    }
    return view.read(
        partition.directory(),
        RedTable.CALLS,
        rollup ->
            Optional.of(rollup)
                .filter(_ -> rollup.coverage().isWhole(partition))
                .map(Rollup::load));
  }

  private Optional<Rollup<ServiceHeader>> build(
      CommittedPages pages, PartitionReader partition, Runnable progress) {
    RollupUpdate update =
        new RollupUpdate(
            new RollupView(Map.of(), RollupManifest.EMPTY, files, hashes, newPages), pages);
    RollupUpdate.Progress reached = RollupUpdate.Progress.PAUSED;
    for (long spans = UPDATE_ROWS; reached == RollupUpdate.Progress.PAUSED; spans += UPDATE_ROWS) {
      progress.run();
      reached = update.extend(partition, spans);
    }
    checkState(
        reached.isFinal(),
        "earlier spans than those of %s are not committed yet",
        partition.directory());
    if (reached == RollupUpdate.Progress.FULL) {
      return Optional.empty();
    }
    update.join();
    return update
        .result(partition)
        .map(rollup -> rollup.finish(partition.state(), ServiceSums.SUMMARIES));
  }

  @Override
  public void save() throws IOException {
    for (TenantRollups tenant : tenants.values()) {
      tenant.save();
    }
  }
}
