package io.heliograph.query.cache;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import io.heliograph.testkit.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class WindowBucketsRandomizedTest {

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();
  private static final long DAY = Duration.ofDays(1).toNanos();

  private final SplittableRandom random = Seeds.random("WindowBucketsRandomizedTest");

  @Test
  void parts_contain_each_nanosecond_of_the_window_once() {
    for (int i = 0; i < 500; i++) {
      long start = random.nextLong(1, 30_000 * DAY);
      long end = start + random.nextLong(40 * MINUTE, 90 * DAY);
      WindowBuckets buckets = WindowBuckets.of(start, end).orElseThrow();

      assertCovered(start, end);
      assertCovered(buckets.headEndUnixNanos(), buckets.tailStartUnixNanos());
      assertCovered(buckets.headEndUnixNanos() - 1, buckets.tailStartUnixNanos() + 1);
    }
  }

  private static void assertCovered(long start, long end) {
    List<Range<Long>> parts = parts(start, end);
    long next = start;
    for (Range<Long> part : parts) {
      assertThat(part.lowerEndpoint()).isEqualTo(next);
      next = part.upperEndpoint() + 1;
    }
    assertThat(next).isEqualTo(end + 1);
    assertThat(parts).hasSizeLessThan(16);
  }

  @Test
  void refreshes_of_a_day_evaluate_under_three_percent_of_it_on_average() {
    long start = random.nextLong(DAY, 30_000 * DAY);
    int refreshes = 24 * 60;
    long evaluatedNanos = 0;
    for (int i = 0; i < refreshes; i++) {
      List<Range<Long>> earlier = parts(start, start + DAY);
      start += MINUTE;
      for (Range<Long> part : parts(start, start + DAY)) {
        evaluatedNanos += earlier.contains(part) ? 0 : part.upperEndpoint() - part.lowerEndpoint();
      }
    }
    assertThat(evaluatedNanos / refreshes).isLessThan(DAY * 3 / 100);
  }

  private static List<Range<Long>> parts(long start, long end) {
    return WindowBuckets.of(start, end).orElseThrow().parts();
  }
}
