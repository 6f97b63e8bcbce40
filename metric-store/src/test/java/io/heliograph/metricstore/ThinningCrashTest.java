package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.metricstore.deletion.SeriesThinning;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Random thinning decisions and late points, on a store that is compared with a plain evaluation,
 * and on replicas that evict their blocks and lose power.
 */
class ThinningCrashTest {

  private static final int REPLICAS = Rounds.of(4, 60);
  private static final int STEPS = 100;
  private static final String TENANT = "tenant";

  private final SplittableRandom random = Seeds.random("ThinningCrashTest");
  private final Path directory = FaultFileSystem.create().path("/metrics");
  private final StoreHarness harness = new StoreHarness(StoreHarness.CONFIG, () -> directory);
  private final Map<Long, Set<SeriesRules>> decisions = new HashMap<>();

  @Test
  void replicas_thatEvictAndCrash_storeExactlyThePointsThatRulesKeep() {
    for (int step = 0; step < STEPS; step++) {
      for (int i = 0; i < 4; i++) {
        long time = harness.clock.unixNanos() - (random.nextInt(8) == 0 ? age() : i);
        harness.send(TENANT, Points.counter(service(), metric(), Points.point(time, step)));
      }
      if (random.nextInt(4) == 0) {
        thin();
      }
      harness.pass(Duration.ofMinutes(random.nextInt(1, 240)));
      harness.tick();
    }
    harness.pass(Duration.ofDays(2));
    harness.store().checkpoint();

    harness.requireAll();
    long kept = harness.model(TENANT).series().values().stream().mapToLong(Map::size).sum();
    assertThat(kept).isLessThan(harness.requests() * 9 / 10);
    assertThat(harness.store().sealedStore().sealed().stream().mapToLong(SealedUnit::items).sum())
        .isEqualTo(kept);
    for (int i = 0; i < REPLICAS; i++) {
      try (MetricStore replica = replay()) {
        assertThat(StoreHarness.read(replica, TENANT, StoreHarness.everything()))
            .isEqualTo(harness.model(TENANT).series());
        assertThat(units(replica)).isEqualTo(units(harness.store()));
        assertThat(replica.retention(TENANT)).isEqualTo(harness.store().retention(TENANT));
      }
    }
  }

  private long age() {
    return random.nextLong(4 * Windows.DAY_NANOS);
  }

  private String service() {
    return "service-" + random.nextInt(4);
  }

  private String metric() {
    return "metric-" + random.nextInt(2);
  }

  private void thin() {
    long now = harness.clock.unixNanos();
    long day = Windows.dayOf(now - age());
    String service = service();
    List<String> metrics = Stream.of(metric(), metric()).distinct().toList();
    SeriesThinning decision =
        new SeriesThinning(TENANT, day, ServiceRules.keeping(service), metrics, metrics);
    Set<SeriesRules> earlier = decisions.computeIfAbsent(day, _ -> new HashSet<>());
    if (earlier.size() < 2 && earlier.add(decision.rules())) {
      Filter others = Filter.not(Filter.equal(Field.intrinsic("service"), Value.of(service)));
      harness
          .model(TENANT)
          .delete(Filter.and(decision.filter(), others), day, day + Windows.DAY_NANOS);
    }
    harness.append(decision.frame(now));
  }

  /** Applies the log to a new store, which loses power at random operations. */
  private MetricStore replay() {
    FileObjects objects = new FileObjects();
    FaultFileSystem files = FaultFileSystem.create();
    while (true) {
      MetricStore store =
          MetricStore.open(
              StoreHarness.CONFIG,
              files.path("/metrics"),
              harness.clock,
              BlockThreads.of(Runnable::run),
              objects,
              RetentionGuard.none(),
              ServiceRules.COMPILER);
      files.failOperation(files.operations() + random.nextInt(400), DiskFault.CRASH);
      try {
        apply(store, objects, files);
      } catch (RuntimeException e) {
        assertThat(files.hasCrashed()).as("crashed, not failed: %s", e).isTrue();
      }
      if (!files.hasCrashed()) {
        files.clearFaults();
        return store;
      }
      files = files.powerLoss(random.nextLong());
    }
  }

  private void apply(MetricStore store, FileObjects objects, FaultFileSystem files) {
    int size = harness.log.size();
    for (int i = (int) store.consumer().checkpointedOffset(0);
        i < size && !files.hasCrashed();
        i++) {
      store.consumer().apply(harness.log.get(i), new LogPosition(0, i));
      store.consumer().tick(0, i + 1);
      if (random.nextInt(10) == 0) {
        objects.evictAll(store);
      }
    }
    store.checkpoint();
  }

  private static List<String> units(MetricStore store) {
    return store.sealedStore().sealed().stream().map(FileObjects::key).sorted().toList();
  }
}
