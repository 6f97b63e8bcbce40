package io.heliograph.storage.aggregate;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.page.RowSet;
import io.heliograph.testkit.Seeds;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GroupNumbersRandomizedTest {

  private static final int[] CODE_COUNTS = {1, 2, 7, 300, Integer.MAX_VALUE};

  @Test
  void groups_are_the_combinations_that_occur() {
    SplittableRandom random = Seeds.random("GroupNumbersRandomizedTest");
    for (int round = 0; round < 500; round++) {
      int rowCount = random.nextInt(200);
      int percent = random.nextInt(3) * 50;
      RowSet selected = RowSet.all(rowCount).where(_ -> random.nextInt(100) < percent);
      GroupNumbers groups = new GroupNumbers(selected);
      List<int[]> columns = new ArrayList<>();
      for (int left = random.nextInt(4); left > 0; left--) {
        int codeCount = CODE_COUNTS[random.nextInt(CODE_COUNTS.length)];
        int[] codes =
            IntStream.range(0, rowCount)
                .map(row ->
                    selected.contains(row) ? codeCount - 1 - random.nextInt(9) % codeCount : -1)
                .toArray();
        columns.add(codes);
        groups.split(codes, codeCount);
      }
      check(groups, rowsByCombination(selected, columns));
    }
  }

  private static List<List<Integer>> rowsByCombination(RowSet selected, List<int[]> columns) {
    Map<List<Integer>, List<Integer>> rows = new LinkedHashMap<>();
    IntStream.range(0, selected.size())
        .filter(selected::contains)
        .forEach(row ->
            rows.computeIfAbsent(
                    columns.stream().map(codes -> codes[row]).toList(), _ -> new ArrayList<>())
                .add(row));
    return List.copyOf(rows.values());
  }

  private static void check(GroupNumbers groups, List<List<Integer>> expected) {
    List<List<Integer>> found = new ArrayList<>();
    for (int group = 0; group < groups.count(); group++) {
      found.add(new ArrayList<>());
    }
    for (int i = 0; i < groups.rows().length; i++) {
      found.get(groups.groups()[i]).add(groups.rows()[i]);
    }
    assertThat(found).isEqualTo(expected);
    assertThat(groups.sizes()).isEqualTo(expected.stream().mapToInt(List::size).toArray());
    assertThat(IntStream.range(0, groups.count()).map(groups::firstRow).toArray())
        .isEqualTo(expected.stream().mapToInt(List::getFirst).toArray());
  }
}
