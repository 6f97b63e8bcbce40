package io.heliograph.storage.rollup;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Maps;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.storage.budget.Charge;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.partition.PartitionReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The rollups of one kind: in memory while they grow, and otherwise in files that mirror the
 * store's partition directories. Any thread may read and {@link #freeze}; one thread at a time
 * writes and deletes a partition's rollup.
 */
public final class RollupDirectory<H> {

  private static final Logger LOG = LoggerFactory.getLogger(RollupDirectory.class);

  /** The directory for files that belong to no partition. No tenant's directory has this name. */
  public static final String MANIFESTS = "manifest";

  private static final String MEMORY_TAG = "rollups";

  /** The growing rollups of all kinds and stores. Each kind has a lower limit of its own. */
  private static final long ALL_GROWING_BYTES = ProcessBudget.OF_THIS_PROCESS.heapBytes() / 12;

  private final Charge memory = new Charge(MEMORY_TAG);
  private final Path store;
  private final Path root;
  private final RollupFormat<H> format;
  private final FrozenRollups frozen;

  /** The rollups in memory, by partition directory. The map is replaced, never changed. */
  private volatile Map<Path, Rollup<H>> growing = Map.of();

  /** The partitions whose files could not be read and have not been deleted yet. */
  private final Set<Path> unreadable = ConcurrentHashMap.newKeySet();

  /**
   * @param store the store's directory
   * @param root the directory of the files, outside the store's
   */
  public RollupDirectory(Path store, Path root, RollupFormat<H> format, FrozenRollups frozen) {
    this.store = store;
    this.root = root;
    this.format = format;
    this.frozen = frozen;
  }

  /** The sibling of a store's directory whose name has a suffix. */
  public static Path beside(Path store, String suffix) {
    return store.resolveSibling(requireNonNull(store.getFileName()) + suffix);
  }

  public Path root() {
    return root;
  }

  RollupFormat<H> format() {
    return format;
  }

  public Map<Path, Rollup<H>> growing() {
    return growing;
  }

  /** The directory of a partition's tenant in the store. */
  Path tenantOf(Path partition) {
    return store.resolve(store.relativize(partition).getName(0));
  }

  /** The lane of a partition. A tenant's directory is no lane, even if it is named like one. */
  public Lane laneOf(Path partition) {
    Path parent = requireNonNull(partition.getParent());
    return parent.equals(tenantOf(partition)) ? Lane.ONLY : Lane.named(parent).orElse(Lane.ONLY);
  }

  /** Groups partitions by their lanes, in the same order. */
  public Collection<List<PartitionPages>> byLane(List<PartitionPages> partitions) {
    return partitions.stream()
        .collect(
            Collectors.groupingBy(
                each -> laneOf(each.directory()), TreeMap::new, Collectors.toList()))
        .values();
  }

  private Path file(Path partition) {
    return root.resolve(store.relativize(partition));
  }

  /**
   * Applies a function to a partition's rollup; empty if its file is missing or unreadable.
   *
   * @param inMemory an earlier result of {@link #growing}
   */
  public <T> Optional<T> read(
      Map<Path, Rollup<H>> inMemory, Path partition, Function<Rollup<H>, Optional<T>> reader) {
    Rollup<H> rollup = inMemory.get(partition);
    try {
      return rollup != null
          ? reader.apply(rollup)
          : RollupFile.read(file(partition), format, reader);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException | StorageException e) {
      if (unreadable.add(partition)) {
        LOG.warn("cannot read rollup {}; it will be rebuilt: {}", file(partition), e.toString());
      }
      return Optional.empty();
    }
  }

  Optional<Coverage> coverage(Path partition) {
    return read(growing, partition, rollup -> Optional.of(rollup.coverage()));
  }

  /** Applies a function to the rollup of a thinned partition; empty if it has none. */
  <T> Optional<T> readFrozen(PartitionReader thinned, Function<Rollup<H>, Optional<T>> reader) {
    return frozen.read(thinned, format, reader);
  }

  /** Writes a final rollup into the directory of a partition that is being thinned. */
  public void freeze(Rollup<H> whole, Path directory) throws IOException {
    RollupFile.write(directory.resolve(format.frozenName()), format, whole);
  }

  /** Stores a rollup that can still grow: in memory if it fits, and otherwise in its file. */
  public synchronized void putGrowing(Path partition, Rollup<H> rollup) throws IOException {
    Map<Path, Rollup<H>> next = new HashMap<>(growing);
    next.put(partition, rollup);
    next = Rollup.pruneToFit(next, format.summaries());
    long allBytes =
        ProcessBudget.MEMORY.usedBytes(MEMORY_TAG) + sizeBytes(next) - sizeBytes(growing);
    if (Rollup.fit(next.values(), format.summaries()) && allBytes <= ALL_GROWING_BYTES) {
      setGrowing(next);
    } else {
      write(partition, rollup.pruneOlder(format.summaries()));
    }
  }

  private void setGrowing(Map<Path, Rollup<H>> next) {
    growing = next;
    memory.set(sizeBytes(next));
  }

  private long sizeBytes(Map<Path, Rollup<H>> rollups) {
    return rollups.values().stream().mapToLong(Rollup::sizeBytes).sum();
  }

  /** Rewrites a final rollup without its large parts of the narrowest width, if it has any. */
  void pruneNarrowest(PartitionReader partition) throws IOException {
    Optional<Rollup<H>> smaller =
        read(
            growing,
            partition.directory(),
            rollup ->
                Optional.of(rollup.pruneNarrowest(format.summaries().partBytesPerRow()))
                    .filter(pruned ->
                        pruned.coverage().isWhole(partition)
                            && pruned.sizeBytes() < rollup.sizeBytes())
                    .map(Rollup::load));
    if (smaller.isPresent()) {
      write(partition.directory(), smaller.get());
    }
  }

  public void write(Path partition, Rollup<H> rollup) throws IOException {
    RollupFile.write(file(partition), format, rollup);
    removeGrowing(partition);
  }

  public void delete(Path partition) throws IOException {
    removeGrowing(partition);
    deleteFile(partition);
  }

  public void deleteFile(Path partition) throws IOException {
    var _ = Files.deleteIfExists(file(partition));
    unreadable.remove(partition);
  }

  private synchronized void removeGrowing(Path partition) {
    if (growing.containsKey(partition)) {
      setGrowing(Map.copyOf(Maps.filterKeys(growing, other -> !other.equals(partition))));
    }
  }

  /** Deletes the files that could not be read, and passes their partitions to a consumer. */
  void deleteUnreadable(Consumer<Path> partitions) throws IOException {
    for (Path partition : Set.copyOf(unreadable)) {
      deleteFile(partition);
      partitions.accept(partition);
    }
  }

  /** Deletes the rollups of the tenants that have none of these partitions. */
  synchronized void retainTenantsOf(Set<Path> partitions) throws IOException {
    setGrowing(Map.copyOf(Maps.filterKeys(growing, partitions::contains)));
    Set<Path> retained = new HashSet<>(Set.of(root.resolve(MANIFESTS)));
    partitions.forEach(partition -> retained.add(file(tenantOf(partition))));
    for (Path tenant : Files.isDirectory(root) ? FileLinks.children(root) : List.<Path>of()) {
      if (!retained.contains(tenant)) {
        deleteFiles(tenant, _ -> true);
      }
    }
  }

  /** Deletes a tenant's files, except those of some partitions. Lists all of them. */
  void retain(Path tenant, Set<Path> partitions) throws IOException {
    deleteFiles(file(tenant), file -> !partitions.contains(store.resolve(root.relativize(file))));
  }

  /** Writes the rollups that are in memory, before the store is closed. */
  synchronized void save() throws IOException {
    memory.close();
    for (Map.Entry<Path, Rollup<H>> open : growing.entrySet()) {
      RollupFile.write(file(open.getKey()), format, open.getValue().pruneOlder(format.summaries()));
    }
  }

  /** Deletes the files below a directory, if it exists, that pass a test. */
  public static void deleteFiles(Path directory, Predicate<Path> isDeleted) throws IOException {
    if (!Files.isDirectory(directory)) {
      return;
    }
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path file : all.filter(isDeleted).filter(Files::isRegularFile).toList()) {
        Files.delete(file);
      }
    } catch (UncheckedIOException e) {
      throw new IOException("cannot list the rollup files in " + directory, e);
    }
  }
}
