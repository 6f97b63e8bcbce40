package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.PointShape;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.metric.ExemplarView;
import io.heliograph.wire.metric.SpanMetricsScope;
import java.util.Arrays;

/**
 * Each shard counts its own spans, so every shard has a point for the same series and time. These
 * points are shares, and their sum is the point that a single server would have.
 *
 * <p>Late spans add shares too. They are stored one nanosecond after the end of their step, so that
 * the step's first point stays as anomaly detection has scored it. For example, the stored points 5
 * at 12:00:10 and 2 at 12:00:10.000000001 are read as 7 at 12:00:10.
 */
public final class SpanShares {

  /** The start of the name of every span metric. */
  public static final String NAME_PREFIX = "traces_";

  /** The distance of a late share from the end of its step. */
  static final long LATE_NANOS = 1;

  /** Selects the span metrics. */
  public static final Filter SERIES =
      Filter.equal(Field.intrinsic("scope_name"), Value.of(SpanMetricsScope.NAME));

  /**
   * The scope version of the series that only anomaly detection reads: the sums of {@link
   * DelayedStep}, which depend on the shard, and {@link SamplingSums}. They have the labels of the
   * other series, so a deletion of a name removes both.
   */
  static final String DETECTION_VERSION = "detection";

  private static final byte[] SCOPE = scopeMessage("");
  private static final byte[] DETECTION_SCOPE = scopeMessage(DETECTION_VERSION);

  private SpanShares() {}

  private static byte[] scopeMessage(String version) {
    return new WireWriter(32)
        .string(OtlpTag.Scope.NAME, SpanMetricsScope.NAME)
        .stringUnlessDefault(OtlpTag.Scope.VERSION, version)
        .toByteArray();
  }

  /** Whether a series with this scope part is a span metric. */
  public static boolean isScope(byte[] part) {
    return isScope(SeriesParts.scope(part));
  }

  /** Whether a series with this InstrumentationScope is a span metric. */
  public static boolean isScope(OtlpBytes scope) {
    return Arrays.equals(scope.array(), SCOPE) || Arrays.equals(scope.array(), DETECTION_SCOPE);
  }

  /** Whether a series with this scope part is only for anomaly detection. */
  public static boolean isDetectionScope(byte[] part) {
    return Arrays.equals(SeriesParts.scope(part).array(), DETECTION_SCOPE);
  }

  /** Whether a point of a span metric with this time is a late share. */
  public static boolean isLate(long unixNanos) {
    return unixNanos % SpanSteps.STEP_NANOS == LATE_NANOS;
  }

  private static boolean hasLate(SeriesPoints points) {
    return Arrays.stream(points.times(), 0, points.size()).anyMatch(SpanShares::isLate);
  }

  /** The points of a span metric as they were when their steps closed. */
  public static SeriesPoints withoutLate(SeriesPoints points) {
    if (!hasLate(points)) {
      return points;
    }
    SeriesPoints.Builder first = new SeriesPoints.Builder(points.shape(), points.size());
    for (int i = 0; i < points.size(); i++) {
      if (!isLate(points.timeUnixNanos(i))) {
        first.copy(points, i, i + 1);
      }
    }
    return first.build();
  }

  /** Adds the late shares of a span metric to the points of their steps. */
  public static SeriesPoints withLateAdded(SeriesPoints points) {
    if (!hasLate(points)) {
      return points;
    }
    SeriesPoints.Builder sums = new SeriesPoints.Builder(points.shape(), points.size());
    for (int i = 0; i < points.size(); i++) {
      sums.copy(points, i, i + 1);
      if (isLate(points.timeUnixNanos(i))) {
        sums.moveTo(points.timeUnixNanos(i) - LATE_NANOS);
      }
    }
    return withSlowestExemplars(withoutNegativeCounts(sums.build()));
  }

  /**
   * A late share can retract spans. It may take back more than its step has, if weights were
   * rounded or the first point was dropped at a series limit.
   */
  private static SeriesPoints withoutNegativeCounts(SeriesPoints sums) {
    SeriesPoints.Builder kept = new SeriesPoints.Builder(sums.shape(), sums.size());
    boolean isNumber = sums.shape() == PointShape.NUMBER;
    int list = sums.shape().lists().indexOf(PointShape.ListKind.COUNTS);
    for (int i = 0; i < sums.size(); i++) {
      if (isNumber ? !sums.isInt(i) || sums.valueBits(i) >= 0 : sums.count(i) >= 0) {
        kept.copy(sums, i, i + 1);
        if (list >= 0 && Arrays.stream(sums.list(list, i)).anyMatch(count -> count < 0)) {
          long[] counts = Arrays.stream(sums.list(list, i)).map(n -> Math.max(0, n)).toArray();
          kept.list(list, counts).scalar(1, Arrays.stream(counts).sum());
        }
      }
    }
    return kept.build();
  }

  /** Marks points as shares, so that they are added to others with the same time. */
  public static SeriesPoints marked(SeriesPoints points) {
    SeriesPoints.Builder shares = new SeriesPoints.Builder(points.shape(), points.size());
    for (int i = 0; i < points.size(); i++) {
      shares.copy(points, i, i + 1);
      shares.share();
    }
    return shares.build();
  }

  /** Keeps one exemplar per summed point: the slowest span, as in {@link DurationSums#compare}. */
  public static SeriesPoints withSlowestExemplars(SeriesPoints sums) {
    if (!sums.hasExemplars()) {
      return sums;
    }
    SeriesPoints.Builder points = new SeriesPoints.Builder(sums.shape(), sums.size());
    for (int i = 0; i < sums.size(); i++) {
      points.copy(sums, i, i + 1);
      points.exemplars(slowest(sums.exemplars(i)));
    }
    return points.build();
  }

  private static byte[] slowest(byte[] exemplars) {
    ByteOutput slowest = new ByteOutput(exemplars.length);
    double seconds = Double.NEGATIVE_INFINITY;
    long spanId = 0;
    ExemplarView view = new ExemplarView();
    for (ByteInput in = new ByteInput(exemplars); in.remaining() > 0; ) {
      byte[] exemplar = in.byteString();
      view.wrap(exemplar, 0, exemplar.length);
      if (view.doubleValue() > seconds
          || (view.doubleValue() == seconds && view.spanId() < spanId)) {
        seconds = view.doubleValue();
        spanId = view.spanId();
        slowest.clear();
        slowest.byteString(exemplar);
      }
    }
    return slowest.toByteArray();
  }
}
