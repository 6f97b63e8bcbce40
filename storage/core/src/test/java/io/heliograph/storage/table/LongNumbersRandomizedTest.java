package io.heliograph.storage.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Keys of all kinds, compared with a map of the JDK. */
class LongNumbersRandomizedTest {

  private final SplittableRandom random = Seeds.random("LongNumbersRandomizedTest");

  /** Many differ in their upper bits alone, or by little; 0 and -1 are keys like others. */
  private long key() {
    return switch (random.nextInt(4)) {
      case 0 -> random.nextLong(-2, 2);
      case 1 -> random.nextLong(5_000);
      case 2 -> random.nextLong(5_000) << 40;
      default -> random.nextLong();
    };
  }

  @Test
  void keys_are_numbered_in_the_order_in_which_they_come() {
    for (int round = 0; round < 20; round++) {
      LongNumbers numbers = new LongNumbers();
      Map<Long, Integer> expected = new LinkedHashMap<>();
      for (int i = random.nextInt(20_000); i > 0; i--) {
        long key = key();
        int number = expected.computeIfAbsent(key, added -> expected.size());
        assertThat(numbers.number(key)).isEqualTo(number);
      }
      assertThat(numbers.size()).isEqualTo(expected.size());
      expected.forEach((key, number) -> {
        assertThat(numbers.find(key)).isEqualTo(number);
        assertThat(numbers.key(number)).isEqualTo(key);
      });
      long other = key();
      assertThat(numbers.find(other)).isEqualTo(expected.getOrDefault(other, LongMap.ABSENT));
    }
  }
}
