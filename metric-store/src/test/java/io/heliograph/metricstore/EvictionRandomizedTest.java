package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.metricstore.state.BlockVerifier;
import io.heliograph.storage.Retention;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two stores consume the same log, with late points and deletions. One keeps its blocks. The other
 * evicts them, to its own objects or the first store's, is killed, and often cannot read them.
 */
@Tag("slow")
class EvictionRandomizedTest {

  private static final int FRAMES = Integer.getInteger("heliograph.test.evictionFrames", 600);
  private static final int TENANTS = 2;

  private final FileObjects objects = new FileObjects();

  /** The bytes of every block that either store ever had, except for the sequence number. */
  private final Map<String, ByteBuffer> contents = new HashMap<>();

  /** The item count of each block of the store that does not evict, by name. */
  private final Map<String, Long> items = new HashMap<>();

  private final VirtualClock clock = new VirtualClock(StoreHarness.START);
  private FaultFileSystem files = FaultFileSystem.create();

  private static MetricStoreConfig config(Duration checkpointInterval) {
    return new MetricStoreConfig(
        new Retention(Duration.ofHours(60), 1L << 40),
        checkpointInterval,
        1L << 20,
        10_000,
        10_000,
        TENANTS,
        Duration.ofHours(1),
        4_000);
  }

  private MetricStore open() {
    return MetricStore.open(
        config(Duration.ofMinutes(25)), files.path("/metrics"), clock, Runnable::run, objects);
  }

  @Test
  void store_thatEvicts_hasTheUnitsAndAnswersOfOneThatDoesNot() throws IOException {
    SplittableRandom random =
        Seeds.random("store_thatEvicts_hasTheUnitsAndAnswersOfOneThatDoesNot");
    List<IngestFrame> log = SameLogTest.log(random, false, FRAMES);
    MetricStore calm =
        MetricStore.open(
            config(Duration.ofHours(1)),
            FaultFileSystem.create().path("/metrics"),
            clock,
            Runnable::run);
    MetricStore evicting = open();
    for (int end = 20; end <= FRAMES; end += 20) {
      boolean isUnavailable = end % 200 >= 60 && end < FRAMES;
      SplittableRandom outage = random.split();
      objects.isUnavailable = () -> isUnavailable && outage.nextInt(20) > 0;
      SameLogTest.apply(calm, clock, log, end - 20, end);
      SameLogTest.apply(evicting, clock, log, evicting.consumer().passedOffset(0), end);
      offer(calm, evicting, random);
      if (end % 200 == 0 || end == FRAMES) {
        objects.isUnavailable = () -> false;
        requireTheSame(calm, evicting, random);
      } else if (random.nextInt(3) == 0) {
        files = files.powerLoss(random.nextLong());
        int requests = objects.requests.get();
        evicting = open();
        assertThat(objects.requests).hasValue(requests);
      }
    }
    List<String> corruptions = new ArrayList<>();
    assertThat(BlockVerifier.verify(files.path("/metrics"), corruptions::add)).isPositive();
    assertThat(corruptions).isEmpty();
  }

  private void offer(MetricStore calm, MetricStore evicting, SplittableRandom random)
      throws IOException {
    for (SealedUnit unit : calm.sealedStore().sealed()) {
      requireKnownContent(unit);
      Long before = items.put(unit.tenant() + unit.name(), unit.items());
      assertThat(unit.items()).isLessThanOrEqualTo(before == null ? Long.MAX_VALUE : before);
      if (random.nextBoolean()) {
        objects.upload(calm, unit);
      }
    }
    for (SealedUnit unit : evicting.sealedStore().sealed()) {
      if (unit.remote().isEmpty()) {
        requireKnownContent(unit);
        if (random.nextInt(4) > 0) {
          objects.evict(evicting, unit);
        }
      }
    }
  }

  private void requireKnownContent(SealedUnit unit) throws IOException {
    ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(unit.path())).putLong(8, 0);
    assertThat(contents.computeIfAbsent(FileObjects.key(unit), absent -> bytes))
        .as("content of %s", unit)
        .isEqualTo(bytes);
  }

  private void requireTheSame(MetricStore calm, MetricStore evicting, SplittableRandom random) {
    calm.checkpoint();
    evicting.checkpoint();
    assertThat(units(evicting)).isEqualTo(units(calm)).isNotEmpty();
    assertThat(evicting.sealedStore().sealed().stream().map(unit -> unit.tenant() + unit.name()))
        .doesNotHaveDuplicates();
    assertThat(evicting.statistics().failure()).isEmpty();
    objects.evictAll(evicting);
    RandomFilters filters = new RandomFilters(random);
    for (String tenant : calm.tenants()) {
      requireTheSame(calm, evicting, tenant, StoreHarness.everything());
      for (int i = 0; i < 3; i++) {
        long end = clock.unixNanos() - random.nextLong(Duration.ofDays(1).toNanos());
        long start = end - random.nextLong(Duration.ofDays(2).toNanos());
        SeriesQuery query = new SeriesQuery(filters.next(), start, end, Integer.MAX_VALUE, true);
        requireTheSame(calm, evicting, tenant, query);
      }
    }
  }

  private static void requireTheSame(
      MetricStore calm, MetricStore evicting, String tenant, SeriesQuery query) {
    assertThat(StoreHarness.read(evicting, tenant, query))
        .isEqualTo(StoreHarness.read(calm, tenant, query));
  }

  private static List<String> units(MetricStore store) {
    return store.sealedStore().sealed().stream()
        .map(unit -> FileObjects.key(unit) + " " + unit.sizeBytes() + " " + unit.isFinal())
        .sorted()
        .toList();
  }
}
