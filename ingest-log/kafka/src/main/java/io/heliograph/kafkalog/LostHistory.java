package io.heliograph.kafkalog;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.encoding.ByteOutput;
import java.time.Instant;

/**
 * The frame that declares all earlier data of a shard lost. Readers turn it into a gap. It is a
 * time frame, so that older releases pass over it.
 */
final class LostHistory {

  private static final String TENANT = "_lost";

  private LostHistory() {}

  static IngestFrame frame(long unixNanos) {
    return TimeFrames.frame(TENANT, unixNanos, new ByteOutput(0));
  }

  /** The gap that a frame declares, or else the frame. */
  static LogEntry entryOf(LogPosition position, IngestFrame frame, String topic) {
    if (frame.kind() != FrameKind.TIME || !frame.tenant().equals(TENANT)) {
      return new LogEntry.Delivered(position, frame);
    }
    String detail =
        "the shard of topic %s lost its data from before %s"
            .formatted(topic, Instant.EPOCH.plusNanos(frame.receivedUnixNanos()));
    // A start time of 0 would mean the time of the preceding frame.
    return new LogEntry.Gap(
        position.partition(),
        position.offset(),
        position.offset() + 1,
        LogEntry.GapReason.TRUNCATED,
        detail,
        1,
        frame.receivedUnixNanos());
  }
}
