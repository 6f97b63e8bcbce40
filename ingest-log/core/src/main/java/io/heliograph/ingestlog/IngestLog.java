package io.heliograph.ingestlog;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * The durable order of everything received: append, and read from an offset. Local files by
 * default; a cluster puts Apache Kafka behind the same port, so nothing here speaks of files.
 *
 * <p>A frame is appended when it is durable, never before, and only durable frames are read. A
 * reader is given the frames of one partition in the order of their offsets. Thread-safe.
 */
public interface IngestLog extends AutoCloseable {

  /**
   * Identity of the log's content. It changes when the log is created anew; offsets that were noted
   * under another incarnation mean nothing in this one.
   */
  UUID incarnation();

  /** Number of partitions, at least 1. Partitions are numbered from 0. */
  int partitions();

  /**
   * The greatest size of a frame's payload, in bytes; never less than 64 KiB. A longer request has
   * to be cut.
   */
  default int payloadBytesMax() {
    return IngestFrame.PAYLOAD_BYTES_MAX;
  }

  /**
   * Appends {@code frame} to a partition of the log's choice. Returns without waiting for the disk;
   * the listener is told the outcome. Any number of appends may be under way: the caller bounds the
   * bytes it has in flight.
   *
   * @throws IllegalArgumentException if the payload is longer than {@link #payloadBytesMax}
   */
  void append(IngestFrame frame, AppendListener listener);

  /** As {@link #append(IngestFrame, AppendListener)}, for callers that are few. */
  default CompletableFuture<AppendResult> append(IngestFrame frame) {
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    append(frame, result::complete);
    return result;
  }

  /**
   * Opens a reader of one partition. The caller closes it.
   *
   * @param fromOffset the least offset to be read; if the log has dropped it, the reader begins
   *     with a {@link LogEntry.Gap}
   * @param kinds what to read; frames of other kinds are passed over
   * @throws IllegalArgumentException if {@code fromOffset} is past the end: it is from another
   *     incarnation, or acknowledged frames are gone
   */
  LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds);

  /** Opens a reader of all kinds. */
  default LogReader openReader(int partition, long fromOffset) {
    return openReader(partition, fromOffset, Set.of(FrameKind.values()));
  }

  /** Offset at or before the first frame that the partition still holds. */
  long startOffset(int partition);

  /**
   * All durable frames of the partition that this process knows of have offsets below this one, and
   * later frames have not. Does not wait.
   */
  long endOffset(int partition);

  /**
   * An offset above every frame that was acknowledged before the call, by whichever server. A log
   * that several servers write has to ask for it.
   *
   * @return empty if the log has not said so within {@code patience}
   */
  default OptionalLong acknowledgedOffset(int partition, Duration patience)
      throws InterruptedException {
    return OptionalLong.of(endOffset(partition));
  }

  /**
   * Allows the log to drop frames below {@code offset}. It drops what it can drop cheaply, which
   * may be less or nothing.
   */
  void truncateBefore(int partition, long offset);

  /** The log's size and health, now. */
  LogStatistics statistics();

  /** Refuses further appends, makes those under way durable, then releases the log. Idempotent. */
  @Override
  void close();
}
