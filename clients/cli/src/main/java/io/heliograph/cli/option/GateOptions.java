package io.heliograph.cli.option;

import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.TimeParser;
import java.util.Arrays;
import java.util.stream.DoubleStream;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/**
 * The options that turn a query into a gate of a CI pipeline.
 *
 * <p>A comparison in the query cannot do that. {@code ... > 0.5} returns nothing if the service is
 * fast, but also if its span name is misspelled. So the query returns all values, and the command
 * compares them.
 */
public final class GateOptions {

  @Option(
      names = "--fail-above",
      paramLabel = "VALUE",
      converter = ThresholdConverter.class,
      description =
          "exit with 6 if a value is above this number, or duration such as 500ms; with 3 if there"
              + " are too few values")
  private double max = Double.POSITIVE_INFINITY;

  @Option(
      names = "--fail-below",
      paramLabel = "VALUE",
      converter = ThresholdConverter.class,
      description = "the same for a value below it")
  private double min = Double.NEGATIVE_INFINITY;

  public boolean isGiven() {
    return Double.isFinite(max) || Double.isFinite(min);
  }

  /**
   * Prints the outcome and returns its exit status. One value beyond a threshold is a regression,
   * even if others are unknown.
   *
   * @param results has NaN for a value that is unknown, such as a p99 of five spans
   */
  public int judge(DoubleStream results, Notices notices) {
    double[] values = results.toArray();
    long beyond = Arrays.stream(values).filter(value -> value > max || value < min).count();
    long unknown = Arrays.stream(values).filter(Double::isNaN).count();
    String all = Formats.count(values.length, "value");
    if (beyond > 0) {
      notices.print("regression: " + beyond + " of " + all + " beyond the threshold");
      return ExitStatus.REGRESSION;
    }
    if (values.length == 0 || unknown > 0) {
      notices.print(
          "too few values: "
              + (unknown > 0 ? unknown + " of " + all + " unknown" : "the result is empty")
              + "; check the names in the query, or use a longer time range");
      return ExitStatus.NOT_FOUND;
    }
    notices.print("pass: " + all + " within the threshold");
    return ExitStatus.FOUND;
  }

  /** Parses a number, or a duration as seconds. */
  static final class ThresholdConverter implements ITypeConverter<Double> {

    @Override
    public Double convert(String text) {
      try {
        // Double.parseDouble would also accept "NaN", and read the duration "1d" as 1.
        return text.matches("[+-]?\\d*\\.?\\d+([eE][+-]?\\d\\d?)?")
            ? Double.parseDouble(text)
            : TimeParser.duration(text).toNanos() / 1e9;
      } catch (IllegalArgumentException e) {
        throw new TypeConversionException(
            "'" + text + "' (expected: a number, or a duration such as 500ms)");
      }
    }
  }
}
