package io.heliograph.tracestore.rollup;

import io.heliograph.storage.partition.PartitionReader;
import io.heliograph.storage.rollup.PartitionPages;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupDirectory;
import io.heliograph.storage.rollup.RollupView;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.join.TraceHashes;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A tenant's service rollups at one moment. Immutable.
 *
 * @param growing the rollups in memory, by partition directory
 * @param needsCalls whether a rollup whose calls are stale counts as missing
 */
public record ServiceView(
    RollupDirectory<ServiceHeader> files,
    Map<Path, Rollup<ServiceHeader>> growing,
    RollupManifest manifest,
    boolean needsCalls,
    TraceHashes hashes,
    NewPages newPages)
    implements RollupView<ServiceHeader> {

  /**
   * Returns a view without the rollups whose calls are stale; see {@link RollupManifest#validate}.
   */
  ServiceView ofCalls(List<PartitionReader> partitions) {
    return ofCalls(manifest.validate(partitions));
  }

  ServiceView ofCalls(RollupManifest valid) {
    return new ServiceView(files, growing, valid, true, hashes, newPages);
  }

  @Override
  public long generation(Path partition) {
    return manifest.generation(partition);
  }

  @Override
  public boolean isWhole(PartitionPages pages) {
    return read(pages.directory(), rollup -> Optional.of(rollup.coverage()))
        .filter(coverage -> coverage.isWhole(pages.partition()))
        .isPresent();
  }

  @Override
  public <T> Optional<T> read(
      PartitionPages pages, TimeRange range, Function<Rollup<ServiceHeader>, Optional<T>> reader) {
    return read(pages.directory(), reader);
  }

  <T> Optional<T> read(Path partition, Function<Rollup<ServiceHeader>, Optional<T>> reader) {
    return files.read(
        growing,
        partition,
        rollup ->
            !needsCalls || manifest.isCurrent(partition, rollup)
                ? reader.apply(rollup)
                : Optional.empty());
  }
}
