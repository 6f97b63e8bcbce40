package io.heliograph.promql.engine;

import static java.util.Map.entry;
import static java.util.Objects.requireNonNull;

import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.histogram.FloatHistogram;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;

/** The functions that transform individual values, by name. */
final class ElementFunctions {

  private static final Map<String, DoubleUnaryOperator> OF_FLOATS =
      Map.ofEntries(
          entry("abs", Math::abs),
          entry("acos", Math::acos),
          entry("acosh", x -> Math.log(x + Math.sqrt(x * x - 1))),
          entry("asin", Math::asin),
          entry("asinh", ElementFunctions::asinh),
          entry("atan", Math::atan),
          entry("atanh", x -> (Math.log1p(x) - Math.log1p(-x)) / 2),
          entry("ceil", Math::ceil),
          entry("cos", Math::cos),
          entry("cosh", Math::cosh),
          entry("deg", x -> x * 180 / Math.PI),
          entry("exp", Math::exp),
          entry("floor", Math::floor),
          entry("ln", Math::log),
          entry("log10", Math::log10),
          entry("log2", x -> Math.log(x) / Math.log(2)),
          entry("rad", x -> x * Math.PI / 180),
          entry("sgn", Math::signum),
          entry("sin", Math::sin),
          entry("sinh", Math::sinh),
          entry("sqrt", Math::sqrt),
          entry("tan", Math::tan),
          entry("tanh", Math::tanh));

  private static final Map<String, ToDoubleFunction<LocalDateTime>> OF_DATES =
      Map.of(
          "day_of_month", LocalDateTime::getDayOfMonth,
          "day_of_week", date -> date.getDayOfWeek().getValue() % 7,
          "day_of_year", LocalDateTime::getDayOfYear,
          "days_in_month", date -> date.toLocalDate().lengthOfMonth(),
          "hour", LocalDateTime::getHour,
          "minute", LocalDateTime::getMinute,
          "month", LocalDateTime::getMonthValue,
          "year", LocalDateTime::getYear);

  private static final Map<String, ToDoubleFunction<FloatHistogram>> OF_HISTOGRAMS =
      Map.of(
          "histogram_avg", FloatHistogram::average,
          "histogram_count", FloatHistogram::count,
          "histogram_stddev", FloatHistogram::standardDeviation,
          "histogram_stdvar", FloatHistogram::variance,
          "histogram_sum", FloatHistogram::sum);

  /** The largest representable distance from 1970 in seconds, about a billion years. */
  private static final double SECOND_MAX = 3e16;

  private ElementFunctions() {}

  /**
   * @param scalars the function's other arguments, with a value at each step
   */
  static ElementFunction of(String name, List<double[]> scalars) {
    if (OF_HISTOGRAMS.containsKey(name)) {
      return ofHistograms(requireNonNull(OF_HISTOGRAMS.get(name)));
    }
    if (OF_DATES.containsKey(name)) {
      ToDoubleFunction<LocalDateTime> function = requireNonNull(OF_DATES.get(name));
      return ofFloats((value, step) -> function.applyAsDouble(date(value)));
    }
    if (OF_FLOATS.containsKey(name)) {
      DoubleUnaryOperator function = requireNonNull(OF_FLOATS.get(name));
      return ofFloats((value, step) -> function.applyAsDouble(value));
    }
    return switch (name) {
      case "clamp" ->
          ofFloats((value, step) -> clamp(value, scalars.get(0)[step], scalars.get(1)[step]));
      case "clamp_max" ->
          ofFloats((value, step) -> clamp(value, Double.NEGATIVE_INFINITY, scalars.get(0)[step]));
      case "clamp_min" ->
          ofFloats((value, step) -> clamp(value, scalars.get(0)[step], Double.POSITIVE_INFINITY));
      case "round" ->
          ofFloats((value, step) -> round(value, scalars.isEmpty() ? 1 : scalars.get(0)[step]));
      default -> throw new IllegalStateException("unknown function: " + name);
    };
  }

  private static ElementFunction ofHistograms(ToDoubleFunction<FloatHistogram> function) {
    return (values, step, result) -> {
      if (values.isHistogram(step)) {
        result.set(step, function.applyAsDouble(values.histogramAt(step)));
      }
    };
  }

  private interface FloatFunction {
    double apply(double value, int step);
  }

  private static ElementFunction ofFloats(FloatFunction function) {
    return (values, step, result) -> {
      if (values.isFloat(step)) {
        result.set(step, function.apply(values.floatAt(step), step));
      }
    };
  }

  private static double asinh(double x) {
    double magnitude = Math.abs(x);
    return Math.copySign(
        Math.log1p(magnitude + magnitude * magnitude / (1 + Math.hypot(1, magnitude))), x);
  }

  /** Returns no value if the maximum is below the minimum. */
  private static double clamp(double value, double min, double max) {
    return max < min ? StepValues.NOTHING : Math.max(min, Math.min(max, value));
  }

  /** Halves are rounded up. */
  private static double round(double value, double toNearest) {
    double inverse = 1 / toNearest;
    return Math.floor(value * inverse + 0.5) / inverse;
  }

  private static LocalDateTime date(double unixSeconds) {
    long seconds = (long) Math.clamp(unixSeconds, -SECOND_MAX, SECOND_MAX);
    return LocalDateTime.ofEpochSecond(seconds, 0, ZoneOffset.UTC);
  }

  /** Transforms a single value. */
  @FunctionalInterface
  interface ElementFunction {

    /** Sets the result, if there is one, for a step that has a value. */
    void apply(StepValues values, int step, StepValues result);
  }
}
