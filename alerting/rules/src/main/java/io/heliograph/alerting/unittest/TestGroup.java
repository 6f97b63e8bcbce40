package io.heliograph.alerting.unittest;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Series, and what the rules give for them.
 *
 * @param name for people
 * @param start of the series, in unix milliseconds
 * @param interval from one sample to the next
 * @param external what templates see of the server
 */
record TestGroup(
    String name,
    long start,
    Duration interval,
    List<Input> series,
    Expectations expectations,
    External external) {

  /** Labels and values, as they are written. */
  record Input(String series, String values) {}

  record External(SortedMap<String, String> labels, String url) {}

  /** The expected alerts and samples, each at a time since the start. */
  record Expectations(List<AlertTest> alerts, List<ExpressionTest> expressions) {

    /** The last time that is tested. */
    Duration end() {
      return Stream.concat(
              alerts.stream().map(AlertTest::time), expressions.stream().map(ExpressionTest::time))
          .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other);
    }
  }

  /** The alerts that fire under a name. */
  record AlertTest(Duration time, String name, List<ExpectedAlert> alerts) {}

  record ExpectedAlert(SortedMap<String, String> labels, SortedMap<String, String> annotations) {}

  /** The samples that an expression gives. */
  record ExpressionTest(Duration time, String expression, List<ExpectedSample> samples) {}

  /**
   * A sample as it is written.
   *
   * @param histogram empty if the value is a number
   */
  record ExpectedSample(String labels, String value, String histogram) {}
}
