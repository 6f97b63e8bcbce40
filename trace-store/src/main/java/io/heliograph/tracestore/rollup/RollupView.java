package io.heliograph.tracestore.rollup;

import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.tracestore.join.TraceHashes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A tenant's rollups at one moment. A query takes its view before its snapshot, so that no rollup
 * in memory has counted spans that the snapshot lacks. Immutable.
 */
public final class RollupView {

  private final Map<Path, Rollup<ServiceHeader>> growing;
  private final RollupManifest manifest;
  private final ServiceFiles files;
  private final TraceHashes hashes;
  private final NewPages newPages;

  /**
   * @param growing the rollups in memory, by partition directory
   */
  RollupView(
      Map<Path, Rollup<ServiceHeader>> growing,
      RollupManifest manifest,
      ServiceFiles files,
      TraceHashes hashes,
      NewPages newPages) {
    this.growing = Map.copyOf(growing);
    this.manifest = manifest;
    this.files = files;
    this.hashes = hashes;
    this.newPages = newPages;
  }

  Map<Path, Rollup<ServiceHeader>> growing() {
    return growing;
  }

  RollupManifest manifest() {
    return manifest;
  }

  TraceHashes hashes() {
    return hashes;
  }

  NewPages newPages() {
    return newPages;
  }

  RollupView with(Map<Path, Rollup<ServiceHeader>> inMemory, RollupManifest next) {
    return new RollupView(inMemory, next, files, hashes, newPages);
  }

  /** Returns a view without the calls that are stale; see {@link RollupManifest#validate}. */
  RollupView validate(List<PartitionReader> partitions) {
    return with(growing, manifest.validate(partitions));
  }

  /** As {@link #read(Path, RedTable, Function)}, but also for a thinned partition. */
  <T> Optional<T> read(
      PartitionReader partition,
      RedTable table,
      Function<Rollup<ServiceHeader>, Optional<T>> reader) {
    return partition.isThinned()
        ? files.readFrozen(partition, reader)
        : read(partition.directory(), table, reader);
  }

  /**
   * Applies a function to the rollup of a partition directory.
   *
   * @return empty if there is no rollup, or if the table is that of calls and they are stale
   */
  <T> Optional<T> read(
      Path partition, RedTable table, Function<Rollup<ServiceHeader>, Optional<T>> reader) {
    Function<Rollup<ServiceHeader>, Optional<T>> ifCurrent =
        rollup ->
            table == RedTable.SPANS || manifest.isCurrent(partition, rollup)
                ? reader.apply(rollup)
                : Optional.empty();
    Rollup<ServiceHeader> inMemory = growing.get(partition);
    return inMemory != null
        ? ifCurrent.apply(inMemory)
        : files.rollups().read(partition, ifCurrent);
  }
}
