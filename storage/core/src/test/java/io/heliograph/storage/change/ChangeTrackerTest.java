package io.heliograph.storage.change;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ChangeTrackerTest {

  private static final long SECOND = 1_000_000_000L;
  private static final long HOUR = 3_600 * SECOND;

  private final ChangeTracker tracker = new ChangeTracker();

  private void add(long... times) {
    WrittenTimes written = new WrittenTimes();
    for (long time : times) {
      written.add(time);
    }
    tracker.added("a", written);
  }

  @Test
  void late_item_does_not_mark_the_time_between_it_and_the_others() {
    add(HOUR);
    long version = tracker.version("a");
    add(9 * HOUR, 2 * HOUR, 9 * HOUR + SECOND);

    DataChanges changes = tracker.since("a", version);

    assertThat(changes.times().asRanges())
        .containsExactly(Range.singleton(2 * HOUR), Range.closed(9 * HOUR, 9 * HOUR + SECOND));
    assertThat(changes.hasRemovals()).isFalse();
    assertThat(tracker.since("a", changes.version()).times().asRanges()).isEmpty();
    assertThat(tracker.since("b", version).times().asRanges()).isEmpty();
  }

  @Test
  void removal_concerns_its_tenant_and_a_reset_all() {
    tracker.removed("a", 1, 2);
    assertThat(tracker.since("a", 0).hasRemovals()).isTrue();
    assertThat(tracker.since("b", 0).hasRemovals()).isFalse();

    long version = tracker.version("b");
    tracker.reset();
    assertThat(tracker.since("b", version).times().asRanges()).containsExactly(Range.all());
  }

  @Test
  void no_change_is_lost_when_ranges_are_merged() {
    SplittableRandom random = Seeds.random("ChangeTrackerTest");
    List<Long> versions = new ArrayList<>();
    List<long[]> writes = new ArrayList<>();
    for (int i = 0; i < 1_000; i++) {
      versions.add(tracker.version("a"));
      writes.add(
          random.longs(1 + random.nextInt(12)).map(any -> any >> random.nextInt(30)).toArray());
      add(writes.getLast());
    }
    for (int from = 0; from < writes.size(); from += 37) {
      DataChanges changes = tracker.since("a", versions.get(from));
      assertThat(changes.times().asRanges().size()).isLessThanOrEqualTo(256);
      for (long[] write : writes.subList(from, writes.size())) {
        assertThat(Arrays.stream(write).allMatch(changes.times()::contains)).isTrue();
      }
    }
  }

  @Test
  void recent_changes_stay_precise_after_a_day_of_ingest() {
    long version = 0;
    for (long time = 0; time < 24 * HOUR; time += 10 * SECOND) {
      add(time);
      long now = tracker.version("a");
      version = time == 23 * HOUR ? now : version;
    }

    assertThat(tracker.since("a", version).times().span().lowerEndpoint())
        .isGreaterThan(23 * HOUR - HOUR / 4);
  }
}
