package io.heliograph.storage.rollup;

import io.heliograph.base.file.FileLinks;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.process.Workers;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.storage.budget.Charge;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.PageStore;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.partition.maintenance.FrozenEditor;
import io.heliograph.storage.partition.maintenance.PageEdit;
import io.heliograph.storage.partition.maintenance.PageEdits;
import io.heliograph.storage.partition.maintenance.RollupFreezer;
import io.heliograph.storage.search.SearchSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rollups of a page store. Reads are thread-safe; {@link #update} and {@link #updateOnDemand}
 * are each confined to one thread at a time, and neither may run during {@link #save}.
 */
public final class Rollups {

  private static final Logger LOG = LoggerFactory.getLogger(Rollups.class);

  /** Each kind has a limit for its pending summaries, but not all kinds may reach it at once. */
  private static final long PENDING_BYTES_MAX = 2 * PendingSummaries.BYTES_MAX;

  private final Charge pendingMemory = new Charge("summaries");
  private final PageStore<?> store;
  private final Path directory;
  private final Path kindsDirectory;
  private final RowTimes times;
  private final List<RollupUpdater> builtIn;
  private final FrozenRollups frozen;
  private final Map<String, KindRollups<?>> kinds = new ConcurrentHashMap<>();
  private final UpdaterGroup regular;
  private final UpdaterGroup onDemand;

  /** The kinds for which the lanes summarize new pages. */
  private volatile List<KindRollups<?>> ofNewPages = List.of();

  private volatile Set<Path> summarized = Set.of();

  /** The kinds of the last {@link #update}. */
  private Optional<List<RollupKind<?>>> lastWanted = Optional.empty();

  /**
   * @param directory the store's directory
   * @param builtIn the rollups that the store itself defines
   */
  public Rollups(
      PageStore<?> store,
      Path directory,
      RowTimes times,
      InstantSource clock,
      FrozenRollups frozen,
      List<RollupUpdater> builtIn) {
    this.frozen = frozen;
    this.store = store;
    this.directory = directory;
    this.kindsDirectory = RollupDirectory.beside(directory, "-summaries");
    this.times = times;
    this.builtIn = List.copyOf(builtIn);
    this.regular = new UpdaterGroup(builtIn, List.of(frozen), times, clock);
    this.onDemand = new UpdaterGroup(List.of(), List.of(), times, clock);
    store.editFrozenWith(this::delete);
    store.onNewPage(this::summarize);
  }

  /** A failure must not stop ingestion. The update that reads the page instead reports it. */
  private void summarize(NewPage page) {
    // Without a summary, the update reads the page, so summaries yield to other uses of memory.
    if (chargePending() >= Math.min(PENDING_BYTES_MAX, ProcessBudget.MEMORY.freeBytes() / 4)) {
      return;
    }
    try {
      builtIn.forEach(updater -> updater.summarize(page));
      LongColumn rowTimes = LongColumn.of(times.of(page.columns()).toArray());
      ofNewPages.forEach(kind -> kind.summarize(page, rowTimes));
    } catch (RuntimeException | StackOverflowError e) {
      LOG.debug("cannot summarize a new page of {}", page.partition(), e);
    }
  }

  /** Measures the pending summaries of all kinds, and returns their size. */
  private long chargePending() {
    long bytes =
        builtIn.stream().mapToLong(RollupUpdater::pendingBytes).sum()
            + ofNewPages.stream().mapToLong(kind -> kind.pending().sizeBytes()).sum();
    pendingMemory.set(bytes);
    return bytes;
  }

  /**
   * Declares the kinds of new pages and of thinned partitions. Must be called before the store gets
   * its first frame or tick, because a deletion discards the frozen rollups of unknown kinds.
   */
  public void declare(List<RollupKind<?>> wanted) {
    wanted.forEach(this::of);
    ofNewPages = inDemand(wanted, false);
  }

  /** Prepares to compute a deletion's effect on a thinned partition, without changing it. */
  public FrozenDeletion preview(PartitionReader partition, PageEdit edit, Runnable progress) {
    return new FrozenDeletion(
        frozen, times, PageEdits.of(partition, edit, Long.MAX_VALUE, progress));
  }

  private FrozenEditor.Result delete(PageEdits rows) {
    FrozenDeletion deletion = new FrozenDeletion(frozen, times, rows);
    builtIn.forEach(updater -> updater.delete(deletion));
    kinds.values().forEach(kind -> deletion.edit(kind.format().kind()));
    return deletion.result();
  }

  /** See {@link RollupReader#read}. */
  public <S> RollupResult<S> read(
      TenantScope scope, RollupKind<S> kind, TimeSteps steps, SearchBudget budget) {
    try (RollupReader reader = reader(scope, budget)) {
      return reader.read(kind, steps);
    }
  }

  /** Opens a snapshot of a tenant's rollups and rows. The caller must close it. */
  public RollupReader reader(TenantScope scope, SearchBudget budget) {
    // Taken before the snapshot, so that no rollup in memory has pages that the snapshot lacks.
    Map<KindRollups<?>, KindRollups.View<?>> views = new HashMap<>();
    kinds.values().forEach(kind -> views.put(kind, kind.view()));
    return new RollupReader(
        kind -> views.computeIfAbsent(of(kind), KindRollups::view),
        store.snapshot(scope),
        times,
        budget);
  }

  private KindRollups<?> of(RollupKind<?> kind) {
    return kinds.computeIfAbsent(
        new KindFormat<>(kind).frozenName(),
        _ -> new KindRollups<>(kind, directory, kindsDirectory, frozen));
  }

  /** Updates until nothing is left to do. */
  public void updateAll(List<RollupKind<?>> wanted) throws IOException {
    // The pending pages of a partition wait until an update finds no newer ones.
    var _ = update(wanted);
    boolean hasMore = true;
    while (hasMore) {
      hasMore = update(wanted) || updateOnDemand(wanted);
    }
  }

  /**
   * Drops the rollups whose rows were deleted, and adds written pages, newest partition first.
   *
   * @param wanted the kinds to build besides the store's own; the files of other kinds are deleted
   * @return whether pages are left for another call
   * @throws IOException if a file cannot be written or deleted; a later call retries
   * @throws StorageException likewise, and if the object store is unavailable
   */
  public boolean update(List<RollupKind<?>> wanted) throws IOException {
    return update(wanted, Workers.NONE);
  }

  /** As {@link #update(List)}, with threads for the lanes of busy tenants. */
  public boolean update(List<RollupKind<?>> wanted, Workers workers) throws IOException {
    if (!lastWanted.equals(Optional.of(wanted))) {
      declare(wanted);
      deleteKindsOtherThan(wanted);
      lastWanted = Optional.of(wanted);
    }
    var _ = chargePending();
    return update(regular, inDemand(wanted, false), workers);
  }

  /**
   * As {@link #update}, for the {@linkplain RollupKind#isOnDemand on-demand} kinds. The two may run
   * concurrently, so that the backlog after a first query does not delay the other kinds.
   */
  public boolean updateOnDemand(List<RollupKind<?>> wanted) throws IOException {
    List<KindRollups<?>> demanded = inDemand(wanted, true);
    return !demanded.isEmpty() && update(onDemand, demanded, Workers.NONE);
  }

  private List<KindRollups<?>> inDemand(List<RollupKind<?>> wanted, boolean isOnDemand) {
    return wanted.stream()
        .filter(kind -> kind.isOnDemand() == isOnDemand)
        .<KindRollups<?>>map(this::of)
        .filter(KindRollups::isInDemand)
        .toList();
  }

  private void deleteKindsOtherThan(List<RollupKind<?>> wanted) throws IOException {
    if (Files.isDirectory(kindsDirectory)) {
      for (Path root : FileLinks.children(kindsDirectory)) {
        if (wanted.stream().noneMatch(kind -> of(kind).files().root().equals(root))) {
          RollupDirectory.deleteFiles(root, _ -> true);
        }
      }
    }
  }

  private boolean update(UpdaterGroup group, List<KindRollups<?>> rollups, Workers workers)
      throws IOException {
    List<TenantPages> tenants = new ArrayList<>();
    try {
      for (String tenant : store.tenants()) {
        tenants.add(pages(tenant));
      }
      boolean hasMore = group.update(rollups, tenants, workers);
      if (!hasMore && group.equals(regular)) {
        summarized = closedPartitions(tenants);
      }
      return hasMore;
    } finally {
      tenants.forEach(TenantPages::close);
    }
  }

  /** A partition's calls need all earlier spans, also those of other lanes. */
  private static Set<Path> closedPartitions(List<TenantPages> tenants) {
    return tenants.stream()
        .flatMap(tenant ->
            tenant.partitions().stream()
                .map(PartitionPages::partition)
                .filter(each ->
                    each.state().isClosed()
                        && each.state().endOffset() <= tenant.committedOffset()))
        .map(PartitionReader::directory)
        .collect(Collectors.toSet());
  }

  /** Whether an {@link #update} has finished the rollups and the sample of a closed partition. */
  public boolean isSummarized(Path partition) {
    return summarized.contains(partition);
  }

  /**
   * Returns the freezer for thinning. It builds the rollups that are missing, also those that no
   * query has asked for yet. Thread-safe.
   *
   * @param wanted the kinds to freeze besides the store's own
   */
  public RollupFreezer freezer(List<RollupKind<?>> wanted) {
    return (sealed, target, progress) -> {
      try (TenantPages pages = pages(sealed.manifest().tenant())) {
        // It is among the pages unless it was replaced, which cancels the thinning.
        progress.run();
        for (RollupUpdater updater : builtIn) {
          updater.freeze(pages, sealed.reader(), target, progress);
        }
      }
      freezeKinds(wanted, sealed.reader(), target, progress);
    };
  }

  private TenantPages pages(String tenant) {
    try (SearchSnapshot snapshot = store.snapshot(TenantScope.all(tenant))) {
      return TenantPages.retain(tenant, snapshot);
    }
  }

  private void freezeKinds(
      List<RollupKind<?>> wanted, PartitionReader partition, Path target, Runnable progress)
      throws IOException {
    PartitionPages pages = PartitionPages.committed(partition);
    List<PageAddress> all = pages.pages(Candidates.ALL);
    List<KindBuilder<?>> builders = new ArrayList<>();
    for (RollupKind<?> kind : wanted) {
      if (!of(kind).freezeIfWhole(partition, target)) {
        builders.add(new KindBuilder<>(of(kind).view(), pages, all, Optional.empty()));
      }
    }
    for (PageAddress page : all) {
      progress.run();
      var _ = KindUpdater.add(partition, page, builders, times);
    }
    for (KindBuilder<?> builder : builders) {
      builder.freeze(target);
    }
  }

  /** Writes the rollups of open partitions, so that the next start need not rebuild them. */
  public void save() throws IOException {
    pendingMemory.close();
    regular.save();
    onDemand.save();
  }
}
