package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongMergeTest {

  private static final String TENANT = "tenant";

  /** Files are numbered when they are created, which shows the order of the merges. */
  @Test
  void increments_areMergedDuringALongSealing() {
    Path directory = FaultFileSystem.create().path("/metrics");
    Deque<Runnable> background = new ArrayDeque<>();
    MetricStoreConfig config = MetricStoreConfig.DEFAULT;
    StoreHarness harness = new StoreHarness(config, () -> directory, background::add);
    long now = harness.clock.unixNanos();
    NumberDataPoint[] points =
        IntStream.range(0, 1 << 14)
            .mapToObj(i -> Points.point(now, i, RandomMetrics.text("id", "" + i)))
            .toArray(NumberDataPoint[]::new);
    harness.append(harness.frame(TENANT, Points.gauge("a", "first", points)));
    // The sealing reaches this series last, and then creates a second block for it.
    harness.append(
        harness.frame(
            TENANT, Points.gauge("a", "second", Points.point(now - Windows.SHORT_NANOS, 1))));
    harness.pass(Duration.ofHours(2));
    background.remove().run();
    Runnable compaction = background.remove();
    for (int i = 0; i < 8; i++) {
      harness.send(TENANT, Points.gauge("a", "new", Points.point(harness.clock.unixNanos(), i)));
      harness.pass(config.checkpointInterval());
      harness.tick();
      background.remove().run();
    }

    compaction.run();

    assertThat(
            new ManifestFile(directory)
                .read().blocks().stream()
                    .sorted(Comparator.comparingLong(BlockEntry::file))
                    .map(BlockEntry::kind))
        .containsExactly(BlockKind.SEALED, BlockKind.INCREMENT, BlockKind.SEALED);
  }
}
