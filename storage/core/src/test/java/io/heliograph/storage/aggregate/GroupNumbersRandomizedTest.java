package io.heliograph.storage.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.page.RowCodes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupNumbersRandomizedTest {

  /** With these, groups are computed, numbered by a table, and numbered by hash. */
  private static final int[] CODE_COUNTS = {1, 2, 7, 300, Integer.MAX_VALUE};

  @Test
  void groups_are_the_combinations_that_occur() {
    SplittableRandom random = Seeds.random("GroupNumbersRandomizedTest");
    GroupNumbers groups = new GroupNumbers();
    for (int round = 0; round < 500; round++) {
      int rowCount = random.nextInt(200);
      int percent = random.nextInt(3) * 50;
      RowSet selected = RowSet.all(rowCount).where(_ -> random.nextInt(100) < percent);
      groups.select(selected);
      List<int[]> columns = new ArrayList<>();
      List<IntUnaryOperator> codesOfGroups = new ArrayList<>();
      for (int left = random.nextInt(4); left > 0; left--) {
        int codeCount = CODE_COUNTS[random.nextInt(CODE_COUNTS.length)];
        int[] codes =
            IntStream.range(0, rowCount)
                .map(row ->
                    selected.contains(row) ? codeCount - 1 - random.nextInt(9) % codeCount : -1)
                .toArray();
        columns.add(codes);
        codesOfGroups.add(groups.split(RowCodes.of(codes), codeCount));
        check(groups, codesOfGroups, rowsByCombination(selected, columns));
      }
      check(groups, codesOfGroups, rowsByCombination(selected, columns));
    }
  }

  private static Map<List<Integer>, List<Integer>> rowsByCombination(
      RowSet selected, List<int[]> columns) {
    return IntStream.of(selected.toArray())
        .boxed()
        .collect(Collectors.groupingBy(row -> columns.stream().map(codes -> codes[row]).toList()));
  }

  private static void check(
      GroupNumbers groups,
      List<IntUnaryOperator> codes,
      Map<List<Integer>, List<Integer>> expected) {
    assertThat(groups.used()).hasSize(expected.size());
    Map<List<Integer>, List<Integer>> found = new HashMap<>();
    for (int group : groups.used()) {
      List<Integer> rows =
          IntStream.range(0, groups.size())
              .filter(rank -> groups.groups()[rank] == group)
              .mapToObj(groups::row)
              .toList();
      assertThat(groups.sizes()[group]).isEqualTo(rows.size());
      assertThat(groups.firstRow(group)).isEqualTo(rows.getFirst());
      found.put(codes.stream().map(code -> code.applyAsInt(group)).toList(), rows);
    }
    assertThat(found).isEqualTo(expected);
  }
}
