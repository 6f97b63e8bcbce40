package io.heliograph.analysis.errors.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.data.Percentage.withPercentage;

import com.google.common.collect.Maps;
import io.heliograph.analysis.errors.fingerprint.Fingerprint;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ExceptionCollectorTest {

  private static final int FREQUENT_GROUPS = 30;
  private static final int FREQUENT_COUNT = 15_000;

  private final SearchBudget budget =
      SearchBudget.unlimited(new MemoryBudget(1 << 28), System::nanoTime);

  @AfterEach
  void close() {
    budget.close();
  }

  @Test
  void tooManyRecordings_lowerTheCapacityOfFrequentGroups_howeverTheyAreDivided() {
    FoundExceptions whole = collect(0, 1);
    FoundExceptions merged =
        ExceptionCollector.merge(List.of(collect(0, 2), collect(1, 2)), budget);

    List<Integer> frequent = sizes(whole).getOrDefault("0", List.of());
    assertThat(sizes(merged)).isEqualTo(sizes(whole));
    assertThat(sizes(whole).get("rare")).isEqualTo(List.of(0, 50));
    assertThat(frequent.getFirst()).isEqualTo(1);
    assertThat(frequent.getLast()).isCloseTo(FREQUENT_COUNT / 2, withPercentage(4));
  }

  @Test
  void expectedCounts_giveTheFinalLevelsInAdvance() {
    Map<String, Long> counts = new HashMap<>(Map.of("rare", 50L));
    IntStream.range(0, FREQUENT_GROUPS)
        .forEach(group -> counts.put(Integer.toString(group), (long) FREQUENT_COUNT));
    ExceptionCollector collector = new ExceptionCollector(budget);

    collector.expect(counts);

    collect(0, 1)
        .samples()
        .forEach((id, sample) -> assertThat(collector.level(id)).as(id).isEqualTo(sample.level()));
  }

  /** Collects one of several equal parts of all recordings. */
  private FoundExceptions collect(int part, int parts) {
    ExceptionCollector collector = new ExceptionCollector(budget);
    for (int group = 0; group < FREQUENT_GROUPS; group++) {
      collector.add(recordings(Integer.toString(group), FREQUENT_COUNT, part, parts), 0);
    }
    collector.add(recordings("rare", 50, part, parts), 0);
    return collector.finish();
  }

  private static Recordings recordings(String groupId, int count, int part, int parts) {
    return new Recordings(
        new GroupSource(
            Fingerprint.former(groupId, "E", List.of(), false), "orders", "", "", "", "orders"),
        IntStream.range(0, count)
            .filter(trace -> trace % parts == part)
            .mapToObj(trace -> new Recording.Key(1, trace, groupId.hashCode(), 0))
            .map(key -> new Recording(key, 0, 1, true, false, 1, 1))
            .toList());
  }

  /** The level and the size of each group's sample. */
  private static Map<String, List<Integer>> sizes(FoundExceptions found) {
    return Map.copyOf(
        Maps.transformValues(
            found.samples(),
            sample -> List.of(sample.level(), sample.sources().getFirst().list().size())));
  }
}
