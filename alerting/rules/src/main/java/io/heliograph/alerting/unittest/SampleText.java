package io.heliograph.alerting.unittest;

import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.unittest.TestGroup.ExpectedSample;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.HistogramLiteral;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesText;
import io.heliograph.syntax.GoNumbers;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A sample as tests compare and print it.
 *
 * @param histogram its literal; empty if the value is a number
 */
record SampleText(Labels labels, double value, String histogram) {

  /** YAML writes infinity and NaN with a leading dot. */
  private static final Pattern POINT = Pattern.compile("^([+-]?)\\.(?=[a-zA-Z])");

  static SampleText of(ExpectedSample expected) {
    Labels labels = SeriesText.labels(expected.labels());
    return expected.histogram().isEmpty()
        ? new SampleText(labels, number(expected.value()), "")
        : new SampleText(
            labels, 0, HistogramLiteral.write(HistogramLiteral.histogram(expected.histogram())));
  }

  private static double number(String text) {
    return text.isEmpty()
        ? 0
        : HistogramLiteral.parseNumber(POINT.matcher(text).replaceFirst("$1"));
  }

  static SampleText of(VectorSample sample) {
    return switch (sample.value()) {
      case VectorSample.Value.FloatValue(double number) ->
          new SampleText(sample.labels(), number, "");
      case VectorSample.Value.HistogramValue(FloatHistogram histogram) ->
          new SampleText(sample.labels(), 0, HistogramLiteral.write(histogram));
    };
  }

  /**
   * Whether samples are the same, in any order.
   *
   * @param isFuzzy whether numbers may differ in their last bit
   */
  static boolean areEqual(List<SampleText> expected, List<SampleText> actual, boolean isFuzzy) {
    if (expected.size() != actual.size()) {
      return false;
    }
    List<SampleText> left = sorted(expected);
    List<SampleText> right = sorted(actual);
    return IntStream.range(0, left.size())
        .allMatch(i -> left.get(i).isEqual(right.get(i), isFuzzy));
  }

  private static List<SampleText> sorted(List<SampleText> samples) {
    return samples.stream().sorted(Comparator.comparing(SampleText::labels)).toList();
  }

  private boolean isEqual(SampleText other, boolean isFuzzy) {
    boolean isSameNumber =
        value == other.value
            || (Double.isNaN(value) && Double.isNaN(other.value))
            || (isFuzzy
                && (Math.nextUp(value) == other.value || Math.nextDown(value) == other.value));
    return isSameNumber && labels.equals(other.labels) && histogram.equals(other.histogram);
  }

  static String listed(List<SampleText> samples) {
    return samples.isEmpty()
        ? "nil"
        : sorted(samples).stream().map(SampleText::toString).collect(Collectors.joining(", "));
  }

  @Override
  public String toString() {
    return labels
        + " "
        + (histogram.isEmpty() ? GoNumbers.scientific(value).replace('e', 'E') : histogram);
  }
}
