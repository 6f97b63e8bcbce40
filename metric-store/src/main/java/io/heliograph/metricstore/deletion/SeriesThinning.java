package io.heliograph.metricstore.deletion;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The decision to remove, from one UTC day, the series that retention rules no longer keep. It is
 * the payload of a time frame, and applies to the points of earlier frames.
 *
 * @param metrics the OTLP names of the metrics that lose series; no other metric is affected
 * @param queryNames all names under which queries can select those metrics
 */
public record SeriesThinning(
    String tenant,
    long dayUnixNanos,
    SeriesRules rules,
    List<String> metrics,
    List<String> queryNames) {

  private static final String FRAME_TENANT = "_series_thinning";

  public SeriesThinning {
    metrics = List.copyOf(metrics);
    queryNames = List.copyOf(queryNames);
  }

  /** Matches all series of the affected metrics. */
  public Filter filter() {
    return new Filter.In(Field.intrinsic("name"), metrics.stream().map(Value::of).toList());
  }

  public IngestFrame frame(long receivedUnixNanos) {
    ByteOutput payload = new ByteOutput(1024);
    payload.string(tenant);
    payload.u64(dayUnixNanos);
    rules.encode(payload);
    for (List<String> names : List.of(metrics, queryNames)) {
      payload.varint(names.size());
      names.forEach(payload::string);
    }
    return TimeFrames.frame(FRAME_TENANT, receivedUnixNanos, payload);
  }

  /**
   * The decision in a time frame; empty if the frame has another purpose.
   *
   * @throws io.heliograph.base.encoding.CorruptBytesException if the payload is corrupt
   */
  public static Optional<SeriesThinning> in(IngestFrame frame) {
    if (!frame.tenant().equals(FRAME_TENANT)) {
      return Optional.empty();
    }
    ByteInput in = new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    return Optional.of(
        new SeriesThinning(in.string(), in.u64(), SeriesRules.decode(in), names(in), names(in)));
  }

  private static List<String> names(ByteInput in) {
    List<String> names = new ArrayList<>();
    for (int i = in.count(); i > 0; i--) {
      names.add(in.string());
    }
    return names;
  }
}
