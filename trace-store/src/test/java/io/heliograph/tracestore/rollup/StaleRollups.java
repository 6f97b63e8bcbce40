package io.heliograph.tracestore.rollup;

import io.heliograph.storage.rollup.FrozenRollups;
import io.heliograph.storage.rollup.Rollup;
import io.heliograph.storage.rollup.RollupDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Leaves service rollups as a conversion does. */
public final class StaleRollups {

  private StaleRollups() {}

  /** Gives a file the generation 0, and drops its large parts. */
  public static void rewrite(Path store, Path file) throws IOException {
    RollupDirectory<ServiceHeader> rollups = ServiceRollups.files(store, new FrozenRollups(store));
    Path partition = store.resolve(rollups.root().relativize(file));
    Rollup<ServiceHeader> rollup =
        rollups.read(Map.of(), partition, one -> Optional.of(one.prune(0.5).load())).orElseThrow();
    rollups.write(partition, rollup.withHeader(rollup.header().with(0, rollup.header().keys())));
  }
}
