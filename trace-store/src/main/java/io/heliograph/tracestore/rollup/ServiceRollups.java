package io.heliograph.tracestore.rollup;

import static com.google.common.base.Preconditions.checkState;

import com.google.common.collect.Sets;
import io.heliograph.base.process.Workers;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.storage.rollup.FrozenDeletion;
import io.heliograph.storage.rollup.FrozenRollups;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.rollup.PartitionUpdater;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupDirectory;
import io.heliograph.storage.rollup.RollupView;
import io.heliograph.storage.rollup.TenantPages;
import io.heliograph.tracestore.join.TraceHashes;
import io.heliograph.tracestore.rollup.RollupUpdate.Progress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the service rollups of a trace store, and joins their calls across partitions. {@link
 * #view}, {@link #summarize} and {@link #freeze} are thread-safe; the other methods are confined to
 * one thread at a time.
 */
public final class ServiceRollups extends PartitionUpdater {

  private static final Logger LOG = LoggerFactory.getLogger(ServiceRollups.class);

  /** A manifest's validation, which holds while it and the partitions are unchanged. */
  private record Validation(
      RollupManifest manifest, List<PartitionReader> partitions, RollupManifest valid) {}

  private final RollupDirectory<ServiceHeader> files;
  private final Manifests manifests;
  private final KnownServices known;
  private final TraceHashes hashes = new TraceHashes();
  private final NewPages newPages = new NewPages();
  private final Map<String, Validation> validations = new HashMap<>();

  /** The pages that each tenant's stored manifest describes. */
  private final Map<String, CommittedPages> joined = new HashMap<>();

  /**
   * @param store the store's directory
   */
  public ServiceRollups(
      Path store, FrozenRollups frozen, KnownServices known, InstantSource clock) {
    this(store, files(store, frozen), known, clock);
  }

  private ServiceRollups(
      Path store, RollupDirectory<ServiceHeader> files, KnownServices known, InstantSource clock) {
    super(List.of(files), clock);
    this.known = known;
    this.files = files;
    this.manifests = new Manifests(store, files.root().resolve(RollupDirectory.MANIFESTS));
  }

  static RollupDirectory<ServiceHeader> files(Path store, FrozenRollups frozen) {
    Path root = RollupDirectory.beside(store, "-rollups");
    return new RollupDirectory<>(store, root, ServiceFormat.INSTANCE, frozen);
  }

  public KnownServices known() {
    return known;
  }

  public ServiceView view(String tenant) {
    return new ServiceView(files, files.growing(), manifests.get(tenant), false, hashes, newPages);
  }

  @Override
  public void summarize(NewPage page) {
    newPages.add(page);
  }

  @Override
  public long pendingBytes() {
    return newPages.sizeBytes();
  }

  @Override
  public void retain(Set<String> tenants, Set<Path> partitions) throws IOException {
    super.retain(tenants, partitions);
    validations.keySet().retainAll(tenants);
    joined.keySet().retainAll(tenants);
    newPages.retain(partitions);
    manifests.retain(tenants);
  }

  /** Only committed pages are added, because the join needs all spans below a log offset. */
  @Override
  public boolean update(TenantPages pages, Workers workers) throws IOException {
    List<PartitionPages> committed =
        pages.partitions().stream()
            .map(each -> PartitionPages.committed(each.partition()))
            .toList();
    return super.update(
        new TenantPages(pages.tenant(), committed, pages.committedOffset()), workers);
  }

  @Override
  protected List<RollupView<?>> views(TenantPages pages) {
    return List.of(validView(pages.tenant(), CommittedPages.of(pages, newPages).partitions()));
  }

  /** A rollup whose calls alone are stale keeps its file, which serves the queries for spans. */
  @SuppressWarnings("ReferenceEquality") // comparing manifests costs as much as validating them
  private ServiceView validView(String tenant, List<PartitionReader> partitions) {
    ServiceView view = view(tenant);
    RollupManifest manifest = view.manifest();
    Validation last = validations.get(tenant);
    if (last == null || last.manifest != manifest || !last.partitions.equals(partitions)) {
      manifests.publish(tenant, manifest);
      last = new Validation(manifest, partitions, manifest.validate(partitions));
      validations.put(tenant, last);
      for (PartitionReader partition : partitions) {
        if (manifest.hasCalls(partition.directory())
            && !last.valid.hasCalls(partition.directory())) {
          invalidate(partition.directory());
        }
      }
    }
    return view.ofCalls(last.valid);
  }

  @Override
  protected void finish(PartitionReader partition) {
    super.finish(partition);
    PartitionState state = partition.state();
    newPages.removeBelow(
        partition.directory(), state.isClosed() ? Long.MAX_VALUE : state.pageFileLength());
  }

  @Override
  protected boolean extend(TenantPages all, List<PartitionPages> behind, Workers workers)
      throws IOException {
    String tenant = all.tenant();
    CommittedPages pages = CommittedPages.of(all, newPages);
    boolean isJoined = pages.equals(joined.get(tenant));
    if (isJoined && behind.isEmpty()) {
      return false;
    }
    RollupUpdate update = new RollupUpdate(validView(tenant, pages.partitions()), pages);
    Map<PartitionReader, Progress> progress = new HashMap<>();
    workers.map(files.byLane(behind), lane -> extend(update, lane)).forEach(progress::putAll);
    update.join(workers);
    Map<Path, Rollup<ServiceHeader>> growing = new HashMap<>();
    for (PartitionReader partition : Sets.union(update.changed(), progress.keySet())) {
      Progress reached = progress.get(partition);
      if (reached != Progress.PAUSED || update.changed().contains(partition)) {
        store(partition, update, reached, growing);
        update.result(partition).ifPresent(rollup -> known.add(tenant, rollup.header()));
      }
    }
    // A rollup is used only with its generation's manifest, so both are published in quick
    // succession. After a failure they do not match, and the rollup is rebuilt.
    boolean isChanged = !isJoined || !update.changed().isEmpty();
    if (isChanged) {
      joined.remove(tenant);
      manifests.publish(tenant, update.manifest());
    }
    for (Map.Entry<Path, Rollup<ServiceHeader>> each : growing.entrySet()) {
      files.putGrowing(each.getKey(), each.getValue());
      newPages.removeBelow(each.getKey(), each.getValue().coverage().endOffset());
    }
    if (isChanged) {
      manifests.write(tenant);
      joined.put(tenant, pages);
    }
    progress.forEach((partition, reached) -> {
      if (reached.isFinal()) {
        finish(partition);
      }
    });
    return progress.containsValue(Progress.PAUSED);
  }

  private static Map<PartitionReader, Progress> extend(
      RollupUpdate update, List<PartitionPages> lane) {
    Map<PartitionReader, Progress> progress = new HashMap<>();
    lane.forEach(
        each -> progress.put(each.partition(), update.extend(each.partition(), UPDATE_ROWS)));
    return progress;
  }

  /**
   * Writes a rollup to its file if it cannot grow, and otherwise adds it to {@code growing}.
   *
   * @param progress null if the update only corrected its calls
   */
  private void store(
      PartitionReader partition,
      RollupUpdate update,
      @Nullable Progress progress,
      Map<Path, Rollup<ServiceHeader>> growing)
      throws IOException {
    Path directory = partition.directory();
    Rollup<ServiceHeader> rollup = update.result(partition).orElse(null);
    boolean isChanged = update.changed().contains(partition);
    if (isChanged) {
      invalidate(directory);
    }
    if (rollup == null) {
      files.delete(directory);
    } else if (partition.state().isClosed() && (progress == null || progress.isFinal())) {
      boolean isWhole = progress == Progress.WHOLE || rollup.coverage().revision() != 0;
      files.write(
          directory,
          isWhole
              ? rollup.finish(partition.state(), ServiceSums.SUMMARIES)
              : rollup.pruneOlder(ServiceSums.SUMMARIES));
    } else if (isChanged) {
      growing.put(directory, rollup);
      files.deleteFile(directory);
    }
  }

  @Override
  public void freeze(TenantPages all, PartitionReader partition, Path directory, Runnable progress)
      throws IOException {
    CommittedPages pages = CommittedPages.of(all, newPages);
    Optional<Rollup<ServiceHeader>> whole =
        stored(all.tenant(), pages, partition).or(() -> build(pages, partition, progress));
    if (whole.isPresent()) {
      files.freeze(whole.get().prune(ServiceSums.SUMMARIES.partBytesPerRow()), directory);
    } else {
      LOG.warn(
          "service rollup of {} is incomplete; queries will count only the spans that thinning keeps",
          partition.directory());
    }
  }

  @Override
  public void delete(FrozenDeletion deletion) {
    deletion
        .load(ServiceFormat.INSTANCE)
        .ifPresent(rollup ->
            deletion.keep(ServiceFormat.INSTANCE, ServiceDeletion.apply(rollup, deletion)));
  }

  /** The partition's stored rollup, if it is whole and was joined with all but recent spans. */
  private Optional<Rollup<ServiceHeader>> stored(
      String tenant, CommittedPages pages, PartitionReader partition) {
    ServiceView view = view(tenant).ofCalls(pages.partitions());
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
        rollup ->
            rollup.coverage().isWhole(partition) ? Optional.of(rollup.load()) : Optional.empty());
  }

  private Optional<Rollup<ServiceHeader>> build(
      CommittedPages pages, PartitionReader partition, Runnable progress) {
    RollupUpdate update =
        new RollupUpdate(
            new ServiceView(files, Map.of(), RollupManifest.EMPTY, true, hashes, newPages), pages);
    Progress reached = Progress.PAUSED;
    for (long spans = UPDATE_ROWS; reached == Progress.PAUSED; spans += UPDATE_ROWS) {
      progress.run();
      reached = update.extend(partition, spans);
    }
    checkState(
        reached.isFinal(),
        "earlier spans than those of %s are not committed yet",
        partition.directory());
    if (reached == Progress.FULL) {
      return Optional.empty();
    }
    update.join(Workers.NONE);
    return update
        .result(partition)
        .map(rollup -> rollup.finish(partition.state(), ServiceSums.SUMMARIES));
  }
}
