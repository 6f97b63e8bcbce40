package io.heliograph.alerting.unittest;

import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * Input series and the results that the rules are expected to produce.
 *
 * @param name shown in messages
 * @param start the start time of the series, in unix milliseconds
 * @param interval the time between samples
 * @param external the external labels and URL for templates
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

  /** The alerts with a given name that are expected to fire. */
  record AlertTest(Duration time, String name, List<ExpectedAlert> alerts) {}

  record ExpectedAlert(SortedMap<String, String> labels, SortedMap<String, String> annotations) {}

  /** The samples that an expression is expected to return. */
  record ExpressionTest(Duration time, String expression, List<ExpectedSample> samples) {}

  /**
   * A sample as it is written.
   *
   * @param histogram empty if the value is a number
   */
  record ExpectedSample(String labels, String value, String histogram) {}
}
