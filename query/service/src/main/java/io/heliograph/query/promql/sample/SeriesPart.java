package io.heliograph.query.promql.sample;

import static io.heliograph.promql.histogram.BucketSchema.custom;

import io.heliograph.metricstore.series.Metric;
import io.heliograph.metricstore.series.MetricType;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.promql.histogram.BucketCounts;
import io.heliograph.promql.histogram.BucketSchema;
import io.heliograph.promql.histogram.CounterResetHint;
import io.heliograph.promql.histogram.FloatHistogram;
import io.heliograph.promql.histogram.ZeroBucket;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.wire.metric.HistogramFlags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * One of the Prometheus series derived from an OTLP series.
 *
 * @param suffix the suffix of the metric name
 * @param label le or quantile; empty if the part has neither
 */
public record SeriesPart(String suffix, String label, String labelValue, Values values) {

  /** The values of points. */
  @FunctionalInterface
  interface Values {

    /** Adds the value that a point has, if it has one. */
    void read(int point, SampleCollector into);
  }

  /** The maximum and minimum scale of a native histogram. */
  private static final int SCALE_MAX = 8;

  private static final int SCALE_MIN = -4;

  /** The suffixes that the parts of a metric can have. */
  public static List<String> suffixes(MetricType type) {
    return switch (type) {
      case GAUGE, SUM, EXPONENTIAL_HISTOGRAM -> List.of("");
      case HISTOGRAM -> List.of("", "_bucket", "_count", "_sum");
      case SUMMARY -> List.of("", "_count", "_sum");
    };
  }

  /** The label by which parts with the same suffix differ; empty if there is one such part. */
  public static String label(MetricType type, String suffix) {
    return switch (type) {
      case GAUGE, SUM, EXPONENTIAL_HISTOGRAM -> "";
      case HISTOGRAM -> suffix.equals("_bucket") ? "le" : "";
      case SUMMARY -> suffix.isEmpty() ? "quantile" : "";
    };
  }

  /**
   * @param suffixes the suffixes of the parts to return
   */
  public static List<SeriesPart> of(Metric metric, SeriesPoints points, Set<String> suffixes) {
    List<SeriesPart> parts = new ArrayList<>();
    switch (metric.type()) {
      case GAUGE, SUM -> parts.add(part("", (point, into) -> into.add(points.value(point))));
      case EXPONENTIAL_HISTOGRAM ->
          parts.add(part("", (point, into) -> exponential(points, point, into)));
      case HISTOGRAM -> {
        parts.add(part("", (point, into) -> into.add(explicit(points, point))));
        addCountAndSum(points, parts);
        for (double bound :
            suffixes.contains("_bucket") ? boundaries(points, true) : Set.<Double>of()) {
          parts.add(
              new SeriesPart(
                  "_bucket",
                  "le",
                  GoNumbers.plain(bound),
                  (point, into) -> upTo(bound, points, point, into)));
        }
      }
      case SUMMARY -> {
        addCountAndSum(points, parts);
        for (double quantile : boundaries(points, false)) {
          parts.add(
              new SeriesPart(
                  "",
                  "quantile",
                  GoNumbers.plain(quantile),
                  (point, into) -> quantileValue(quantile, points, point, into)));
        }
      }
    }
    parts.removeIf(part -> !suffixes.contains(part.suffix));
    return parts;
  }

  private static SeriesPart part(String suffix, Values values) {
    return new SeriesPart(suffix, "", "", values);
  }

  private static void addCountAndSum(SeriesPoints points, List<SeriesPart> parts) {
    parts.add(part("_count", (point, into) -> into.add(count(points, point))));
    parts.add(
        part(
            "_sum",
            (point, into) -> {
              if (points.hasSum(point)) {
                into.add(points.sum(point));
              }
            }));
  }

  private static double count(SeriesPoints points, int point) {
    return HistogramFlags.count(points.count(point), points.flags(point));
  }

  private static CounterResetHint hint(int flags) {
    return HistogramFlags.isGauge(flags) ? CounterResetHint.GAUGE : CounterResetHint.UNKNOWN;
  }

  /** The bounds or quantiles of all points. */
  private static TreeSet<Double> boundaries(SeriesPoints points, boolean withInfinity) {
    TreeSet<Double> boundaries = new TreeSet<>();
    for (int point = 0; point < points.size(); point++) {
      if (point == 0
          || !Arrays.equals(points.boundaryBits(point - 1), points.boundaryBits(point))) {
        for (long bits : points.boundaryBits(point)) {
          boundaries.add(Double.longBitsToDouble(bits));
        }
      }
    }
    if (withInfinity) {
      boundaries.add(Double.POSITIVE_INFINITY);
    }
    return boundaries;
  }

  /** Adds the number of observations up to a bound, if the point has that bound. */
  private static void upTo(double bound, SeriesPoints points, int point, SampleCollector into) {
    if (bound == Double.POSITIVE_INFINITY) {
      into.add(count(points, point));
      return;
    }
    long[] bounds = points.boundaryBits(point);
    long[] counts = points.bucketCounts(point);
    double sum = 0;
    for (int i = 0; i < Math.min(bounds.length, counts.length); i++) {
      sum += HistogramFlags.count(counts[i], points.flags(point));
      if (Double.longBitsToDouble(bounds[i]) == bound) {
        into.add(sum);
        return;
      }
    }
  }

  private static void quantileValue(
      double quantile, SeriesPoints points, int point, SampleCollector into) {
    long[] quantiles = points.boundaryBits(point);
    for (int i = 0; i < quantiles.length; i++) {
      if (Double.longBitsToDouble(quantiles[i]) == quantile) {
        into.add(Double.longBitsToDouble(points.quantileValueBits(point)[i]));
        return;
      }
    }
  }

  private static FloatHistogram explicit(SeriesPoints points, int point) {
    double[] finite = new double[points.boundaryBits(point).length];
    int size = 0;
    for (long bits : points.boundaryBits(point)) {
      finite[size] = Double.longBitsToDouble(bits);
      size += Double.isFinite(finite[size]) ? 1 : 0;
    }
    return new FloatHistogram(
        custom(Arrays.copyOf(finite, size)),
        ZeroBucket.NONE,
        BucketCounts.NONE,
        new BucketCounts(0, counts(points.bucketCounts(point), points.flags(point))),
        count(points, point),
        points.sum(point),
        hint(points.flags(point)));
  }

  private static double[] counts(long[] counts, int flags) {
    double[] numbers = new double[counts.length];
    for (int i = 0; i < counts.length; i++) {
      numbers[i] = HistogramFlags.count(counts[i], flags);
    }
    return numbers;
  }

  /** Adds a native histogram, unless the point's scale is below the minimum. */
  private static void exponential(SeriesPoints points, int point, SampleCollector into) {
    int scale = points.scale(point);
    if (scale < SCALE_MIN) {
      return;
    }
    int shift = Math.max(0, scale - SCALE_MAX);
    int flags = points.flags(point);
    into.add(
        new FloatHistogram(
            BucketSchema.exponential(scale - shift),
            new ZeroBucket(
                points.zeroThreshold(point), HistogramFlags.count(points.zeroCount(point), flags)),
            merged(points.negativeOffset(point), points.negativeCounts(point), shift, flags),
            merged(points.positiveOffset(point), points.positiveCounts(point), shift, flags),
            count(points, point),
            points.sum(point),
            hint(flags)));
  }

  /**
   * Converts OTLP's buckets, indexed by their lower bound, to buckets indexed by the upper one,
   * merging {@code 2^shift} into each.
   */
  private static BucketCounts merged(int offset, long[] counts, int shift, int flags) {
    if (counts.length == 0) {
      return BucketCounts.NONE;
    }
    int first = offset >> shift;
    double[] merged = new double[((offset + counts.length - 1) >> shift) - first + 1];
    for (int i = 0; i < counts.length; i++) {
      merged[((offset + i) >> shift) - first] += HistogramFlags.count(counts[i], flags);
    }
    return new BucketCounts(first + 1, merged);
  }
}
