package io.heliograph.promql.histogram;

import java.util.Arrays;
import java.util.function.IntUnaryOperator;

/**
 * A schema with explicit bounds. Bucket 0 ends at the first bound, and an extra bucket holds the
 * values above the last. Immutable.
 */
final class CustomSchema extends BucketSchema {

  private static final int NUMBER = -53;

  private final double[] upperBounds;

  CustomSchema(double... upperBounds) {
    this.upperBounds = upperBounds.clone();
    for (int i = 0; i < upperBounds.length; i++) {
      boolean isAscending = i == 0 || upperBounds[i] > upperBounds[i - 1];
      if (!isAscending || !(upperBounds[i] < Double.POSITIVE_INFINITY)) {
        throw new IllegalArgumentException(
            "invalid custom bounds: "
                + Arrays.toString(upperBounds)
                + " (expected: rising, not +Inf)");
      }
    }
  }

  @Override
  public int number() {
    return NUMBER;
  }

  @Override
  int firstIndex() {
    return 0;
  }

  @Override
  int lastIndex() {
    return upperBounds.length;
  }

  @Override
  double upperBound(int index) {
    return index == upperBounds.length ? Double.POSITIVE_INFINITY : upperBounds[index];
  }

  @Override
  Bucket bucket(int index, double count) {
    double lower = index == 0 ? Double.NEGATIVE_INFINITY : upperBounds[index - 1];
    return new Bucket(lower, upperBound(index), index == 0, true, count);
  }

  @Override
  int indexOf(double value) {
    int found = Arrays.binarySearch(upperBounds, value);
    return found < 0 ? -found - 1 : found;
  }

  @Override
  BucketSchema commonWith(BucketSchema other) {
    if (equals(other)) {
      return this;
    }
    double[] theirs = ((CustomSchema) other).upperBounds;
    return new CustomSchema(
        Arrays.stream(upperBounds)
            .filter(bound -> Arrays.binarySearch(theirs, bound) >= 0)
            .toArray());
  }

  @Override
  IntUnaryOperator mappingTo(BucketSchema coarser) {
    return equals(coarser) ? IntUnaryOperator.identity() : i -> coarser.indexOf(upperBound(i));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof CustomSchema that && Arrays.equals(upperBounds, that.upperBounds);
  }

  @Override
  public int hashCode() {
    return Arrays.hashCode(upperBounds);
  }

  @Override
  public String toString() {
    return "custom bounds " + Arrays.toString(upperBounds);
  }
}
