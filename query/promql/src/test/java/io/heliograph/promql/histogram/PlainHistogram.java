package io.heliograph.promql.histogram;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * The reference for randomised tests: a histogram as a map from the signed upper exponent of each
 * bucket to its count. The bucket of exponent {@code e} ends at 2^e. Zero thresholds are powers of
 * two. Written to be obvious, not quick.
 */
final class PlainHistogram {

  /** Sign of a bucket and the power of two at its far end. */
  private record Key(int sign, double exponent) {}

  private final Map<Key, Double> counts = new HashMap<>();
  private int schema;
  private double zeroExponent;
  private double zeroCount;

  private PlainHistogram(int schema, double zeroExponent) {
    this.schema = schema;
    this.zeroExponent = zeroExponent;
  }

  static PlainHistogram random(SplittableRandom random) {
    int zeroExponent = random.nextInt(-3, 3);
    PlainHistogram histogram = new PlainHistogram(random.nextInt(-2, 4), zeroExponent);
    histogram.zeroCount = random.nextInt(5);
    for (int i = random.nextInt(12); i > 0; i--) {
      double exponent = histogram.endOfBucketAround(zeroExponent + random.nextDouble(0, 20));
      if (exponent - histogram.width() >= zeroExponent) {
        int sign = random.nextBoolean() ? 1 : -1;
        histogram.counts.merge(new Key(sign, exponent), random.nextInt(1, 9) + 0.0, Double::sum);
      }
    }
    return histogram;
  }

  private double width() {
    return Math.pow(2, -schema);
  }

  private double endOfBucketAround(double exponent) {
    return Math.ceil(exponent / width()) * width();
  }

  /** Adds another histogram, which is changed on the way. */
  void add(PlainHistogram other) {
    while (zeroExponent != other.zeroExponent) {
      widenZero(Math.max(zeroExponent, other.zeroExponent));
      other.widenZero(Math.max(zeroExponent, other.zeroExponent));
    }
    int coarser = Math.min(schema, other.schema);
    reduceTo(coarser);
    other.reduceTo(coarser);
    other.counts.forEach((key, count) -> counts.merge(key, count, Double::sum));
    zeroCount += other.zeroCount;
  }

  private void widenZero(double exponent) {
    if (exponent <= zeroExponent) {
      return;
    }
    zeroExponent = exponent;
    List<Map.Entry<Key, Double>> nearestFirst = new ArrayList<>(Map.copyOf(counts).entrySet());
    nearestFirst.sort(Comparator.comparingDouble(entry -> entry.getKey().exponent()));
    for (Map.Entry<Key, Double> entry : nearestFirst) {
      double end = entry.getKey().exponent();
      if (end - width() < zeroExponent) {
        zeroExponent = Math.max(zeroExponent, end);
        zeroCount += entry.getValue();
        counts.remove(entry.getKey());
      }
    }
  }

  private void reduceTo(int coarser) {
    schema = coarser;
    Map<Key, Double> finer = Map.copyOf(counts);
    counts.clear();
    finer.forEach((key, count) ->
        counts.merge(new Key(key.sign(), endOfBucketAround(key.exponent())), count, Double::sum));
  }

  FloatHistogram toFloatHistogram() {
    double total = zeroCount + counts.values().stream().mapToDouble(Double::doubleValue).sum();
    return new FloatHistogram(
        BucketSchema.exponential(schema),
        new ZeroBucket(Math.pow(2, zeroExponent), zeroCount),
        row(-1),
        row(1),
        total,
        0,
        CounterResetHint.UNKNOWN);
  }

  private BucketCounts row(int sign) {
    int first = -1000;
    double[] row = new double[2000];
    counts.forEach((key, count) -> {
      if (key.sign() == sign) {
        row[(int) Math.round(key.exponent() / width()) - first] = count;
      }
    });
    return new BucketCounts(first, row);
  }
}
