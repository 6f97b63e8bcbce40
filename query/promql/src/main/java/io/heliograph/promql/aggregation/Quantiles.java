package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.AnnotationReporter;
import io.heliograph.syntax.GoNumbers;
import java.util.Arrays;

/** Quantiles of numbers. */
public final class Quantiles {

  private Quantiles() {}

  /**
   * The {@code q}-quantile with linear interpolation; infinite if {@code q} is outside 0 to 1. NaN
   * sorts before all other numbers.
   */
  public static double of(double q, double[] numbers) {
    if (numbers.length == 0 || Double.isNaN(q)) {
      return Double.NaN;
    }
    if (q < 0 || q > 1) {
      return q < 0 ? Double.NEGATIVE_INFINITY : Double.POSITIVE_INFINITY;
    }
    return ofSorted(q, sorted(numbers), numbers.length);
  }

  /** The quantile of the first {@code count} (at least one) numbers, for {@code q} from 0 to 1. */
  public static double ofSorted(double q, double[] sorted, int count) {
    double rank = q * (count - 1);
    int lower = (int) Math.floor(rank);
    int upper = Math.min(count - 1, lower + 1);
    double weight = rank - lower;
    return sorted[lower] * (1 - weight) + sorted[upper] * weight;
  }

  private static double[] sorted(double[] numbers) {
    double[] sorted = numbers.clone();
    Arrays.sort(sorted);
    // The JDK puts NaN last.
    int nanCount = 0;
    while (nanCount < sorted.length && Double.isNaN(sorted[sorted.length - 1 - nanCount])) {
      nanCount++;
    }
    System.arraycopy(sorted, 0, sorted, nanCount, sorted.length - nanCount);
    Arrays.fill(sorted, 0, nanCount, Double.NaN);
    return sorted;
  }

  /** Adds a warning if the quantile is outside 0 to 1. */
  public static void check(double q, AnnotationReporter notes) {
    if (!(q >= 0 && q <= 1)) {
      notes.warn("quantile value should be between 0 and 1, got " + GoNumbers.shortest(q));
    }
  }

  public static void check(double[] quantiles, AnnotationReporter notes) {
    Arrays.stream(quantiles).forEach(quantile -> check(quantile, notes));
  }
}
