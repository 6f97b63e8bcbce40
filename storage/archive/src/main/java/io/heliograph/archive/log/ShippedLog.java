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
 * The shipped frames, as a read-only log. Its readers share their downloads, so one that stands
 * still holds up the readers far ahead of it. Thread-safe.
 *
 * <p>It departs from {@link IngestLog} in two ways. A reader may begin past the end, as for a
 * snapshot that is newer than the last shipment; it is given nothing. And when an object can't be
 * downloaded in eight attempts, a poll throws {@link UncheckedIOException}, which ends a consumer's
 * agent instead of stalling it for ever.
 */
public final class ShippedLog implements IngestLog {

  /** The only partition. */
  static final int PARTITION = 0;

  /**
   * What downloads may take, and how they are repeated.
   *
   * @param scratchBytes what files may take, beside the one that the last reader is at
   * @param firstPause after a failed download; doubles with each
   */
  record Limits(long scratchBytes, Duration firstPause) {

    /** 32 objects of full size; 25 s of pauses. */
    static final Limits DEFAULT = new Limits(256 << 20, Duration.ofMillis(200));
  }

  private final UUID incarnation;
  private final Downloads downloads;
  private final List<ShippedObject> objects;
  private final long startOffset;
  private final long endOffset;
  private final long greatestOffset;
  private final OptionalLong lastUnixNanos;

  private ShippedLog(
      UUID incarnation,
      Downloads downloads,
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
   * Lists what was shipped and finds its end. That may be nothing.
   *
   * @param incarnation of the log; objects of other logs are passed over
   * @param fromOffset where it begins: the least that a consumer needs
   * @param untilUnixNanos it ends before the first frame that was received after this time
   * @param scratch gets a directory of about 256 MiB until the log is closed; created if need be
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
    ShippedObjects all = Retries.of(limits.firstPause(), () -> ShippedObjects.list(store, prefix));
    List<ShippedObject> objects =
        all.of(incarnation).all().stream().filter(each -> each.toOffset() > fromOffset).toList();
    Path directory = Files.createTempDirectory(Files.createDirectories(scratch), "shipped-");
    Downloads downloads =
        new Downloads(store, directory, limits.scratchBytes(), limits.firstPause());
    try {
      ShippedEnd end = new ShippedEnd(downloads, objects, fromOffset);
      long endOffset = end.offset(untilUnixNanos);
      return new ShippedLog(
          incarnation,
          downloads,
          objects.stream().filter(each -> each.fromOffset() < endOffset).toList(),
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
   * What the new log that follows this one is to be opened with. It then begins above every offset
   * under the prefix, and tells each consumer of a gap from its last frame on.
   *
   * <p>The consumers are to stay open until they have checkpointed that gap: one that has never
   * committed a position forgets that it had a log.
   *
   * @param consumers after the replay
   */
  public long nextOffsetMin(Collection<? extends LogConsumer> consumers) {
    // With 0 a new log takes itself for the first, and leaves out no offset.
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
    listener.completed(new AppendResult.Refused(AppendResult.Reason.CLOSED, Duration.ZERO));
  }

  @Override
  public LogReader openReader(int partition, long fromOffset, Set<FrameKind> kinds) {
    requirePartition(partition);
    requireOffset(fromOffset);
    return new ShippedLogReader(
        downloads, new Route(objects, fromOffset), startOffset, endOffset, kinds);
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
          "partition: " + partition + " (expected: " + PARTITION + ")");
    }
  }

  private static void requireOffset(long offset) {
    if (offset < 0) {
      throw new IllegalArgumentException("offset: " + offset + " (expected: >= 0)");
    }
  }

  /** Its bytes are those of the objects that a replay reads. */
  @Override
  public LogStatistics statistics() {
    long bytes = objects.stream().mapToLong(ShippedObject::sizeBytes).sum();
    return new LogStatistics(bytes, Long.MAX_VALUE, 0, 0, 0, Long.MAX_VALUE, 0, false);
  }

  /** Deletes what was downloaded. The readers are closed before. */
  @Override
  public void close() {
    try {
      downloads.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot delete downloads of the shipped log", e);
    }
  }
}
