package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.SizeCutoff;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.state.BlockCatalog;
import io.heliograph.metricstore.write.HeadWriter;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.remote.RemoteObjects;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompactionRequestTest {

  private static final SizeCutoff CUTOFF = new SizeCutoff(Signal.METRICS, "shop", 1);

  private final Queue<Runnable> runs = new ArrayDeque<>();
  private Runnable duringRun = () -> {};

  @Test
  void requestDuringACompaction_startsAnotherAtTheNextTick(@TempDir Path directory) {
    DiskSpace disk =
        new DiskSpace(
            () -> {
              duringRun.run();
              return Long.MAX_VALUE;
            },
            0);
    RetentionGuard guard = new RetentionGuard(() -> Long.MAX_VALUE, disk);
    try (BlockCatalog catalog =
        BlockCatalog.open(
            directory,
            RemoteObjects.NONE,
            new PageCache(1 << 20),
            SeriesCapacity.UNLIMITED,
            ServiceRules.COMPILER,
            Inventory.NONE)) {
      HeadWriter heads =
          new HeadWriter(
              1 << 20, StoreHarness.CONFIG.retention(), guard, catalog, runs::add, runs::add);
      heads.cutOff(CUTOFF);
      duringRun = () -> heads.cutOff(CUTOFF);
      runs.remove().run();
      duringRun = () -> {};
      assertThat(runs).isEmpty();

      heads.retry(false);
      assertThat(runs).hasSize(1);

      runs.remove().run();
      heads.retry(false);
      assertThat(runs).isEmpty();
    }
  }
}
