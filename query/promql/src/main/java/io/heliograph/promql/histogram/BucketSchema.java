package io.heliograph.promql.histogram;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/**
 * Defines the bucket boundaries of a histogram. In an exponential schema, the negative buckets
 * mirror the positive ones. In a custom schema, one sequence of buckets covers all values.
 * Immutable.
 */
public abstract sealed class BucketSchema permits ExponentialSchema, CustomSchema {

  /** Every addition compares two schemas, which is quick if they are one object. */
  private static final Interner<BucketSchema> CUSTOM = Interners.newWeakInterner();

  /**
   * The schema whose bounds are powers of 2^(2^-number), with 2^number buckets per power of two.
   *
   * @param number -4 to 8
   */
  public static BucketSchema exponential(int number) {
    return ExponentialSchema.of(number);
  }

  /**
   * The schema with exactly these upper bounds, and a last bucket for all greater values.
   *
   * @param upperBounds ascending, without infinity
   */
  public static BucketSchema custom(double... upperBounds) {
    return CUSTOM.intern(new CustomSchema(upperBounds));
  }

  /** The number that Prometheus gives this schema: -4 to 8, or -53 when it is custom. */
  public abstract int number();

  /** Whether the bounds are explicit, not exponential. */
  public final boolean isCustom() {
    return this instanceof CustomSchema;
  }

  /** The explicit upper bounds in ascending order; empty for an exponential schema. */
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

  /** The finest schema to which both can be reduced. Both must be of the same kind. */
  abstract BucketSchema commonWith(BucketSchema other);

  /** For each bucket index the index of the bucket that covers it in {@code coarser}. */
  abstract IntUnaryOperator mappingTo(BucketSchema coarser);
}
