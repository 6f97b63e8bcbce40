package io.heliograph.receiver.loki;

import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.translation.Defect;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.DefectTally;
import io.heliograph.receiver.translation.ItemSize;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.RequestPieces;
import io.heliograph.wire.Slice;

/**
 * Translates streams into an OTLP logs request as they are read. Invalid streams and lines are
 * dropped, and the rest is kept.
 *
 * <p>Used once. Confined to one thread.
 */
final class StreamTranslation {

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final RequestPieces pieces;
  private final StreamWriter writer;
  private final DefectTally defects = new DefectTally();
  private long kept;

  /**
   * @param target receives the OTLP request
   */
  StreamTranslation(RequestBuffer target) {
    this.pieces = new RequestPieces(target);
    this.writer = new StreamWriter(pieces.out());
  }

  /**
   * Starts a stream for the lines that follow. Repairs invalid labels, so that they do not cause
   * the lines to be dropped.
   */
  void begin(LabelSet labels) throws DefectException {
    ItemSize.check(labels.sizeBytes());
    labels.replaceInvalid();
    labels.keepLast();
    labels.complete();
    if (labels.size() == 0) {
      throw new DefectException(StreamDefect.NO_LABELS);
    }
    writer.begin(labels);
  }

  void write(long unixNanos, Slice line, LabelSet metadata) throws FullException, DefectException {
    ItemSize.check(line.length() + metadata.sizeBytes());
    metadata.replaceInvalid();
    metadata.keepLast();
    writer.write(unixNanos, line, metadata);
    kept++;
    if (pieces.isDue()) {
      finish();
    }
  }

  /**
   * Counts dropped lines.
   *
   * @param stream its string form identifies the stream in the error message
   */
  void drop(long lines, Defect defect, Object stream) {
    defects.drop(lines, defect, stream);
  }

  /** Flushes the output to the target. More streams can follow. */
  void finish() throws FullException {
    writer.finish();
    pieces.move();
  }

  /** The dropped lines. */
  DroppedItems omitted() {
    return defects.omitted(kept);
  }

  /** Checks that OTLP can represent a time in Unix nanoseconds, and returns it. */
  static long unixNanos(long nanos) throws DefectException {
    if (nanos <= 0) {
      throw new DefectException(StreamDefect.TIME_OUT_OF_RANGE);
    }
    return nanos;
  }

  /** Unix nanoseconds of a google.protobuf.Timestamp. */
  static long unixNanos(long seconds, long nanos) throws DefectException {
    if (seconds < 0
        || seconds >= Long.MAX_VALUE / NANOS_PER_SECOND
        || nanos < 0
        || nanos >= NANOS_PER_SECOND) {
      throw new DefectException(StreamDefect.TIME_OUT_OF_RANGE);
    }
    return unixNanos(seconds * NANOS_PER_SECOND + nanos);
  }
}
