package io.heliograph.metricstore.state;

import com.google.common.collect.Maps;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.inventory.Finding;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockStub;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.deletion.RuleCompiler;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.LogState;
import io.heliograph.metricstore.manifest.Manifest;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.metricstore.manifest.TenantDay;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.change.ChangeTracker;
import io.heliograph.storage.remote.RemoteObjects;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The tenants and their blocks, persisted in the manifest.
 *
 * <p>A change to the blocks is published in the manifest before it becomes visible to reads.
 * Thread-safe; commits are serialized.
 */
public final class BlockCatalog implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(BlockCatalog.class);

  private final Path directory;
  private final Inventory inventory;
  private final BlockInventory files;
  private final RuleCompiler compiler;
  private final ConcurrentMap<String, Tenant> tenants = new ConcurrentHashMap<>();
  private final RemoteObjects objects;
  private final PageCache cache;
  private final SeriesCapacity capacity;
  private final ChangeTracker changes = new ChangeTracker();

  /** Acquired before {@link #commitLock}. */
  private final Lock mergeLock = new ReentrantLock();

  /** Replaced as a whole, by the compaction thread. */
  private volatile Map<TenantDay, Long> postponed;

  private final Object commitLock = new Object();
  private final Object numberLock = new Object();
  private volatile LogState log;
  private volatile long settledWindow;
  private long nextFile;
  private long nextSequence;
  private long nextGeneration;

  private BlockCatalog(
      Path directory,
      Inventory inventory,
      Manifest manifest,
      RemoteObjects objects,
      PageCache cache,
      SeriesCapacity capacity,
      RuleCompiler compiler) {
    this.compiler = compiler;
    this.objects = objects;
    this.cache = cache;
    this.capacity = capacity;
    this.postponed = manifest.postponed();
    this.directory = directory;
    this.inventory = inventory;
    this.files = new BlockInventory(directory, inventory);
    this.log = manifest.log();
    this.settledWindow = manifest.settledWindow();
    this.nextFile = manifest.numbers().file();
    this.nextSequence = manifest.numbers().sequence();
    this.nextGeneration = manifest.numbers().generation();
  }

  /**
   * Opens the blocks listed in the manifest and deletes unfinished work. Corrupt blocks are
   * quarantined.
   *
   * @param capacity this server's series capacity
   * @throws io.heliograph.base.file.UnknownVersionException if a file's format version is not
   *     supported; nothing is changed in that case
   */
  public static BlockCatalog open(
      Path directory,
      RemoteObjects objects,
      PageCache cache,
      SeriesCapacity capacity,
      RuleCompiler compiler,
      Inventory inventory) {
    Set<Path> withheld = inventory.beforeOpening();
    try {
      DurableFiles.createDirectories(directory);
      Manifest manifest = read(directory, compiler);
      warnIfHeapShrank(manifest.log().series(), capacity);
      BlockCatalog catalog =
          new BlockCatalog(directory, inventory, manifest, objects, cache, capacity, compiler);
      catalog.tenants.putAll(BlockLoader.load(directory, manifest, objects, cache, withheld));
      try {
        catalog.sortOutUnlisted(manifest);
        catalog.opened(manifest, withheld);
        return catalog;
      } catch (IOException | RuntimeException e) {
        catalog.close();
        throw e;
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open metric store: " + directory, e);
    }
  }

  /** Committed series must be loaded whatever the limit is, and an OOM exit would not say why. */
  private static void warnIfHeapShrank(SeriesBudget budget, SeriesCapacity own) {
    if (!budget.servers().isEmpty() && budget.announced().ofHeap() > 2L * own.ofHeap()) {
      LOG.warn(
          "the metric store last ran with a much larger heap. If this start runs out of memory,"
              + " run with the previous heap and metrics.max-total-series={} for two hours first",
          own.ofHeap());
    }
  }

  private static Manifest read(Path directory, RuleCompiler compiler) throws IOException {
    // The manifest may not be durable yet, and the store relies on it from here on.
    DurableFiles.forceDirectory(directory);
    return new ManifestFile(directory).read(compiler);
  }

  /**
   * Discards all unpublished state. Reads in progress keep their references. No other changes may
   * run concurrently.
   */
  public void rollBack() {
    synchronized (commitLock) {
      Set<Path> withheld = inventory.beforeOpening();
      Manifest manifest;
      try {
        DurableFiles.createDirectories(directory);
        manifest = read(directory, compiler);
      } catch (IOException e) {
        throw new StorageUnavailableException(
            "cannot read metric store to roll back unpublished changes: " + directory, e);
      }
      Map<String, Tenant> published =
          BlockLoader.load(directory, manifest, objects, cache, withheld);
      published.forEach((name, tenant) -> tenants.computeIfAbsent(name, this::newTenant));
      for (Tenant tenant : tenants.values()) {
        TenantView before = tenant.view();
        Tenant now = published.get(tenant.name());
        tenant.update(view -> now == null ? TenantView.EMPTY : now.view());
        before.blocks().forEach(block -> block.reader().release());
      }
      log = manifest.log();
      settledWindow = manifest.settledWindow();
      postponed = manifest.postponed();
      opened(manifest, withheld);
    }
  }

  private Tenant newTenant(String name) {
    return new Tenant(name, TenantDirectory.of(directory, name));
  }

  /** Deletes unfinished work, and reports other unlisted blocks. Their numbers are not reused. */
  private void sortOutUnlisted(Manifest manifest) throws IOException {
    BlockFiles.deleteLeftovers(directory, manifest);
    for (Path block : BlockFiles.unknown(directory, manifest)) {
      inventory.report(Finding.unknown(block));
      nextFile = Math.max(nextFile, BlockFiles.numberOf(block) + 1);
    }
  }

  private void opened(Manifest manifest, Set<Path> withheld) {
    files.opened(manifest, Maps.toMap(tenants.values(), Tenant::view));
    inventory.afterOpening(withheld);
  }

  /** The record of the store's files. */
  public Inventory inventory() {
    return inventory;
  }

  /** The cache of the blocks' index pages. */
  public PageCache cache() {
    return cache;
  }

  /** Evaluates the retention rules of deletions. */
  public RuleCompiler compiler() {
    return compiler;
  }

  /** The times at which points were added or removed. */
  public ChangeTracker changes() {
    return changes;
  }

  /** Reports that reads no longer find the points of a block. */
  void removed(BlockEntry block) {
    changes.removed(block.tenant(), block.leastTimeUnixNanos(), block.greatestTimeUnixNanos());
  }

  public Collection<Tenant> tenants() {
    return tenants.values();
  }

  public Optional<Tenant> tenant(String name) {
    return Optional.ofNullable(tenants.get(name));
  }

  /** Adds a new tenant. */
  public Tenant add(String name) {
    Tenant tenant = newTenant(name);
    try {
      DurableFiles.createDirectories(tenant.directory());
    } catch (IOException e) {
      throw new StorageUnavailableException(
          "cannot create the metric block directory: " + tenant.directory(), e);
    }
    tenants.put(name, tenant);
    return tenant;
  }

  public Path directory() {
    return directory;
  }

  /** The committed log state: all frames before its positions are in blocks. */
  public LogState log() {
    return log;
  }

  /** The series that fit the smallest heap among the log's servers; merges are sized by it. */
  int seriesOfHeap() {
    return log.series().appliedBy(capacity).ofHeap();
  }

  /** Whether generations of this total weight exceed what the heap is sized for. */
  public boolean isOversized(long weight) {
    return weight > seriesOfHeap() * 3L / 2;
  }

  /** The last window of the log's time whose due merges are all complete; 0 if none. */
  long settledWindow() {
    return settledWindow;
  }

  /**
   * Records that all merges due at the start of a window are complete.
   *
   * @param edits the final changes. If there are none, nothing is published, because repeating the
   *     work on the same blocks gives the same result
   */
  void settle(long window, Map<Tenant, UnaryOperator<TenantView>> edits) {
    synchronized (commitLock) {
      long before = settledWindow;
      settledWindow = window;
      try {
        if (!edits.isEmpty()) {
          commit(edits);
        }
      } catch (RuntimeException e) {
        settledWindow = before;
        throw e;
      }
    }
  }

  /** The days for {@link PostponedDays} to settle, in order, each with its first open window. */
  Map<TenantDay, Long> postponed() {
    return postponed;
  }

  /** Moves a day to the end of the postponed days. The next commit publishes the change. */
  void postpone(TenantDay day, long window) {
    Map<TenantDay, Long> days = new LinkedHashMap<>(postponed);
    days.remove(day);
    days.put(day, window);
    postponed = days;
  }

  /** Removes a day from the postponed days. The next commit publishes the change. */
  void resume(TenantDay day) {
    Map<TenantDay, Long> days = new LinkedHashMap<>(postponed);
    days.remove(day);
    postponed = days;
  }

  /** The lock that compaction and eviction hold while they replace sealed blocks. */
  Lock mergeLock() {
    return mergeLock;
  }

  /**
   * Replaces a sealed block with a stub, without changing the manifest. Requires the merge lock.
   *
   * @return false if the block is no longer served
   */
  boolean evict(OpenBlock block, BlockStub stub) throws IOException {
    synchronized (commitLock) {
      Tenant tenant = tenants.get(block.entry().tenant());
      if (tenant == null || !tenant.view().sealed().contains(block)) {
        return false;
      }
      Path path = block.reader().path();
      stub.write(path);
      OpenBlock evicted = new OpenBlock(block.entry(), BlockReader.of(stub, path, objects, cache));
      tenant.update(view -> view.withEvicted(block, evicted));
      if (block.isEvicted()) {
        // Another server has rewritten the object, possibly without some points.
        removed(block.entry());
      }
      block.reader().release();
      return true;
    }
  }

  long newFile() {
    synchronized (numberLock) {
      return nextFile++;
    }
  }

  public long newSequence() {
    synchronized (numberLock) {
      return nextSequence++;
    }
  }

  public long newGeneration() {
    synchronized (numberLock) {
      return nextGeneration++;
    }
  }

  static Path path(Tenant tenant, long file) {
    return tenant.directory().resolve(BlockEntry.fileName(file));
  }

  /**
   * Publishes block changes in the manifest, then makes them visible to reads.
   *
   * @param newLog the log state to commit with the changes
   */
  void commit(Map<Tenant, UnaryOperator<TenantView>> edits, LogState newLog) {
    synchronized (commitLock) {
      Map<Tenant, TenantView> views = new LinkedHashMap<>();
      for (Tenant tenant : tenants.values()) {
        UnaryOperator<TenantView> edit = edits.getOrDefault(tenant, UnaryOperator.identity());
        views.put(tenant, edit.apply(tenant.view()));
      }
      files.publish(manifest(newLog, views.values()), views);
      log = newLog;
      edits.forEach(Tenant::update);
    }
  }

  void commit(Map<Tenant, UnaryOperator<TenantView>> edits) {
    synchronized (commitLock) {
      commit(edits, log);
    }
  }

  void commit(Tenant tenant, UnaryOperator<TenantView> edit) {
    commit(Map.of(tenant, edit));
  }

  private Manifest manifest(LogState newLog, Collection<TenantView> views) {
    synchronized (numberLock) {
      return new Manifest(
          newLog,
          new Manifest.Numbers(nextFile, nextSequence, nextGeneration),
          settledWindow,
          views.stream().flatMap(TenantView::entries).toList(),
          views.stream().flatMap(view -> view.deletions().stream()).toList(),
          postponed);
    }
  }

  /**
   * Commits a deletion, which hides a tenant's matching points in the current blocks from reads.
   *
   * @param newLog the log state to commit with the deletion
   */
  public void delete(Tenant tenant, PointDeletion deletion, LogState newLog) {
    commit(Map.of(tenant, view -> view.withDeletion(deletion)), newLog);
    changes.removed(tenant.name(), deletion.startUnixNanos(), deletion.endUnixNanos());
  }

  /**
   * Quarantines a corrupt block; later reads report the missing data. An evicted block is never
   * quarantined, because the next read of its object may succeed.
   *
   * @return whether a block was quarantined
   */
  public boolean quarantine(Tenant tenant, CorruptFileException corruption) {
    synchronized (commitLock) {
      Optional<OpenBlock> block =
          tenant
              .view()
              .blocks()
              .filter(held -> held.reader().path().toString().equals(corruption.path()))
              .filter(held -> !held.isEvicted())
              .findAny();
      if (block.isPresent()) {
        LOG.warn("corrupt block quarantined: {}", corruption.path(), corruption);
        commit(tenant, view -> view.withCorrupt(block.get()));
        removed(block.get().entry());
        block.get().reader().release();
      }
      return block.isPresent();
    }
  }

  /** Starts a snapshot that links the published files. */
  public StoreSnapshot snapshot(FileLinks links) {
    return new BlockSnapshot(directory, links, inventory);
  }

  /** Closes all files. */
  @Override
  public void close() {
    synchronized (commitLock) {
      BlockLoader.release(tenants.values());
      tenants.clear();
    }
  }
}
