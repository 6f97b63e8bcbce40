package io.heliograph.storage.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class CountsTest {

  private static final int NUMBERS = 1_000;

  private final AtomicLong bytes = new AtomicLong();

  @Test
  void numbers_in_any_order_are_counted() {
    SplittableRandom random = new SplittableRandom(1);
    long[] expected = new long[NUMBERS];
    Counts one = new Counts(bytes::addAndGet);
    Counts other = new Counts(bytes::addAndGet);
    for (int i = 0; i < 5_000; i++) {
      int number = random.nextInt(NUMBERS);
      expected[number] += i;
      (i % 2 == 0 ? one : other).add(number, i);
    }
    one.add(other);
    assertThat(one.total()).isEqualTo(5_000 * 4_999 / 2);
    for (int number = 0; number < NUMBERS; number++) {
      assertThat(one.at(number)).isEqualTo(expected[number]);
    }
  }

  @Test
  void only_the_range_that_occurs_takes_memory() {
    Counts counts = new Counts(bytes::addAndGet);
    counts.add(1_000_000_000, 1);
    counts.add(1_000_000_003, 1);
    assertThat(bytes).hasValueLessThan(100);
    assertThat(counts.at(0)).isZero();
    assertThat(counts.from()).isBetween(0, 1_000_000_000);
    assertThat(counts.to()).isGreaterThan(1_000_000_003);
  }

  @Test
  void memory_that_is_rejected_is_not_taken() {
    Counts counts =
        new Counts(more -> {
          if (bytes.addAndGet(more) > 1_000) {
            throw new IllegalStateException("no more");
          }
        });
    counts.add(0, 7);
    assertThatThrownBy(() -> counts.add(1_000_000, 1)).hasMessage("no more");
    assertThat(counts.total()).isEqualTo(7);
  }
}
