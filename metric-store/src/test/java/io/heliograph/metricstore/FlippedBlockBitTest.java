package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.state.BlockVerifier;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Flips each bit of a manifest, a sealed block and an increment in turn: {@code verify} names the
 * file, and the store fails to start, reports missing data or returns the correct result.
 */
class FlippedBlockBitTest {

  private static final String TENANT = "tenant";

  private final FaultFileSystem sound = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> sound.path("/metrics"));

  @Test
  @Tag("slow")
  void flipped_bit_is_reported_and_never_changes_a_result() throws IOException {
    send("a");
    harness.pass(Duration.ofHours(3));
    harness.store().checkpoint();
    send("b");
    harness.store().checkpoint();
    harness.store().close();
    assertThat(corruptions(sound)).isEmpty();
    List<Path> files = files();
    assertThat(files).hasSize(3);
    for (Path file : files) {
      long bits = Files.size(file) * 8;
      for (long bit = 0; bit < bits; bit++) {
        check(file, bit);
      }
    }
  }

  private void send(String service) {
    long now = harness.clock.unixNanos();
    harness.send(
        TENANT,
        Points.gauge(service, "temperature", Points.point(now, 21.5), Points.point(now + 1, 22)));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(sound.path("/metrics"))) {
      return all.filter(Files::isRegularFile).toList();
    }
  }

  private static List<String> corruptions(FaultFileSystem files) {
    List<String> corruptions = new ArrayList<>();
    int ignored = BlockVerifier.verify(files.path("/metrics"), corruptions::add);
    return corruptions;
  }

  private void check(Path file, long bit) {
    String description = "bit " + bit + " of " + file;
    FaultFileSystem corrupt = sound.processKill();
    corrupt.flipBit(corrupt.path(file.toString()), bit);
    assertThat(corruptions(corrupt)).as(description).first().asString().contains(file.toString());
    MetricStore store;
    try {
      store =
          MetricStore.open(
              StoreHarness.CONFIG, corrupt.path("/metrics"), harness.clock, merge -> {});
    } catch (StorageException rejected) {
      assertThat(rejected).as(description).hasMessageContaining(file.toString());
      return;
    }
    checkResult(store, description, file);
  }

  private void checkResult(MetricStore store, String description, Path file) {
    PointModel returned = new PointModel();
    SeriesReadResult answer = StoreHarness.read(store, TENANT, StoreHarness.everything(), returned);
    Map<PointModel.Key, NavigableMap<Long, ByteString>> truth = harness.model(TENANT).series();
    assertThat(truth).as(description).containsAllEntriesOf(returned.series());
    if (!returned.series().equals(truth)) {
      assertThat(Warning.texts(answer.statistics().warnings()))
          .as(description)
          .anyMatch(warning -> warning.contains(String.valueOf(file.getFileName())));
    }
  }
}
