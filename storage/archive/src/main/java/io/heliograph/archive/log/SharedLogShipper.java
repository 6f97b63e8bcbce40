package io.heliograph.archive.log;

import com.google.common.collect.Comparators;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.file.excerpt.CopiedExcerpts;
import io.heliograph.ingestlog.file.excerpt.Excerpt;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Ships a log that several servers share. The leader uploads in every round. Every second round,
 * each server checks that the store has the frames that existed at its previous check, and uploads
 * them if not. Shipping therefore continues if the leader dies, cannot reach the store, or runs a
 * release that ships nothing. Two servers may upload the same frames, which readers tolerate.
 */
public final class SharedLogShipper implements LogShipper, AutoCloseable {

  /** A batch of these is held in memory. */
  private static final long OBJECT_BYTES_MAX = 4 << 20;

  /** Half of what a reader of the log buffers. Older frames would be fetched a second time. */
  private static final long ROUND_BYTES = 8 << 20;

  private static final Duration INTERVAL_MIN = Duration.ofMillis(100);

  private final Source source;
  private final StoredOffset snapshotOffset;
  private final CopiedExcerpts excerpts;
  private final LogUploads uploads;
  private final long checkIntervalNanos;
  private final LongSupplier nanoTime;
  private volatile Latest latest;
  private boolean hasListed;
  private boolean wasLeader;

  /** Whether the last check found frames that no server had shipped in time. */
  private boolean isOverdue;

  /** The store must have the frames below this offset at the next check. */
  private long dueOffset;

  private long checkNanos;
  private long roundNanos;

  /** The bytes that the last round uploaded, and the time since the round before it. */
  private long roundBytes;

  private Duration roundTime = Duration.ZERO;

  /**
   * A shared log, as one server sees it.
   *
   * @param log delivers the frames that the stores apply
   * @param neededOffset the first offset that this server's stores needed at startup. Shipping
   *     begins there if the store has nothing of the log
   * @param startUnixNanos when this server started
   */
  public record Source(
      IngestLog log, long neededOffset, long startUnixNanos, BooleanSupplier isLeader) {}

  /** An offset that is read from the object store. */
  public interface StoredOffset {
    long read() throws IOException;
  }

  /** The last receive time, and the mean frame size, of the newest object that is known. */
  private record Latest(long unixNanos, long frameBytes) {}

  /**
   * Creates a shipper without making a request.
   *
   * @param snapshotOffset reads the first offset that the newest snapshot needs; a busy log has too
   *     many earlier objects to list them
   * @param interval the regular time between rounds
   * @param nanoTime monotonic clock
   */
  public SharedLogShipper(
      ObjectStore store,
      String prefix,
      Source source,
      StoredOffset snapshotOffset,
      Duration interval,
      LongSupplier nanoTime) {
    this.source = source;
    this.snapshotOffset = snapshotOffset;
    this.excerpts = new CopiedExcerpts(source.log());
    this.uploads =
        new LogUploads(
            store, prefix, source.log().incarnation(), at -> excerpts.cut(at, OBJECT_BYTES_MAX));
    // Between one and two rounds, so that a slightly early round does not postpone the check.
    this.checkIntervalNanos = interval.toNanos() * 3 / 2;
    this.nanoTime = nanoTime;
    this.latest = new Latest(source.startUnixNanos(), 0);
    this.dueOffset = source.log().endOffset(0);
    this.checkNanos = nanoTime.getAsLong();
    this.roundNanos = checkNanos;
  }

  @Override
  public void ship() throws IOException {
    long nowNanos = nanoTime.getAsLong();
    roundTime = Duration.ofNanos(nowNanos - roundNanos);
    roundNanos = nowNanos;
    roundBytes = 0;
    boolean isLeader = source.isLeader().getAsBoolean();
    boolean isCheckDue = nowNanos - checkNanos >= checkIntervalNanos;
    if (!hasListed || (isLeader && !wasLeader) || (isCheckDue && shippedOffset() < dueOffset)) {
      findResumeOffset();
    }
    wasLeader = isLeader;
    long endOffset = source.log().endOffset(0);
    if (isCheckDue) {
      isOverdue = shippedOffset() < dueOffset;
      dueOffset = endOffset;
      checkNanos = nowNanos;
    }
    if (isLeader || isOverdue) {
      roundBytes = upload(endOffset);
    } else {
      excerpts.close();
    }
  }

  @Override
  public boolean shipAll() throws IOException {
    long endOffset = source.log().endOffset(0);
    findResumeOffset();
    var _ = upload(endOffset);
    // The log may end with the mark of a strong read, which is shipped only with the next frame.
    return shippedOffset() >= endOffset || excerpts.isEmptyBetween(shippedOffset(), endOffset);
  }

  /** Skips the frames that any server has uploaded. */
  private void findResumeOffset() throws IOException {
    ShippedObjects objects =
        hasListed ? uploads.listNew() : uploads.listFrom(snapshotOffset.read());
    long before = shippedOffset();
    if (hasListed) {
      uploads.skipTo(objects.contiguous().upperEndpoint());
    } else if (objects.count() > 0) {
      uploads.resume(objects);
    } else {
      uploads.noteGapBefore(source.neededOffset());
      uploads.skipTo(source.neededOffset());
    }
    hasListed = true;
    if (shippedOffset() > before && objects.count() > 0) {
      ShippedObject last = objects.all().getLast();
      noteLatest(last.latestUnixNanos(), last.sizeBytes(), last.toOffset() - last.fromOffset());
    }
  }

  /** Returns the number of bytes. */
  private long upload(long endOffset) throws IOException {
    long uploadedBytes = 0;
    for (List<Excerpt> batch = uploads.nextBatch(endOffset);
        !batch.isEmpty();
        batch = uploads.nextBatch(endOffset)) {
      uploads.upload(batch);
      uploadedBytes += batch.stream().mapToLong(Excerpt::sizeBytes).sum();
      Excerpt last = batch.getLast();
      noteLatest(last.latestUnixNanos(), last.sizeBytes(), last.end().offset() - last.fromOffset());
    }
    return uploadedBytes;
  }

  private void noteLatest(long unixNanos, long sizeBytes, long frames) {
    latest = new Latest(unixNanos, sizeBytes / frames);
  }

  /** Rounds are more frequent on a busy log. */
  @Override
  public Duration interval(Duration regular) {
    Duration filling =
        roundBytes == 0 ? regular : roundTime.multipliedBy(ROUND_BYTES).dividedBy(roundBytes);
    return Comparators.min(regular, Comparators.max(filling, INTERVAL_MIN));
  }

  @Override
  public long shippedOffset() {
    return uploads.shipped().offset();
  }

  @Override
  public long wholeFromOffset() {
    return uploads.wholeFromOffset();
  }

  /** The time of the last frame known to be shipped. Heartbeats follow it within seconds. */
  @Override
  public OptionalLong oldestWaitingUnixNanos() {
    return waitingFrames() == 0 ? OptionalLong.empty() : OptionalLong.of(latest.unixNanos());
  }

  /** An estimate from the number of frames. */
  @Override
  public long waitingBytes() {
    return waitingFrames() * latest.frameBytes();
  }

  private long waitingFrames() {
    IngestLog log = source.log();
    return Math.max(0, log.endOffset(0) - Math.max(shippedOffset(), log.startOffset(0)));
  }

  /** Closes the reader of the log. Confined to the thread that ships. */
  @Override
  public void close() {
    excerpts.close();
  }
}
