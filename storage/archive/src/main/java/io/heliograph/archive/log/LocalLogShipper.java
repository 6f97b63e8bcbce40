package io.heliograph.archive.log;

import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.excerpt.Excerpt;
import io.heliograph.ingestlog.file.excerpt.Excerpts;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Ships the durable frames of a local log, and makes the log retain them until then. */
public final class LocalLogShipper implements LogShipper {

  /**
   * Large enough to keep request costs low, small enough that a backlog is split into several
   * objects.
   */
  private static final long OBJECT_BYTES_MAX = 8 << 20;

  /** How long the upload is deferred while only time frames are pending. */
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private final FileIngestLog log;
  private final Excerpts excerpts;
  private final LogUploads uploads;
  private final LongSupplier nanoTime;
  private boolean hasResumeOffset;
  private long idleUntilNanos;

  /**
   * Creates a shipper without making a request. Must be called before the log's consumers start,
   * because from now on the log retains frames that may not have been shipped.
   *
   * @param prefix the prefix of all keys, such as {@code 0001/log/}
   * @param nanoTime monotonic clock
   */
  public LocalLogShipper(
      ObjectStore store, String prefix, FileIngestLog log, LongSupplier nanoTime) {
    this(store, prefix, log, nanoTime, OBJECT_BYTES_MAX);
  }

  LocalLogShipper(
      ObjectStore store,
      String prefix,
      FileIngestLog log,
      LongSupplier nanoTime,
      long objectBytesMax) {
    this.log = log;
    this.excerpts = log.excerpts();
    this.uploads =
        new LogUploads(store, prefix, log.incarnation(), at -> excerpts.cut(at, objectBytesMax));
    this.nanoTime = nanoTime;
    this.idleUntilNanos = nanoTime.getAsLong();
    log.keepFrom(this::shippedOffset);
  }

  /**
   * Uploads the durable frames that are not yet shipped. Does nothing if all are time frames and
   * the last upload was less than a minute ago, unless they keep deleted data on the disk. May be
   * called after the log is closed.
   */
  @Override
  public void ship() throws IOException {
    if (!hasResumeOffset) {
      findResumeOffset();
    }
    long endOffset = log.endOffset(0);
    boolean isFirstBatch = true;
    while (shippedOffset() < endOffset) {
      List<Excerpt> batch = uploads.nextBatch(endOffset);
      if (batch.isEmpty() || (isFirstBatch && canWait(batch, endOffset))) {
        break;
      }
      uploads.upload(batch);
      idleUntilNanos = nanoTime.getAsLong() + IDLE_INTERVAL.toNanos();
      isFirstBatch = false;
    }
  }

  @Override
  public boolean shipAll() throws IOException {
    long endOffset = log.endOffset(0);
    idleUntilNanos = nanoTime.getAsLong();
    ship();
    return shippedOffset() >= endOffset;
  }

  private void findResumeOffset() throws IOException {
    ShippedObjects objects = uploads.list();
    if (objects.endOffset() > log.endOffset(0)) {
      // The store's frames at these offsets differ from those that this log will write.
      uploads.noteGapBefore(objects.endOffset());
      throw new IOException(
          "the object store is ahead of the local ingest log, at offset "
              + objects.endOffset()
              + " (expected: at most "
              + log.endOffset(0)
              + ", where the log ends; the data directory may be an older copy)");
    }
    uploads.resume(objects);
    hasResumeOffset = true;
  }

  private boolean canWait(List<Excerpt> batch, long endOffset) {
    return nanoTime.getAsLong() - idleUntilNanos < 0
        && shippedOffset() >= log.erasedOffset()
        && batch.getLast().end().offset() >= endOffset
        && batch.stream().allMatch(Excerpt::isOnlyTime);
  }

  @Override
  public long shippedOffset() {
    return uploads.shipped().offset();
  }

  @Override
  public long wholeFromOffset() {
    return uploads.wholeFromOffset();
  }

  /** Reads the disk. */
  @Override
  public OptionalLong oldestWaitingUnixNanos() {
    return excerpts.receivedUnixNanos(uploads.shipped());
  }

  /** The size of the whole log until the store has been listed. */
  @Override
  public long waitingBytes() {
    return excerpts.bytesFrom(uploads.shipped());
  }
}
