package io.heliograph.archive.log;

import static java.util.Objects.requireNonNull;

import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * The shipped frames, as a read-only log. Its readers share downloads, so a stalled reader blocks
 * readers that are far ahead of it. Thread-safe.
 *
 * <p>It deviates from {@link IngestLog} in two ways. A reader may start past the end, for example
 * with a snapshot that is newer than the last upload; it then receives no frames. And if an object
 * cannot be downloaded in eight attempts, a poll throws {@link UncheckedIOException}, which stops a
 * consumer's agent instead of stalling it forever.
 */
public final class ShippedLog implements IngestLog {

  /** The only partition. */
  static final int PARTITION = 0;

  /**
   * The disk budget and retry settings for downloads.
   *
   * @param scratchBytes maximum size of the files, not counting the one that the slowest reader is
   *     reading
   * @param firstPause the backoff after the first failed download; doubles with each attempt
   */
  record Limits(long scratchBytes, Duration firstPause) {

    /** Room for 32 full-size objects, and 25 s of total backoff. */
    static final Limits DEFAULT = new Limits(256 << 20, Duration.ofMillis(200));
  }

  private final UUID incarnation;
  private final LogDownloads downloads;
  private final List<ShippedObject> objects;
  private final long startOffset;
  private final long endOffset;
  private final long greatestOffset;
  private final OptionalLong lastUnixNanos;

  private ShippedLog(
      UUID incarnation,
      LogDownloads downloads,
      List<ShippedObject> objects,
      long startOffset,
      long endOffset,
      long greatestOffset,
      OptionalLong lastUnixNanos) {
    this.incarnation = incarnation;
    this.downloads = downloads;
    this.objects = objects;
    this.startOffset = startOffset;
    this.endOffset = endOffset;
    this.greatestOffset = greatestOffset;
    this.lastUnixNanos = lastUnixNanos;
  }

  /**
   * Lists the shipped objects and finds the log's end. The log may be empty.
   *
   * @param incarnation the log's identity; objects of other logs are ignored
   * @param fromOffset the start offset: the lowest that any consumer needs
   * @param untilUnixNanos the log ends before the first frame received after this time
   * @param scratch holds a subdirectory of about 256 MiB until the log is closed; created if
   *     necessary
   */
  public static ShippedLog open(
      ObjectStore store,
      String prefix,
      UUID incarnation,
      long fromOffset,
      long untilUnixNanos,
      Path scratch)
      throws IOException {
    return open(store, prefix, incarnation, fromOffset, untilUnixNanos, scratch, Limits.DEFAULT);
  }

  static ShippedLog open(
      ObjectStore store,
      String prefix,
      UUID incarnation,
      long fromOffset,
      long untilUnixNanos,
      Path scratch,
      Limits limits)
      throws IOException {
    requireNonNull(incarnation, "incarnation");
    requireOffset(fromOffset);
    ShippedObjects all =
        UploadRetries.of(limits.firstPause(), () -> ShippedObjects.list(store, prefix));
    List<ShippedObject> objects =
        all.of(incarnation).all().stream()
            .filter(object -> object.toOffset() > fromOffset)
            .toList();
    Path directory = Files.createTempDirectory(Files.createDirectories(scratch), "shipped-");
    LogDownloads downloads =
        new LogDownloads(store, directory, limits.scratchBytes(), limits.firstPause());
    try {
      ShippedEnd end = new ShippedEnd(downloads, objects, fromOffset);
      long endOffset = end.offset(untilUnixNanos);
      return new ShippedLog(
          incarnation,
          downloads,
          objects.stream().filter(object -> object.fromOffset() < endOffset).toList(),
          fromOffset,
          endOffset,
          all.endOffset(),
          end.receivedUnixNanos(endOffset));
    } catch (IOException | RuntimeException e) {
      try (downloads) {
        throw e;
      }
    }
  }

  /** When its last frame was received; empty if it has none. */
  public OptionalLong lastReceivedUnixNanos() {
    return lastUnixNanos;
  }

  /**
   * Returns the minimum offset with which to open the new log that follows this one. That log then
   * starts above every offset under the prefix, and reports a gap to each consumer after its last
   * frame.
   *
   * <p>The consumers must stay open until they have checkpointed that gap, because a consumer that
   * has never committed a position does not remember that it had a log.
   *
   * @param consumers the consumers, after the replay
   */
  public long nextOffsetMin(Collection<? extends LogConsumer> consumers) {
    // With 0, the new log would assume that it is the first and would not skip an offset.
    long offset = Math.max(1, Math.max(greatestOffset, endOffset));
    for (LogConsumer consumer : consumers) {
      offset = Math.max(offset, consumer.passedOffset(PARTITION));
      offset = Math.max(offset, consumer.checkpointedOffset(PARTITION));
    }
    return offset;
  }

  @Override
  public UUID incarnation() {
    return incarnation;
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    listener.completed(new AppendResult.Rejected(AppendResult.Reason.CLOSED, Duration.ZERO));
  }

  @Override
  public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
    requirePartition(partition);
    requireOffset(fromOffset);
    return new ShippedLogReader(
        downloads, new ObjectSelector(objects, fromOffset), startOffset, endOffset, kinds);
  }

  @Override
  public long startOffset(int partition) {
    requirePartition(partition);
    return startOffset;
  }

  @Override
  public long endOffset(int partition) {
    requirePartition(partition);
    return endOffset;
  }

  /** Drops nothing. */
  @Override
  public void truncateBefore(int partition, long offset) {
    requirePartition(partition);
  }

  private static void requirePartition(int partition) {
    if (partition != PARTITION) {
      throw new IllegalArgumentException(
          "unknown log partition: " + partition + " (expected: " + PARTITION + ")");
    }
  }

  private static void requireOffset(long offset) {
    if (offset < 0) {
      throw new IllegalArgumentException("invalid log offset: " + offset + " (expected: >= 0)");
    }
  }

  /** The reported size is that of the objects that a replay reads. */
  @Override
  public LogStatistics statistics() {
    long bytes = objects.stream().mapToLong(ShippedObject::sizeBytes).sum();
    return new LogStatistics(bytes, Long.MAX_VALUE, 0, 0, 0, Long.MAX_VALUE, 0, false);
  }

  /** Deletes the downloaded files. The readers must be closed first. */
  @Override
  public void close() {
    try {
      downloads.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete downloads of the shipped log", e);
    }
  }
}
