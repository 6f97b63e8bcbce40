package io.heliograph.query.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.syntax.Parser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortageTest {
  @ParameterizedTest
  @CsvSource({
    "sum(rate(x[1m])) > 10, false",
    "rate(errors[1m]) > 0.1 * rate(all[1m]), false",
    "sum(rate(ok[1m])) / sum(rate(all[1m])) < 0.99, false",
    "up == 0, false",
    "queue > 5 unless maintenance, false",
    "rate(x[1m]) < 10, true",
    "10 > sum(rate(x[1m])) / 60, true",
    "count(up) != 3, true",
    "requests_rate < 10, true",
    "job:queue:max < 10, false",
    "queue > 5 or absent(queue), true",
    "time() - last_success > 3600, true",
    "expected unless reported, true"
  })
  void promql(String expression, boolean isShortage) {
    assertThat(new Shortage("requests_rate"::equals).in(Parser.parse(expression)))
        .isEqualTo(isShortage);
  }

  @Test
  void logqlAndTraceql() {
    assertThat(Shortage.inLogql("count_over_time({a=\"b\"}[1m]) > 5")).isFalse();
    assertThat(Shortage.inLogql("count_over_time({a=\"b\"}[1m]) < 5")).isTrue();
    assertThat(Shortage.inLogql("absent_over_time({a=\"b\"}[1m])")).isTrue();
    assertThat(Shortage.inTraceql("{} | rate() > 5")).isFalse();
    assertThat(Shortage.inTraceql("{} | rate() < 5")).isTrue();
  }
}
