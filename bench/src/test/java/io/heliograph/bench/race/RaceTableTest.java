package io.heliograph.bench.race;

import static io.heliograph.bench.race.Competitor.HELIOGRAPH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.bench.race.RaceTable.Cost;
import io.heliograph.bench.result.Section;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RaceTableTest {

  private final RaceTable table = new RaceTable("");

  @Test
  void mean_isGeometric_againstTheFastestPeerOfEachQuery() {
    table.add(
        "a", Map.of(HELIOGRAPH, new Cost(10, 0), "x", new Cost(80, 0), "y", new Cost(500, 0)));
    table.add("b", Map.of(HELIOGRAPH, new Cost(10, 0), "x", new Cost(70, 0), "y", new Cost(5, 0)));

    assertThat(table.section("", "").figures().getLast().value()).isCloseTo(2, within(1e-9));
  }

  @Test
  void cpuTable_comparesWithThePeerThatUsesTheLeastCpu() {
    RaceTable cpu = RaceTable.ofCpuTime();

    cpu.add("a", Map.of(HELIOGRAPH, new Cost(10, 20), "x", new Cost(5, 90), "y", new Cost(70, 60)));

    assertThat(cpu.section("", "").figures().getLast().value()).isCloseTo(3, within(1e-9));
  }

  @Test
  void failedQuery_isReported_andLeavesNoMean() {
    table.add("a", Map.of(HELIOGRAPH, new Cost(10, 0), "x", new Cost(80, 0)));
    table.addFailure("b", HELIOGRAPH, "status 504");
    table.add("b", Map.of("x", new Cost(80, 0)));

    Section section = table.section("", "");

    assertThat(section.figures().getLast().value()).isNaN();
    assertThat(section.notes()).containsExactly("**Heliograph failed** on \"b\": status 504");
  }
}
