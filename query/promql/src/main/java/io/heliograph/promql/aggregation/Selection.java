package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.Notes;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.syntax.GoNumbers;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Chooses some of a group's series, anew at each step. */
@FunctionalInterface
interface Selection {

  /** Chooses among the series that have a value at a step, in the order of the result. */
  List<SeriesValues> choose(List<SeriesValues> present, int step);

  /** The first series: limitk. */
  static Selection first(double[] sizes) {
    requireSizes(sizes);
    return (present, step) -> present.stream().limit(size(sizes[step])).toList();
  }

  /** The greatest values, or the least ones with a negative sign, best first: topk, bottomk. */
  static Selection best(double[] sizes, int sign, Runnable ignoreHistogram) {
    requireSizes(sizes);
    return (present, step) ->
        size(sizes[step]) == 0
            ? List.of()
            : best(present, step, size(sizes[step]), sign, ignoreHistogram);
  }

  private static List<SeriesValues> best(
      List<SeriesValues> present, int step, int most, int sign, Runnable ignoreHistogram) {
    // The least rank is the best and NaN the worst; the index decides between equal ones.
    record Ranked(double rank, int index, SeriesValues series) {}
    Comparator<Ranked> bestFirst =
        Comparator.comparingDouble(Ranked::rank).thenComparingInt(Ranked::index);
    PriorityQueue<Ranked> best = new PriorityQueue<>(bestFirst.reversed());
    boolean hasHistograms = false;
    for (int i = 0; i < present.size(); i++) {
      SeriesValues series = present.get(i);
      if (series.values().isHistogram(step)) {
        hasHistograms = true;
        continue;
      }
      Ranked next = new Ranked(-sign * series.values().floatAt(step), i, series);
      if (best.size() < most) {
        best.add(next);
      } else if (bestFirst.compare(next, best.element()) < 0) {
        best.remove();
        best.add(next);
      }
    }
    if (hasHistograms) {
      ignoreHistogram.run();
    }
    return best.stream().sorted(bestFirst).map(Ranked::series).toList();
  }

  private static void requireSizes(double[] sizes) {
    boolean isAnyWanted = !Arrays.stream(sizes).allMatch(size -> size < 1);
    for (double size : sizes) {
      if (isAnyWanted && Double.isNaN(size)) {
        throw new EvaluationException("Parameter value is NaN");
      }
      if (isAnyWanted && Math.abs(size) >= Long.MAX_VALUE) {
        String problem = size > 0 ? " overflows int64" : " underflows int64";
        throw new EvaluationException("Scalar value " + GoNumbers.shortest(size) + problem);
      }
    }
  }

  private static int size(double size) {
    return Math.clamp((long) size, 0, Integer.MAX_VALUE);
  }

  /** A sample by the hash of the labels; a negative ratio takes the other end: limit_ratio. */
  static Selection ratio(double[] ratios, Notes notes) {
    if (Arrays.stream(ratios).anyMatch(Double::isNaN)) {
      throw new EvaluationException("Ratio value is NaN");
    }
    for (double ratio : ratios) {
      if (Math.abs(ratio) > 1) {
        String capped = GoNumbers.shortest(ratio) + ", capping to " + (ratio > 0 ? 1 : -1);
        notes.warn("ratio value should be between -1 and 1, got " + capped);
      }
    }
    return (present, step) ->
        present.stream()
            .filter(series -> isSampled(series, Math.clamp(ratios[step], -1.0, 1.0)))
            .toList();
  }

  private static boolean isSampled(SeriesValues series, double ratio) {
    double place = (series.labels().stableHash() >>> 1) / (double) Long.MAX_VALUE;
    return ratio >= 0 ? place < ratio : place >= 1 + ratio;
  }
}
