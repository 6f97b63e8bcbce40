package io.heliograph.documentstore;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.ConsumerLogState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The log position that the documents reflect. Modified on the consumer thread; {@link #end} and
 * {@link #missing} may be called on any thread.
 */
final class DocumentLogState {

  /** Documents have no retention, so their gaps are reported for telemetry's default retention. */
  private static final Duration GAP_RETENTION = Duration.ofDays(7);

  private final ConsumerLogState followed;

  /** For each log partition, the first offset that is not applied. Immutable. */
  private volatile Map<Integer, Long> ends;

  DocumentLogState() {
    this(new ConsumerLogState(), Map.of());
  }

  private DocumentLogState(ConsumerLogState followed, Map<Integer, Long> ends) {
    this.followed = followed;
    this.ends = Map.copyOf(ends);
  }

  ConsumerLogState followed() {
    return followed;
  }

  Map<Integer, Long> ends() {
    return ends;
  }

  long end(int partition) {
    return ends.getOrDefault(partition, 0L);
  }

  /** Records that the frames below {@code offset} were applied or are irrelevant to this store. */
  void advance(int partition, long offset) {
    if (offset > end(partition)) {
      Map<Integer, Long> advanced = new TreeMap<>(ends);
      advanced.put(partition, offset);
      ends = Map.copyOf(advanced);
    }
  }

  /** Warnings about changes in this time range that may be missing. */
  List<String> missing(long startUnixNanos, long endUnixNanos) {
    return Warning.texts(followed.missing(startUnixNanos, endUnixNanos, GAP_RETENTION));
  }

  void encode(ByteOutput out) {
    out.varint(ends.size());
    new TreeMap<>(ends)
        .forEach((partition, end) -> {
          out.varint(partition);
          out.varint(end);
        });
    followed.encode(out);
  }

  static DocumentLogState decode(ByteInput in) {
    Map<Integer, Long> ends = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      int partition = in.size();
      ends.put(partition, in.varint());
    }
    return new DocumentLogState(ConsumerLogState.decode(in), ends);
  }
}
