package io.heliograph.analysis.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.red.Red;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class OperationShiftTest {

  private static final double USUAL_FAILURES = 0.01;

  private final SplittableRandom random = Seeds.random("OperationShiftTest");

  /** Calls that take about so long, within a factor of 2. */
  private Red calls(int count, int failures, double millis) {
    Red red = new Red(bytes -> {});
    for (int i = 0; i < count; i++) {
      red.count(i < failures, (long) (millis * 1e6 * Math.pow(2, random.nextDouble())));
    }
    return red;
  }

  private static OperationShift between(Red now, Red before) {
    return OperationShift.between(now, before, USUAL_FAILURES, 1);
  }

  @Test
  void whatIsWorse_isOrderedAsPeopleWould() {
    Map<String, OperationShift> shifts = new LinkedHashMap<>();
    shifts.put("nothing", between(calls(100_000, 100, 10), calls(90_000, 95, 10)));
    shifts.put("3 calls became 6", between(calls(6, 1, 15), calls(3, 0, 10)));
    shifts.put("a fifth slower", between(calls(10_000, 10, 12), calls(10_000, 10, 10)));
    shifts.put("always fails, and still does", between(calls(60, 60, 10), calls(50, 50, 10)));
    shifts.put("0.1 % to 0.5 %", between(calls(100_000, 500, 10), calls(100_000, 100, 10)));
    shifts.put("twice as slow", between(calls(10_000, 10, 20), calls(10_000, 10, 10)));
    shifts.put("50 calls fail at once", between(calls(50, 50, 10), calls(50, 0, 10)));
    shifts.put("0.1 % to 5 %", between(calls(100_000, 5_000, 10), calls(100_000, 100, 10)));

    List<String> order =
        shifts.entrySet().stream()
            .filter(shift -> shift.getValue().worse() > OperationShift.NONE)
            .sorted(Comparator.comparingDouble(shift -> -shift.getValue().worse()))
            .map(Map.Entry::getKey)
            .toList();

    assertThat(order)
        .containsExactly(
            "0.1 % to 5 %",
            "50 calls fail at once", "0.1 % to 0.5 %", "twice as slow", "a fifth slower");
  }

  @Test
  void slowCalls_countEvenIfTheyAreFew() {
    Red now = calls(10_000, 0, 10);
    now.include(calls(300, 0, 1_000));

    assertThat(between(now, calls(10_000, 0, 10)).worse()).isGreaterThan(20);
  }

  @Test
  void whatIsBetterOrBusier_isNoneOfTheWorse() {
    OperationShift recovered = between(calls(10_000, 10, 10), calls(10_000, 5_000, 100));
    OperationShift busier = between(calls(10_000, 0, 10), calls(1_000, 0, 10));
    OperationShift gone = between(calls(0, 0, 10), calls(1_000, 0, 10));

    assertThat(List.of(recovered, busier, gone))
        .allMatch(shift -> shift.worse() == OperationShift.NONE && shift.other() > 5);
  }

  @Test
  void newOperation_isJudgedByWhatIsUsual() {
    Red none = calls(0, 0, 10);

    assertThat(between(calls(200, 150, 10), none).worse()).isGreaterThan(3);
    assertThat(between(calls(1, 1, 10), none).worse()).isEqualTo(OperationShift.NONE);
    assertThat(between(calls(200, 2, 10), none).worse()).isEqualTo(OperationShift.NONE);
  }

  /** Of operations that go on as before hardly one is news, however many calls they have. */
  @Test
  void oneSampledCall_isNoChangeFromNone() {
    Red sampled = calls(1, 0, 10);
    sampled.scale(128);

    assertThat(between(sampled, calls(0, 0, 10)).other()).isEqualTo(OperationShift.NONE);
  }

  @Test
  void chance_makesNoNews() {
    int operations = 2_000;
    int news = 0;
    for (int i = 0; i < operations; i++) {
      double failures = random.nextInt(3) == 0 ? 0.2 : 0.01;
      Red now = sample(1 + random.nextInt(300), failures);
      Red before = sample(1 + random.nextInt(300), failures);
      news += between(now, before).worse() > OperationShift.NONE ? 1 : 0;
    }
    assertThat(news).isLessThan(operations / 100);
  }

  private Red sample(int count, double failures) {
    Red red = new Red(bytes -> {});
    for (int i = 0; i < count; i++) {
      red.count(random.nextDouble() < failures, (long) (1e7 * Math.exp(random.nextGaussian())));
    }
    return red;
  }
}
