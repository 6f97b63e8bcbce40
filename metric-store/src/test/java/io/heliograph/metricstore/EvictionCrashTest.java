package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.DiskFault;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** A machine crash or a disk error at each operation on an evicted block. */
class EvictionCrashTest {

  private final SplittableRandom random = Seeds.random("EvictionCrashTest");

  @Test
  void evict_stoppedAnywhere_leavesTheBlockOrItsStub() {
    atEachOperation(day -> {}, EvictedDay::evict, 6);
  }

  @Test
  void deletion_inAnEvictedBlock_stoppedAnywhere_completes() {
    atEachOperation(
        EvictedDay::evict,
        day -> {
          var _ = day.delete("a");
        },
        3);
  }

  @Test
  void merge_ofAPostponedDay_stoppedAnywhere_completes() {
    atEachOperation(
        day -> {
          day.evict();
          day.objects.isUnavailable = () -> true;
          day.send("c", day.begin, 1);
          day.pass(Duration.ofHours(2));
          var _ = day.delete("a");
          day.pass(Duration.ofHours(2));
          day.objects.isUnavailable = () -> false;
        },
        EvictedDay::idle,
        4);
  }

  /**
   * @param points the expected number of points in the single block that remains at the end
   */
  private void atEachOperation(
      Consumer<EvictedDay> before, Consumer<EvictedDay> step, long points) {
    EvictedDay whole = new EvictedDay();
    before.accept(whole);
    long first = whole.files.operations();
    step.accept(whole);
    long end = whole.files.operations();
    assertThat(end).isGreaterThan(first + 3);
    for (long operation = first; operation < end; operation++) {
      for (DiskFault fault : List.of(DiskFault.CRASH, DiskFault.IO_ERROR)) {
        EvictedDay day = new EvictedDay();
        before.accept(day);
        day.files.failOperation(operation, fault);
        try {
          step.accept(day);
        } catch (UncheckedIOException | StorageUnavailableException e) {
          assertThat(day.files.operations()).as("%s", e).isGreaterThanOrEqualTo(operation);
        }
        if (fault == DiskFault.IO_ERROR) {
          day.store().checkpoint();
          day.harness.requireAll();
        }
        requireRecovered(day, points);
        assertThat(day.unit().name()).isEqualTo(whole.unit().name());
      }
    }
  }

  private void requireRecovered(EvictedDay day, long points) {
    day.files =
        random.nextInt(4) == 0 ? day.files.processKill() : day.files.powerLoss(random.nextLong());
    assertThat(day.corruptions()).isEmpty();
    day.harness.restart();
    day.harness.requireAll();
    day.idle();
    day.harness.requireAll();
    assertThat(day.unit().items()).isEqualTo(points);
    assertThat(day.manifest().deletions()).isEmpty();
  }
}
