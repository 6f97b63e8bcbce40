package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.metricstore.series.OtlpBytes;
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
 */
public final class SpanShares {

  /** The start of the name of every span metric. */
  public static final String NAME_PREFIX = "traces_";

  /** Selects the span metrics. */
  public static final Filter SERIES =
      Filter.equal(Field.intrinsic("scope_name"), Value.of(SpanMetricsScope.NAME));

  private static final byte[] SCOPE = scopeMessage();

  private SpanShares() {}

  private static byte[] scopeMessage() {
    return new WireWriter(32).string(OtlpTag.Scope.NAME, SpanMetricsScope.NAME).toByteArray();
  }

  /** Whether a series with this scope part is a span metric. */
  public static boolean isScope(byte[] part) {
    return isScope(SeriesParts.scope(part));
  }

  /** Whether a series with this InstrumentationScope is a span metric. */
  public static boolean isScope(OtlpBytes scope) {
    return Arrays.equals(scope.array(), SCOPE);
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
