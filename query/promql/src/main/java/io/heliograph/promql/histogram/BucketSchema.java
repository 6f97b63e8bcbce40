package io.heliograph.promql.histogram;

import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * The rule that says where the buckets of a histogram begin and end. Either exponential, where the
 * buckets below zero mirror those above, or custom, where one row of buckets covers all values.
 * Immutable.
 */
public abstract sealed class BucketSchema permits ExponentialSchema, CustomSchema {

  /**
   * The schema whose bounds are powers of 2^(2^-number), which has 2^number buckets to each power
   * of two.
   *
   * @param number -4 to 8
   */
  public static BucketSchema exponential(int number) {
    return ExponentialSchema.of(number);
  }

  /**
   * The schema with exactly these upper bounds, and a last bucket for all that is greater.
   *
   * @param upperBounds in rising order, without infinity
   */
  public static BucketSchema custom(double... upperBounds) {
    return new CustomSchema(upperBounds);
  }

  /** The number that Prometheus gives this schema: -4 to 8, or -53 when it is custom. */
  public abstract int number();

  /** Whether the bounds are a list, not powers. */
  public final boolean isCustom() {
    return this instanceof CustomSchema;
  }

  /** The listed upper bounds in rising order; none if they are powers. */
  public final double[] customBounds() {
    return IntStream.range(0, isCustom() ? lastIndex() : 0).mapToDouble(this::upperBound).toArray();
  }

  abstract int firstIndex();

  abstract int lastIndex();

  abstract double upperBound(int index);

  /** The bucket above zero with this index. */
  abstract Bucket bucket(int index, double count);

  /** The index of the bucket that a value greater than zero falls into. */
  abstract int indexOf(double value);

  /** The finest schema that both can be brought to. Both must be of the same kind. */
  abstract BucketSchema commonWith(BucketSchema other);

  /** For each bucket index the index of the bucket that covers it in {@code coarser}. */
  abstract IntUnaryOperator mappingTo(BucketSchema coarser);
}
