package io.heliograph.ingestlog.aside;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.log.LogPosition;
import java.util.UUID;

/**
 * The metadata of a dead-lettered frame, without its payload.
 *
 * @param consumer name of the consumer that failed
 * @param incarnation the log that contained the frame
 * @param position the frame's position in that log
 * @param returnId request ID under which the frame will be appended again
 * @param build the build of the server that failed
 * @param summary one line for operators, with the frame and the consumer's exception
 */
record DeadLetterMetadata(
    String consumer,
    UUID incarnation,
    LogPosition position,
    UUID returnId,
    String build,
    String summary) {

  /** Upper bound on the encoded size; the summary is truncated to stay below it. */
  static final int BYTES_MAX = 16 << 10;

  private static final int SUMMARY_LENGTH_MAX = 2_000;

  DeadLetterMetadata {
    summary = summary.substring(0, Math.min(summary.length(), SUMMARY_LENGTH_MAX));
  }

  void encode(ByteOutput out) {
    out.string(consumer);
    out.uuid(incarnation);
    out.varint(position.partition());
    out.varint(position.offset());
    out.uuid(returnId);
    out.string(build);
    out.string(summary);
  }

  static DeadLetterMetadata decode(ByteInput in) {
    return new DeadLetterMetadata(
        in.string(),
        in.uuid(),
        new LogPosition(in.size(), in.varint()),
        in.uuid(),
        in.string(),
        in.string());
  }
}
