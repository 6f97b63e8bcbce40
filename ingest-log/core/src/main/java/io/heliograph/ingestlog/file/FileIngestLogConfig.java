package io.heliograph.ingestlog.file;

import static java.util.Objects.requireNonNull;

import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.time.Duration;

/**
 * Settings of a {@link FileIngestLog}.
 *
 * @param segmentBytes size at which a segment is closed; segments are deleted as a whole
 * @param budgetBytes maximum total size of all segments, above which appends are rejected
 * @param freeBytesReserve space that the log leaves free on its file store
 * @param groupBytesMax maximum bytes of the frames that share one fsync; a larger frame forms its
 *     own group
 * @param compression how payloads are stored
 * @param retryAfter how long a client should wait after its frame is rejected
 * @param retryIntervalMax maximum backoff between write attempts after failures
 * @param payloadBytesMax maximum payload size of a frame; longer requests are split into several
 *     frames
 */
public record FileIngestLogConfig(
    long segmentBytes,
    long budgetBytes,
    long freeBytesReserve,
    int groupBytesMax,
    PayloadCompression compression,
    Duration retryAfter,
    Duration retryIntervalMax,
    int payloadBytesMax) {

  private static final long SEGMENT_BYTES_MAX = 1L << 30;

  /** Any request can be split into frames of this size, unless a single item is larger. */
  private static final int PAYLOAD_BYTES_MIN = 64 << 10;

  /**
   * The number of segments that must fit in the maximum size, so that deleting some frees space.
   */
  private static final int SEGMENTS_MIN = 4;

  public static final FileIngestLogConfig DEFAULT =
      new FileIngestLogConfig(
          128L << 20,
          100L << 30,
          2L << 30,
          8 << 20,
          PayloadCompression.ZSTD,
          Duration.ofSeconds(5),
          Duration.ofSeconds(5));

  /** Creates settings with the highest possible limit on payload size. */
  public FileIngestLogConfig(
      long segmentBytes,
      long budgetBytes,
      long freeBytesReserve,
      int groupBytesMax,
      PayloadCompression compression,
      Duration retryAfter,
      Duration retryIntervalMax) {
    this(
        segmentBytes,
        budgetBytes,
        freeBytesReserve,
        groupBytesMax,
        compression,
        retryAfter,
        retryIntervalMax,
        IngestFrame.PAYLOAD_BYTES_MAX);
  }

  public FileIngestLogConfig {
    requireNonNull(compression, "compression");
    if (segmentBytes < SegmentLayout.FRAMES_START || segmentBytes > SEGMENT_BYTES_MAX) {
      throw new IllegalArgumentException(
          "invalid segment size in bytes: "
              + segmentBytes
              + " (expected: "
              + SegmentLayout.FRAMES_START
              + " to "
              + SEGMENT_BYTES_MAX
              + ")");
    }
    if (budgetBytes < SEGMENTS_MIN * segmentBytes) {
      throw new IllegalArgumentException(
          "invalid ingest log size limit in bytes: "
              + budgetBytes
              + " (expected: at least 4 segments)");
    }
    if (freeBytesReserve < 0) {
      throw new IllegalArgumentException(
          "invalid free bytes reserve: " + freeBytesReserve + " (expected: >= 0)");
    }
    if (groupBytesMax < 1 || groupBytesMax > IngestFrame.PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException(
          "invalid group commit size limit in bytes: "
              + groupBytesMax
              + " (expected: 1 to "
              + IngestFrame.PAYLOAD_BYTES_MAX
              + ")");
    }
    if (payloadBytesMax < PAYLOAD_BYTES_MIN || payloadBytesMax > IngestFrame.PAYLOAD_BYTES_MAX) {
      throw new IllegalArgumentException(
          "invalid payload size limit in bytes: "
              + payloadBytesMax
              + " (expected: "
              + PAYLOAD_BYTES_MIN
              + " to "
              + IngestFrame.PAYLOAD_BYTES_MAX
              + ")");
    }
    if (!retryAfter.isPositive() || !retryIntervalMax.isPositive()) {
      throw new IllegalArgumentException(
          "retry delay and maximum retry interval must be positive: "
              + retryAfter
              + ", "
              + retryIntervalMax
              + " (expected: > 0)");
    }
  }
}
