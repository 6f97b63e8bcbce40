package io.heliograph.promql.aggregation;

import com.google.common.collect.Comparators;
import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.syntax.GoNumbers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.IntBinaryOperator;
import java.util.stream.IntStream;

/** Selects a subset of a group's series, independently at each step. */
@FunctionalInterface
interface SeriesSelectionAggregation {

  /**
   * Selects from the members that have a value at a step, and returns them in result order.
   *
   * @param ties compares two members, by index, that are otherwise equally good
   */
  List<SeriesValues> choose(List<SeriesValues> members, int step, IntBinaryOperator ties);

  /** The first series: limitk. */
  static SeriesSelectionAggregation first(double[] sizes) {
    requireSizes(sizes);
    return (members, step, ties) ->
        IntStream.range(0, members.size())
            .filter(index -> members.get(index).values().isPresent(step))
            .boxed()
            .collect(
                Comparators.least(Math.min(members.size(), size(sizes[step])), ties::applyAsInt))
            .stream()
            .map(members::get)
            .toList();
  }

  /** topk for a positive sign and bottomk for a negative one, best value first. */
  static SeriesSelectionAggregation best(double[] sizes, int sign, Runnable ignoreHistogram) {
    requireSizes(sizes);
    return (members, step, ties) ->
        size(sizes[step]) == 0
            ? List.of()
            : best(members, step, size(sizes[step]), sign, ties, ignoreHistogram);
  }

  private static List<SeriesValues> best(
      List<SeriesValues> members,
      int step,
      int max,
      int sign,
      IntBinaryOperator ties,
      Runnable ignoreHistogram) {
    // The lowest rank is best and NaN is worst.
    record Ranked(double rank, int index) {}
    PriorityQueue<Ranked> worstFirst =
        new PriorityQueue<>((a, b) -> {
          int order = Double.compare(b.rank, a.rank);
          return order != 0 ? order : ties.applyAsInt(b.index, a.index);
        });
    double worst = Double.NaN;
    boolean hasHistograms = false;
    for (int i = 0; i < members.size(); i++) {
      StepValues values = members.get(i).values();
      double rank = -sign * values.floatAt(step);
      if (rank > worst) {
        continue;
      }
      hasHistograms |= values.isHistogram(step);
      boolean isFull = worstFirst.size() == max;
      int order = isFull ? Double.compare(rank, worst) : -1;
      if (values.isFloat(step)
          && (order < 0 || (order == 0 && ties.applyAsInt(i, worstFirst.element().index) < 0))) {
        if (isFull) {
          worstFirst.remove();
        }
        worstFirst.add(new Ranked(rank, i));
        worst = worstFirst.size() == max ? worstFirst.element().rank : Double.NaN;
      }
    }
    if (hasHistograms) {
      ignoreHistogram.run();
    }
    List<SeriesValues> chosen = new ArrayList<>(worstFirst.size());
    while (!worstFirst.isEmpty()) {
      chosen.add(members.get(worstFirst.remove().index));
    }
    return chosen.reversed();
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

  /** limit_ratio: samples by label hash. A negative ratio selects from the other end. */
  static SeriesSelectionAggregation ratio(double[] ratios, AnnotationReporter notes) {
    if (Arrays.stream(ratios).anyMatch(Double::isNaN)) {
      throw new EvaluationException("Ratio value is NaN");
    }
    for (double ratio : ratios) {
      if (Math.abs(ratio) > 1) {
        String capped = GoNumbers.shortest(ratio) + ", capping to " + (ratio > 0 ? 1 : -1);
        notes.warn("ratio value should be between -1 and 1, got " + capped);
      }
    }
    return (members, step, _) ->
        members.stream()
            .filter(series -> series.values().isPresent(step))
            .filter(series -> isSampled(series, Math.clamp(ratios[step], -1.0, 1.0)))
            .toList();
  }

  private static boolean isSampled(SeriesValues series, double ratio) {
    double hashFraction = (series.labels().stableHash() >>> 1) / (double) Long.MAX_VALUE;
    return ratio >= 0 ? hashFraction < ratio : hashFraction >= 1 + ratio;
  }
}
