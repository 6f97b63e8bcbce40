package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Crashes at every operation of a deletion. Afterwards exactly the deletions in the log have been
 * applied, whether or not they were acknowledged.
 */
class DeletionCrashTest {

  private static final int CRASHES = Rounds.of(30, 150);
  private static final int STEPS = 80;
  private static final String TENANT = "tenant";

  /** The data that was sent and deleted. */
  private static final class History {

    private final StoreHarness harness;

    History(StoreHarness harness) {
      this.harness = harness;
    }

    void send(int number) {
      long now = harness.clock.unixNanos();
      harness.send(
          TENANT, Points.counter("service-" + number % 4, "requests", Points.point(now, number)));
    }

    void delete(SplittableRandom random) {
      Filter filter =
          Filter.equal(Field.intrinsic("service"), Value.of("service-" + random.nextInt(4)));
      long end = harness.clock.unixNanos() - random.nextLong(Duration.ofHours(6).toNanos());
      long start = end - random.nextLong(Duration.ofHours(24).toNanos());
      var _ = harness.delete(TENANT, filter, start, end);
    }
  }

  @Test
  void store_afterPowerLossAtAnyOperation_lacksWhatWasDeletedAndNothingElse() {
    SplittableRandom random =
        Seeds.random("store_afterPowerLossAtAnyOperation_lacksWhatWasDeletedAndNothingElse");
    FaultFileSystem whole = FaultFileSystem.create();
    long scenario = random.nextLong();
    run(whole, 0, scenario);
    // The first operations open the store; MetricStoreCrashTest stops there.
    long opened = openingOperations();
    for (int crash = 0; crash < CRASHES; crash++) {
      FaultFileSystem stopped = FaultFileSystem.create();
      stopped.failOperation(random.nextLong(opened, whole.operations()), DiskFault.CRASH);
      History history = run(stopped, opened, scenario);
      FaultFileSystem left =
          random.nextInt(4) == 0 ? stopped.processKill() : stopped.powerLoss(random.nextLong());
      requireConsistent(history, left);
    }
  }

  private static long openingOperations() {
    FaultFileSystem files = FaultFileSystem.create();
    StoreHarness opened = new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics"));
    assertThat(opened.log).isEmpty();
    return files.operations();
  }

  /** Runs until the file system crashes. */
  private static History run(FaultFileSystem files, long opened, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    History history =
        new History(new StoreHarness(StoreHarness.CONFIG, () -> files.path("/metrics")));
    assertThat(files.operations()).isGreaterThanOrEqualTo(opened);
    try {
      for (int i = 0; i < STEPS && !files.hasCrashed(); i++) {
        history.send(i);
        if (random.nextInt(8) == 0) {
          history.delete(random);
        }
        history.harness.clock.advance(Duration.ofMinutes(random.nextInt(30)));
        history.harness.tick();
      }
    } catch (StorageUnavailableException | IllegalStateException e) {
      assertThat(files.hasCrashed()).as("crashed, not failed: %s", e).isTrue();
    }
    return history;
  }

  private static void requireConsistent(History history, FaultFileSystem left) {
    StoreHarness harness = history.harness;
    try (MetricStore recovered =
        StoreHarness.recovered(
            StoreHarness.CONFIG, left.path("/metrics"), harness.clock, harness.log)) {
      assertThat(StoreHarness.read(recovered, TENANT, StoreHarness.everything()))
          .isEqualTo(harness.model(TENANT).series());
    }
  }
}
