package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.PushLabel;
import io.heliograph.wire.WireWriter;
import java.util.Map;
import java.util.SortedMap;

/**
 * Builds an OTLP metrics request from samples with Prometheus labels, such as the results of
 * recording rules. PromQL returns them unchanged. Confined to one thread.
 */
public final class SeriesRequest {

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
    try {
      series.clear();
      for (Map.Entry<String, String> entry : labels.entrySet()) {
        PushLabel label = series.add();
        label.name().wrapUtf8(entry.getKey());
        label.value().wrapUtf8(entry.getValue());
      }
      series.complete();
      SampleTime time = SampleTime.ofMillis(unixMillis, 0);
      writer.begin(series, MetricMetadata.UNKNOWN);
      writer.sample(time, Double.doubleToRawLongBits(value));
    } catch (DefectException e) {
      throw new IllegalArgumentException(
          "invalid sample of " + labels + " at " + unixMillis + ": " + e.getMessage(), e);
    }
    return this;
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
