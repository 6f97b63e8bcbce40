package io.heliograph.storage.rollup;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Maps;
import io.heliograph.storage.engine.stripe.NewPage;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.search.TimeRange;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The rollups of one kind: in memory while they grow, and otherwise in files. {@link #view} and
 * {@link #summarize} are thread-safe; the other methods are confined to one thread at a time.
 */
final class KindRollups<S> {

  private static final Pattern ID = Pattern.compile("[a-z][a-z0-9-]*");

  private final KindFormat<S> format;
  private final Path root;
  private final RollupDirectory<Integer> files;

  /** The rollups in memory, by partition directory. The map is replaced, never changed. */
  private volatile Map<Path, Rollup<Integer>> growing = Map.of();

  private volatile boolean isInDemand;

  private final PendingSummaries<PageExtract<S>> pending = new PendingSummaries<>();

  /** The rollups in memory and the pending pages at one moment. Immutable. */
  record View<S>(
      KindRollups<S> rollups,
      PendingSummaries<PageExtract<S>> pending,
      Map<Path, Rollup<Integer>> growing) {

    /**
     * Applies a function to a partition's rollup, which includes the pending pages if one of them
     * overlaps a range. Empty if it has none.
     */
    <T> Optional<T> read(
        PartitionPages partition, TimeRange range, Function<Rollup<Integer>, Optional<T>> reader) {
      return withPending(partition, range)
          .flatMap(reader)
          .or(() -> rollups.read(growing, partition.directory(), reader));
    }

    private Optional<Rollup<Integer>> withPending(PartitionPages partition, TimeRange range) {
      if (!pending.overlaps(partition.directory(), range)
          || partition.partition().isEvicted()
          || rollups.isWhole(partition.partition())) {
        return Optional.empty();
      }
      try {
        List<PageAddress> pages = partition.pages(Candidates.ALL);
        return Optional.of(
            new KindBuilder<>(this, partition, prefix(partition, pages)).withPending(pages));
      } catch (CorruptFileException e) {
        // The scan that replaces the rollup reports the corrupt index.
        return Optional.empty();
      }
    }

    /** The partition's rollup, if it is that of the first of these pages. */
    Optional<Rollup<Integer>> prefix(PartitionPages partition, List<PageAddress> pages) {
      return rollups.read(
          growing,
          partition.directory(),
          found ->
              found.coverage().isPrefixOf(pages) ? Optional.of(found.load()) : Optional.empty());
    }
  }

  /**
   * @param store the store's directory
   * @param parent the directory of all kinds
   */
  KindRollups(RollupKind<S> kind, Path store, Path parent) {
    checkArgument(ID.matcher(kind.id()).matches(), "invalid rollup ID: %s", kind.id());
    this.format = new KindFormat<>(kind);
    this.root =
        parent.resolve(
            directoryName(kind) + (kind.definition() == 0 ? "" : "." + kind.definition()));
    this.files = new RollupDirectory<>(store, root, format);
    this.isInDemand = !kind.isOnDemand() || Files.isDirectory(root);
  }

  static String directoryName(RollupKind<?> kind) {
    return kind.id() + "." + kind.version();
  }

  /** Whether to build the rollups. Those of an earlier run show that a query has asked for them. */
  boolean isInDemand() {
    return isInDemand;
  }

  /** Records that a query has asked for the rollups. Thread-safe. */
  void demand() {
    isInDemand = true;
  }

  KindFormat<S> format() {
    return format;
  }

  Path root() {
    return root;
  }

  /**
   * An update publishes a rollup before it removes its pending pages, so the view has each page.
   */
  View<S> view() {
    return new View<>(this, pending.snapshot(), growing);
  }

  PendingSummaries<?> pending() {
    return pending;
  }

  /**
   * @param times a copy of the times of the page's rows
   */
  void summarize(NewPage page, LongColumn times) {
    if (page.page().canMatch(format.kind().pages())) {
      pending.add(
          page,
          () -> new PageExtract<>(format.kind(), page.columns(), times),
          PageExtract::heldBytes);
    }
  }

  private <T> Optional<T> read(
      Map<Path, Rollup<Integer>> inMemory,
      Path partition,
      Function<Rollup<Integer>, Optional<T>> reader) {
    Rollup<Integer> rollup = inMemory.get(partition);
    return rollup != null ? reader.apply(rollup) : files.read(partition, reader);
  }

  /** Whether the rollup of a partition is final. */
  boolean isWhole(PartitionReader partition) {
    return partition.state().isClosed()
        && read(growing, partition.directory(), rollup -> Optional.of(rollup.coverage()))
            .filter(coverage -> coverage.isWhole(partition))
            .isPresent();
  }

  /** Freezes a partition's final rollup; returns false if it has none. Thread-safe. */
  boolean freezeIfWhole(PartitionReader partition, Path directory) throws IOException {
    Optional<Rollup<Integer>> whole =
        files.read(
            partition.directory(),
            found ->
                Optional.of(found)
                    .filter(_ -> found.coverage().isWhole(partition))
                    .map(Rollup::load));
    if (whole.isPresent()) {
      freeze(whole.get(), directory);
    }
    return whole.isPresent();
  }

  void freeze(Rollup<Integer> whole, Path directory) throws IOException {
    FrozenRollups.write(
        directory.resolve(directoryName(format.kind())),
        format,
        whole.prune(format.kind().frozenPartBytesPerRow()));
  }

  /** Stores a rollup that can still grow: in memory if it fits, and otherwise in its file. */
  void putGrowing(Path partition, Rollup<Integer> rollup) throws IOException {
    Map<Path, Rollup<Integer>> next = new HashMap<>(growing);
    next.put(partition, rollup);
    if (!fits(next)) {
      next.replaceAll((_, each) -> each.pruneOlder(format));
    }
    if (fits(next)) {
      growing = next;
    } else {
      write(partition, rollup.pruneOlder(format));
    }
  }

  private static boolean fits(Map<Path, Rollup<Integer>> rollups) {
    return rollups.values().stream().mapToLong(Rollup::sizeBytes).sum() <= Rollup.GROWING_BYTES;
  }

  void write(Path partition, Rollup<Integer> rollup) throws IOException {
    files.write(partition, rollup);
    retainGrowing(other -> !other.equals(partition));
  }

  void delete(Path partition) throws IOException {
    retainGrowing(other -> !other.equals(partition));
    files.delete(partition);
  }

  void deleteUnreadable(Consumer<Path> partitions) throws IOException {
    files.deleteUnreadable(partitions);
  }

  void retain(Set<Path> partitions) throws IOException {
    retainGrowing(partitions::contains);
    pending.retain(partitions);
    files.retain(partitions, Set.of());
  }

  private void retainGrowing(Predicate<Path> isRetained) {
    growing = Map.copyOf(Maps.filterKeys(growing, isRetained::test));
  }

  void save() throws IOException {
    for (Map.Entry<Path, Rollup<Integer>> open : growing.entrySet()) {
      files.write(open.getKey(), open.getValue().pruneOlder(format));
    }
  }
}
