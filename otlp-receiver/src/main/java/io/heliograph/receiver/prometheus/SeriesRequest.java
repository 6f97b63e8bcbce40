package io.heliograph.receiver.prometheus;

import com.google.common.primitives.ImmutableDoubleArray;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.WireWriter;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Builds an OTLP metrics request from samples with Prometheus labels, such as the results of
 * recording rules. PromQL returns them unchanged. Confined to one thread.
 */
public final class SeriesRequest {

  /** A native histogram, with the schemas and bucket indexes of Prometheus. */
  public record Histogram(
      int schema,
      ImmutableDoubleArray customBounds,
      double zeroThreshold,
      double zeroCount,
      Buckets negative,
      Buckets positive,
      double count,
      double sum,
      boolean isGauge) {}

  /** The counts of consecutive buckets. */
  public record Buckets(int first, ImmutableDoubleArray counts) {}

  private final NativeHistogram histogram = new NativeHistogram();
  private final WireWriter out = new WireWriter();
  private final SeriesWriter writer = new SeriesWriter(out);
  private final LabelSet series = new LabelSet();

  /**
   * Adds a sample.
   *
   * @param labels must include {@code __name__}; labels with an empty value are ignored
   * @param value the NaN 0x7ff0000000000002 is a staleness marker
   * @throws IllegalArgumentException if there is no name, or the time is not from 1970 to 2262
   */
  public SeriesRequest add(SortedMap<String, String> labels, long unixMillis, double value) {
    writer.sample(begin(labels, unixMillis), Double.doubleToRawLongBits(value));
    return this;
  }

  /**
   * Adds a native histogram.
   *
   * @throws IllegalArgumentException also if it has a {@link #defect}
   */
  public SeriesRequest add(SortedMap<String, String> labels, long unixMillis, Histogram value) {
    try {
      histogram.set(value);
    } catch (DefectException e) {
      throw invalid(labels, unixMillis, e);
    }
    writer.histogram(begin(labels, unixMillis), histogram);
    return this;
  }

  /** The reason why remote write would reject a histogram; empty if it is valid. */
  public static Optional<String> defect(Histogram value) {
    try {
      new NativeHistogram().set(value);
      return Optional.empty();
    } catch (DefectException e) {
      return Optional.of(e.defect().description());
    }
  }

  /** The reason why remote write would reject labels; empty if they are valid. */
  public static Optional<String> defect(Map<String, String> labels) {
    try {
      fill(new LabelSet(), labels);
      return Optional.empty();
    } catch (DefectException e) {
      return Optional.of(e.defect().description());
    }
  }

  private static void fill(LabelSet series, Map<String, String> labels) throws DefectException {
    series.clear();
    for (Map.Entry<String, String> entry : labels.entrySet()) {
      PushLabel label = series.add();
      label.name().wrapUtf8(entry.getKey());
      label.value().wrapUtf8(entry.getValue());
    }
    series.complete();
  }

  private SampleTime begin(SortedMap<String, String> labels, long unixMillis) {
    try {
      fill(series, labels);
      SampleTime time = SampleTime.ofMillis(unixMillis, 0);
      writer.begin(series, MetricMetadata.UNKNOWN);
      return time;
    } catch (DefectException e) {
      throw invalid(labels, unixMillis, e);
    }
  }

  private static IllegalArgumentException invalid(
      SortedMap<String, String> labels, long unixMillis, DefectException e) {
    return new IllegalArgumentException(
        "invalid sample of " + labels + " at " + unixMillis + ": " + e.getMessage(), e);
  }

  /** Hides the samples that follow from all teams but their owner, which is empty for no team. */
  public SeriesRequest team(String team) {
    writer.team(team);
    return this;
  }

  /** The bytes of an ExportMetricsServiceRequest with the samples added so far. */
  public byte[] build() {
    writer.finish();
    return out.toByteArray();
  }
}
