package io.heliograph.demo.trading;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Traffic increases, and nothing else changes. */
class BurstTest {
  /** Ends before the first spontaneous burst. */
  private static final Duration TIME = Duration.ofSeconds(55);

  private static final int CALLS_MIN = 500;

  @Test
  @Tag("slow")
  void burst_isTenTimesTheTraffic_atNormalDurationsAndErrors() {
    SimulatedMarket usual = new SimulatedMarket(5, false).trade(TIME).close();
    SimulatedMarket market = new SimulatedMarket(5, false);
    market.scenarios.burst().turn(true);
    market.trade(TIME).close();

    List<SpanData> orders = orders(market);
    assertThat((double) orders.size())
        .isCloseTo(10.0 * orders(usual).size(), Percentage.withPercentage(15));
    assertThat(failedShare(orders)).isLessThan(0.02);
    Map<String, Double> before = meanLogNanos(usual);
    assertThat(meanLogNanos(market))
        .hasSizeGreaterThan(5)
        .allSatisfy((operation, mean) ->
            assertThat(mean - before.getOrDefault(operation, mean)).isBetween(-0.1, 0.1));
  }

  private static List<SpanData> orders(SimulatedMarket market) {
    return market.spans().stream().filter(span -> span.getName().equals("NewOrderSingle")).toList();
  }

  private static double failedShare(List<SpanData> spans) {
    return (double)
            spans.stream()
                .filter(span -> span.getStatus().getStatusCode() == StatusCode.ERROR)
                .count()
        / spans.size();
  }

  /** The mean logarithm of the duration of each frequently called operation. */
  private static Map<String, Double> meanLogNanos(SimulatedMarket market) {
    Map<String, List<SpanData>> operations =
        market.spans().stream()
            .filter(span -> span.getKind() == SpanKind.SERVER)
            .collect(Collectors.groupingBy(SpanData::getName));
    operations.values().removeIf(spans -> spans.size() < CALLS_MIN);
    return operations.entrySet().stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey,
                entry ->
                    entry.getValue().stream()
                        .mapToDouble(span ->
                            Math.log(
                                (double) (span.getEndEpochNanos() - span.getStartEpochNanos())))
                        .average()
                        .orElseThrow()));
  }
}
