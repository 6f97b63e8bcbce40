package io.heliograph.promql.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SampleCursorTest {

  private final SplittableRandom random = Seeds.random("SampleCursorTest");

  @Test
  void firstAfter_isTheSameWhateverIndexIsExpected() {
    long[] times = {10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 110, 120};
    for (long time = 0; time <= 130; time += 5) {
      int expected = (int) Math.min(time / 10, times.length);
      assertThat(SampleCursor.firstAfter(times, time)).isEqualTo(expected);
      for (int guess = 0; guess <= times.length; guess++) {
        assertThat(SampleCursor.firstAfter(times, time, guess))
            .as("%s from %s", time, guess)
            .isEqualTo(expected);
      }
    }
    assertThat(SampleCursor.firstAfter(new long[0], 5, 0)).isZero();
  }

  @Test
  void cursor_matchesASearchInEitherDirection() {
    long[] times = random.longs(300, 0, 10_000).distinct().sorted().toArray();
    SampleCursor cursor = new SampleCursor(times);
    for (int i = 0; i < 1_000; i++) {
      long time = i < 300 ? i * 40L : random.nextLong(-100, 10_100);
      assertThat(cursor.firstAfter(time)).isEqualTo(SampleCursor.firstAfter(times, time));
    }
  }
}
