package io.heliograph.retention;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTest {

  /** Rules are written as SIGNAL:FILTER:DAYS, and the retention is 7 days. */
  @ParameterizedTest
  @CsvSource({
    "logs, '', ''",
    "logs, logs:debug:1, 1",
    "traces, traces:error:90 traces:slow:90, 7",
    // The logs of kept traces get no rewrite of their own, unless one is left.
    "logs, logs:debug:1 logs:audit:365 traces:error:90, 1 7",
    "logs, logs:audit:365 traces:error:90, 7 90",
    "logs, traces:health:1 traces:error:90, 7",
    // With too many periods, the least time is added.
    "traces, traces:health:1 traces:slow:30 traces:error:365, 7 30",
    "traces, traces:health:1 traces:slow:89 traces:error:90, 1 7",
    // Nothing can be removed before a rule for everything ends.
    "logs, logs::30 logs:debug:1 logs:audit:365, 30",
    "logs, logs:audit:30 logs:audit:365, 7"
  })
  void ages_areAtMostTwo_andNoPeriodIsShortened(String signal, String rules, String days) {
    RuleSignal own = RuleSignal.of(signal).orElseThrow();
    List<Rule> all = words(rules).map(PolicyTest::rule).toList();
    List<Rule> expiring = all.stream().filter(rule -> rule.signal() == own).toList();
    Policy policy = new Policy(own, Duration.ofDays(7), all, expiring);

    assertThat(policy.ages())
        .isEqualTo(words(days).map(text -> Duration.ofDays(Long.parseLong(text))).toList());
    assertThat(all)
        .allSatisfy(
            it -> assertThat(policy.rounded(it.period())).isGreaterThanOrEqualTo(it.period()));
  }

  private static Stream<String> words(String text) {
    return Splitter.on(' ').omitEmptyStrings().splitToStream(text);
  }

  private static Rule rule(String text) {
    List<String> parts = Splitter.on(':').splitToList(text);
    return new Rule(
        RuleSignal.of(parts.get(0)).orElseThrow(),
        parts.get(1),
        1,
        Duration.ofDays(Long.parseLong(parts.get(2))));
  }
}
