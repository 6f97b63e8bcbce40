package io.heliograph.tracestore.rollup;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Sets;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.Rollup;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records which spans the calls in a tenant's rollups were found among. A call can depend on spans
 * in other partitions, so a rollup's own {@link Coverage} cannot show that its calls are current.
 * See docs/format/rollup.md. Immutable.
 *
 * @param joinedOffset the calls were found among all spans below this log offset
 * @param generation the number of updates so far
 * @param partitions by directory
 */
record RollupManifest(long joinedOffset, long generation, Map<Path, Entry> partitions) {

  static final RollupManifest EMPTY = new RollupManifest(0, 0, Map.of());

  /** The largest partition whose rollup is rebuilt because another partition was dropped. */
  private static final long REBUILT_ROWS_MAX = 1 << 18;

  /**
   * A partition.
   *
   * @param rows the rows of its pages that begin below the joined offset
   * @param generation that of its rollup; 0 if it has none whose calls are current
   * @param dependencies the partitions that have other spans of its traces
   */
  record Entry(long rows, long generation, Set<Path> dependencies) {

    static final Entry NONE = new Entry(0, 0, Set.of());

    Entry {
      dependencies = Set.copyOf(dependencies);
    }
  }

  RollupManifest {
    partitions = Map.copyOf(partitions);
  }

  private Entry entry(Path partition) {
    return partitions.getOrDefault(partition, Entry.NONE);
  }

  long generation(Path partition) {
    return entry(partition).generation();
  }

  /** Whether a partition is expected to have a rollup whose calls are current. */
  boolean hasCalls(Path partition) {
    return entry(partition).generation() != 0;
  }

  boolean isCurrent(Path partition, Rollup<ServiceHeader> rollup) {
    return hasCalls(partition) && entry(partition).generation() == rollup.header().generation();
  }

  /**
   * Compares the manifest with the tenant's partitions, and returns it without the rollups whose
   * calls depend on deleted spans. If spans appeared below the joined offset, as after a restore,
   * all calls are stale.
   */
  RollupManifest validate(List<PartitionReader> current) {
    Map<Path, Long> rows = new HashMap<>();
    current.forEach(each -> rows.put(each.directory(), rowsBelow(each, joinedOffset)));
    // The rows of a partition that was evicted or thinned before it was joined include some above
    // the offset.
    boolean hasGrown =
        current.stream()
            .filter(each ->
                !(each.isEvicted() || each.isThinned()) || each.state().endOffset() <= joinedOffset)
            .map(PartitionReader::directory)
            .anyMatch(directory -> rows.getOrDefault(directory, 0L) > entry(directory).rows());
    Map<Path, Entry> valid = new HashMap<>();
    for (PartitionReader partition : current) {
      Entry entry = entry(partition.directory());
      boolean isStale =
          hasGrown
              || entry.dependencies().stream().anyMatch(other -> isStale(partition, other, rows));
      valid.put(partition.directory(), isStale ? Entry.NONE : entry);
    }
    return new RollupManifest(hasGrown ? 0 : joinedOffset, generation, valid);
  }

  /**
   * Retention drops a neighbor of every partition in the end. A rebuild each time would double the
   * cost of rollups, so the calls of a large or evicted partition keep their expired callees.
   */
  private boolean isStale(PartitionReader partition, Path dependency, Map<Path, Long> rows) {
    Long left = rows.get(dependency);
    return left == null
        ? !partition.isEvicted() && partition.state().rows() <= REBUILT_ROWS_MAX
        : left != entry(dependency).rows();
  }

  private static long rowsBelow(PartitionReader partition, long offset) {
    if (partition.id().startOffset() >= offset) {
      return 0;
    }
    // Thinning keeps the traces that have spans in other partitions, whose calls so stay current.
    if (partition.state().endOffset() <= offset || partition.isEvicted() || partition.isThinned()) {
      return partition.unthinnedRows();
    }
    try {
      return partition.pages().stream()
          .map(PageAddress::summary)
          .filter(page -> page.minLogOffset() < offset)
          .mapToLong(PageSummary::rowCount)
          .sum();
    } catch (CorruptFileException e) {
      // The scans of the partition report the corrupt index.
      return 0;
    }
  }

  /** Returns a copy in which a partition's calls are stale. */
  RollupManifest without(Path partition) {
    if (!hasCalls(partition)) {
      return this;
    }
    Map<Path, Entry> rest = new HashMap<>(partitions);
    rest.remove(partition);
    return new RollupManifest(joinedOffset, generation, rest);
  }

  /**
   * Returns the next generation of a {@linkplain #validate validated} manifest.
   *
   * @param changed the partitions whose rollups have that generation
   * @param dependencies the new dependencies of each partition
   */
  RollupManifest next(
      long offset,
      List<PartitionReader> current,
      Set<Path> changed,
      Map<Path, Set<Path>> dependencies) {
    Set<Path> directories = new HashSet<>();
    current.forEach(partition -> directories.add(partition.directory()));
    Map<Path, Entry> entries = new HashMap<>();
    for (PartitionReader partition : current) {
      Path directory = partition.directory();
      Entry known = entry(directory);
      Set<Path> all = known.dependencies();
      if (dependencies.containsKey(directory) || !directories.containsAll(all)) {
        all =
            Sets.intersection(
                Sets.union(all, dependencies.getOrDefault(directory, Set.of())), directories);
      }
      long next = changed.contains(directory) ? generation + 1 : known.generation();
      entries.put(directory, new Entry(rowsBelow(partition, offset), next, all));
    }
    entries.values().removeIf(Entry.NONE::equals);
    return new RollupManifest(offset, generation + 1, entries);
  }

  /**
   * @param store the directory to which the paths are written as relative
   */
  ByteOutput encode(Path store) {
    ByteOutput out = new ByteOutput(1 << 10);
    out.varint(joinedOffset);
    out.varint(generation);
    Map<Path, Integer> numbers = new LinkedHashMap<>();
    Stream.concat(
            partitions.keySet().stream(),
            partitions.values().stream().flatMap(entry -> entry.dependencies().stream()))
        .forEach(directory -> numbers.putIfAbsent(directory, numbers.size()));
    out.varint(numbers.size());
    numbers.keySet().forEach(directory -> out.string(store.relativize(directory).toString()));
    out.varint(partitions.size());
    partitions.forEach((directory, entry) -> {
      out.varint(requireNonNull(numbers.get(directory)));
      out.varint(entry.rows());
      out.varint(entry.generation());
      out.list(entry.dependencies(), other -> out.varint(requireNonNull(numbers.get(other))));
    });
    return out;
  }

  static RollupManifest decode(ByteInput in, Path store) {
    long joinedOffset = in.varint();
    long generation = in.varint();
    List<Path> numbered =
        Stream.generate(() -> store.resolve(in.string())).limit(in.count()).toList();
    Supplier<Path> path = () -> numbered.get(in.size());
    Map<Path, Entry> partitions = new HashMap<>();
    for (int left = in.count(); left > 0; left--) {
      partitions.put(
          path.get(),
          new Entry(
              in.varint(),
              in.varint(),
              Stream.generate(path).limit(in.count()).collect(Collectors.toSet())));
    }
    return new RollupManifest(joinedOffset, generation, partitions);
  }
}
