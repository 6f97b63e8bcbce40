package io.heliograph.storage.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.BitSet;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class RowSetTest {

  @Test
  void operations_agree_with_a_bit_set() {
    SplittableRandom random = Seeds.random("RowSetTest");
    for (int round = 0; round < 500; round++) {
      int size = random.nextInt(0, 300);
      RowSet rows = RowSet.none(size);
      BitSet expected = new BitSet();
      RowSet other = RowSet.none(size);
      BitSet otherExpected = new BitSet();
      for (int i = 0; i < size; i++) {
        if (random.nextBoolean()) {
          rows.add(i);
          expected.set(i);
        }
        if (random.nextBoolean()) {
          other.add(i);
          otherExpected.set(i);
        }
      }
      switch (random.nextInt(3)) {
        case 0 -> {
          rows.and(other);
          expected.and(otherExpected);
        }
        case 1 -> {
          rows.or(other);
          expected.or(otherExpected);
        }
        default -> {
          rows.flip();
          expected.flip(0, size);
        }
      }
      assertThat(rows.count()).isEqualTo(expected.cardinality());
      assertThat(rows.isEmpty()).isEqualTo(expected.isEmpty());
      int row = rows.next(0);
      for (int at = expected.nextSetBit(0); at >= 0; at = expected.nextSetBit(at + 1)) {
        assertThat(row).isEqualTo(at);
        row = rows.next(row + 1);
      }
      assertThat(row).isEqualTo(-1);
    }
  }

  @Test
  void ranges_and_ranks_agree_with_single_rows() {
    SplittableRandom random = Seeds.random("RowSetTest.ranks");
    for (int round = 0; round < 2_000; round++) {
      int size = random.nextInt(0, 300);
      int from = random.nextInt(size + 1);
      int to = random.nextInt(from, size + 1);
      RowSet range = RowSet.none(size);
      range.add(from, to);
      assertThat(range).isEqualTo(RowSet.all(size).where(row -> row >= from && row < to));

      int percent = random.nextInt(5) * 25;
      RowSet having = RowSet.all(size).where(_ -> random.nextInt(100) < percent);
      int[] rows = having.toArray();
      assertThat(having.ranksOf(range))
          .isEqualTo(RowSet.all(rows.length).where(rank -> range.contains(rows[rank])));
    }
  }

  @Test
  void between_agrees_with_comparisons_at_the_ends_of_the_number_range() {
    SplittableRandom random = Seeds.random("RowSetTest.between");
    long[] numbers = {Long.MIN_VALUE, Long.MIN_VALUE + 1, -1, 0, 1, 7, Long.MAX_VALUE};
    for (int round = 0; round < 500; round++) {
      long[] values =
          random
              .ints(random.nextInt(2, 200), 0, numbers.length)
              .mapToLong(i -> numbers[i])
              .toArray();
      assertThat(LongColumn.of(values).between(values[0], values[1]))
          .isEqualTo(
              RowSet.all(values.length)
                  .where(i -> values[i] >= values[0] && values[i] <= values[1]));
    }
  }

  @Test
  void all_has_every_row() {
    assertThat(RowSet.all(64).count()).isEqualTo(64);
    assertThat(RowSet.all(65).count()).isEqualTo(65);
    assertThat(RowSet.all(0).next(0)).isEqualTo(-1);
  }
}
