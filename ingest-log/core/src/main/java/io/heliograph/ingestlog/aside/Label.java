package io.heliograph.ingestlog.aside;

import io.heliograph.storage.LogPosition;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.util.UUID;

/**
 * The metadata of a frame that was set aside, without its payload.
 *
 * @param consumer name of the consumer that it broke
 * @param incarnation of the log that it was in
 * @param position where it was there
 * @param returnId request ID under which it will be appended again
 * @param build the build of the program that it broke
 * @param summary a line for people: what it is, and what the consumer threw
 */
record Label(
    String consumer,
    UUID incarnation,
    LogPosition position,
    UUID returnId,
    String build,
    String summary) {

  /** Texts are cut, so that a label has less than this. */
  static final int BYTES_MAX = 16 << 10;

  private static final int SUMMARY_LENGTH_MAX = 2_000;

  Label {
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

  static Label decode(ByteInput in) {
    return new Label(
        in.string(),
        in.uuid(),
        new LogPosition(in.size(), in.varint()),
        in.uuid(),
        in.string(),
        in.string());
  }
}
