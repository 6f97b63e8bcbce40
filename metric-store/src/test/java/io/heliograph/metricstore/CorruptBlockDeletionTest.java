package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.MoreCollectors;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A deletion may need a corrupt index page that a query for the same points does not need. */
@Tag("slow")
class CorruptBlockDeletionTest {

  /** The size of a frame's header, so that no frame is skipped. */
  private static final int STEP_BYTES = 8;

  private static final Filter OF_SHOP = Filter.equal(Field.intrinsic("service"), Value.of("shop"));

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deletion_takesEffect_whicheverPageIsCorrupt(boolean isSealed) throws IOException {
    long sizeBytes = 1;
    for (long offset = 0; offset < sizeBytes; offset += STEP_BYTES) {
      FaultFileSystem files = FaultFileSystem.create();
      StoreHarness harness = new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));
      harness.send("a", Points.gauge("shop", "depth", Points.point(harness.clock.unixNanos(), 1)));
      harness.pass(Duration.ofHours(isSealed ? 3 : 0));
      harness.store().checkpoint();
      Path block = onlyBlock(files);
      sizeBytes = Files.size(block);
      files.flipBit(block, Byte.SIZE * offset);

      assertThat(harness.requestDeletion("a", OF_SHOP, 0, Long.MAX_VALUE))
          .as("outcome with corrupt byte %d", offset)
          .isCompleted();

      PointModel returned = new PointModel();
      var _ = StoreHarness.read(harness.store(), "a", StoreHarness.everything(), returned);
      assertThat(returned.series()).as("series with corrupt byte %d", offset).isEmpty();
    }
  }

  private static Path onlyBlock(FaultFileSystem files) throws IOException {
    try (Stream<Path> all = Files.walk(files.path("/metrics"))) {
      return all.filter(file -> BlockEntry.isBlockFile(String.valueOf(file.getFileName())))
          .collect(MoreCollectors.onlyElement());
    }
  }
}
