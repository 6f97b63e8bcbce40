package io.heliograph.promql.range;

import io.heliograph.promql.aggregation.Quantiles;
import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.syntax.Expr.RangeEnds;
import java.util.List;
import java.util.Set;

/** The range functions by name. */
final class RangeFunctions {

  /** Functions that can use samples beyond the range. */
  private static final List<String> ANCHORED =
      List.of("changes", "delta", "increase", "rate", "resets");

  private static final List<String> SMOOTHED = List.of("delta", "increase", "rate");

  /** Functions that keep the metric's name. */
  private static final Set<String> KEEPING_NAME = Set.of("first_over_time", "last_over_time");

  /** Functions whose value for a sum of counters is the sum of their values. */
  private static final Set<String> ADDITIVE =
      Set.of(
          "avg_over_time",
          "changes",
          "count_over_time",
          "delta",
          "deriv",
          "first_over_time",
          "idelta",
          "increase",
          "irate",
          "last_over_time",
          "max_over_time",
          "min_over_time",
          "predict_linear",
          "rate",
          "resets",
          "sum_over_time");

  private RangeFunctions() {}

  static boolean addsUp(String name) {
    return ADDITIVE.contains(name);
  }

  static boolean losesName(String name) {
    return !KEEPING_NAME.contains(name);
  }

  /**
   * @param scalars the function's other arguments, with a value at each step
   */
  static RangeFunction of(String name, List<double[]> scalars, AnnotationReporter firstArgument) {
    return switch (name) {
      case "rate" -> rate(true, true);
      case "increase" -> rate(true, false);
      case "delta" -> rate(false, false);
      case "irate" -> new LastChange(true);
      case "idelta" -> new LastChange(false);
      case "changes" -> new ChangeCount(false);
      case "resets" -> new ChangeCount(true);
      case "count_over_time" -> w -> w.setResult(w.floatCount() + w.histogramCount());
      case "present_over_time", "absent_over_time" -> w -> w.setResult(1);
      case "sum_over_time" -> w -> OverTime.total(w, false);
      case "avg_over_time" -> w -> OverTime.total(w, true);
      case "first_over_time" -> OverTime::first;
      case "last_over_time" -> OverTime::last;
      case "min_over_time" -> OverTime.extreme(-1);
      case "max_over_time" -> OverTime.extreme(1);
      case "mad_over_time" -> OverTime.ofFloats(OverTime::medianDeviation);
      case "stdvar_over_time" -> OverTime.ofFloats(OverTime::variance);
      case "stddev_over_time" -> OverTime.ofFloats(w -> Math.sqrt(OverTime.variance(w)));
      case "ts_of_first_over_time" -> OverTime::timeOfFirst;
      case "ts_of_last_over_time" -> OverTime::timeOfLast;
      case "ts_of_min_over_time" -> OverTime.timeOfExtreme(-1);
      case "ts_of_max_over_time" -> OverTime.timeOfExtreme(1);
      case "deriv" -> OverTime.ofFloats(2, w -> Trend.of(w, w.floatTime(0)).slope());
      case "predict_linear" ->
          OverTime.ofFloats(2, w -> Trend.of(w, w.evaluationTime()).after(w.at(scalars.get(0))));
      case "double_exponential_smoothing" ->
          OverTime.ofFloats(2, w -> Trend.smoothed(w, w.at(scalars.get(0)), w.at(scalars.get(1))));
      case "quantile_over_time" -> quantile(scalars.get(0), firstArgument);
      default -> throw new IllegalStateException("unknown range function: " + name);
    };
  }

  private static RangeFunction rate(boolean isCounter, boolean isPerSecond) {
    RangeFunction floats = new FloatRate(isCounter, isPerSecond);
    RangeFunction histograms = new HistogramRate(isCounter, isPerSecond);
    RangeFunction deltas = new DeltaSum(isPerSecond);
    return window -> {
      if (window.isMixed()) {
        window.notes().mixedKinds(window.labels());
      } else if (window.areDeltas()) {
        deltas.apply(window);
      } else {
        (window.floatCount() > 0 ? floats : histograms).apply(window);
      }
    };
  }

  private static RangeFunction quantile(double[] quantiles, AnnotationReporter notes) {
    RangeFunction quantile =
        OverTime.ofFloats(w -> Quantiles.of(w.at(quantiles), OverTime.floats(w)));
    return window -> {
      if (window.floatCount() > 0) {
        Quantiles.check(window.at(quantiles), notes);
      }
      quantile.apply(window);
    };
  }

  /** Checks that a function supports the range's anchored or smoothed modifier, if it has one. */
  static void check(String name, RangeEnds ends) {
    boolean isAnchored = ends == RangeEnds.ANCHORED;
    List<String> supported = isAnchored ? ANCHORED : SMOOTHED;
    if (ends != RangeEnds.PLAIN && !supported.contains(name)) {
      throw new EvaluationException(
          (isAnchored ? "anchored" : "smoothed")
              + " modifier can only be used with: "
              + String.join(", ", supported)
              + " - not with "
              + name);
    }
  }
}
