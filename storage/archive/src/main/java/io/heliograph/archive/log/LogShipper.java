package io.heliograph.archive.log;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Range;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.excerpt.Bookmark;
import io.heliograph.ingestlog.file.excerpt.Cut;
import io.heliograph.ingestlog.file.excerpt.Excerpt;
import io.heliograph.ingestlog.file.excerpt.Excerpts;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.storage.file.StorageUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Copies the durable frames of a local log to an object store, and makes the log retain them until
 * then. It has no thread of its own. {@link #ship} is confined to one thread; the other methods are
 * thread-safe.
 */
public final class LogShipper {

  /**
   * Large enough to keep request costs low, small enough that a backlog is split into several
   * objects.
   */
  private static final long OBJECT_BYTES_MAX = 8 << 20;

  /** The number of concurrent uploads. */
  private static final int STREAMS = 8;

  /** How long the upload is deferred while only time frames are pending. */
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private final ObjectStore store;
  private final String prefix;
  private final FileIngestLog log;
  private final Excerpts excerpts;
  private final LongSupplier nanoTime;
  private final long objectBytesMax;

  private volatile Bookmark shipped = Bookmark.at(0);
  private volatile long wholeFromOffset;
  private boolean hasResumeOffset;
  private long idleUntilNanos;

  /**
   * Creates a shipper without making a request. Must be called before the log's consumers start,
   * because from now on the log retains frames that may not have been shipped.
   *
   * @param prefix the prefix of all keys, such as {@code 0001/log/}
   * @param nanoTime monotonic clock
   */
  public LogShipper(ObjectStore store, String prefix, FileIngestLog log, LongSupplier nanoTime) {
    this(store, prefix, log, nanoTime, OBJECT_BYTES_MAX);
  }

  LogShipper(
      ObjectStore store,
      String prefix,
      FileIngestLog log,
      LongSupplier nanoTime,
      long objectBytesMax) {
    this.store = requireNonNull(store, "store");
    this.prefix = requireNonNull(prefix, "prefix");
    this.log = log;
    this.excerpts = log.excerpts();
    this.nanoTime = nanoTime;
    this.objectBytesMax = objectBytesMax;
    this.idleUntilNanos = nanoTime.getAsLong();
    log.keepFrom(this::shippedOffset);
  }

  /**
   * Uploads the durable frames that are not yet shipped. Does nothing if all are time frames and
   * the last upload was less than a minute ago. May be called after the log is closed.
   *
   * @throws IOException if the store or the disk fails; the next call resumes where this one
   *     stopped
   */
  public void ship() throws IOException {
    if (!hasResumeOffset) {
      findResumeOffset();
    }
    long endOffset = log.endOffset(0);
    boolean isFirstBatch = true;
    while (shippedOffset() < endOffset) {
      List<Excerpt> batch = nextBatch(endOffset);
      if (batch.isEmpty() || (isFirstBatch && canWait(batch, endOffset))) {
        break;
      }
      UploadBatch.upload(store, prefix, log.incarnation(), batch, done -> shipped = done.end());
      idleUntilNanos = nanoTime.getAsLong() + IDLE_INTERVAL.toNanos();
      isFirstBatch = false;
    }
  }

  /**
   * Uploads all durable frames, including time frames.
   *
   * @return whether the store has every frame that the log had at the time of the call
   */
  public boolean shipAll() throws IOException {
    long endOffset = log.endOffset(0);
    idleUntilNanos = nanoTime.getAsLong();
    ship();
    return shippedOffset() >= endOffset;
  }

  private void findResumeOffset() throws IOException {
    ShippedObjects objects = ShippedObjects.list(store, prefix).of(log.incarnation());
    if (objects.endOffset() > log.endOffset(0)) {
      // The store's frames at these offsets differ from those that this log will write.
      wholeFromOffset = objects.endOffset();
      throw new IOException(
          "the object store is ahead of the local ingest log, at offset "
              + objects.endOffset()
              + " (expected: at most "
              + log.endOffset(0)
              + ", where the log ends; the data directory may be an older copy)");
    }
    long settled = objects.settledOffset();
    Range<Long> contiguous = objects.offsets().rangeContaining(settled);
    Range<Long> before =
        contiguous == null ? objects.offsets().rangeContaining(settled - 1) : contiguous;
    wholeFromOffset = Math.max(wholeFromOffset, before == null ? settled : before.lowerEndpoint());
    shipped = Bookmark.at(contiguous == null ? settled : contiguous.upperEndpoint());
    hasResumeOffset = true;
  }

  /** Returns contiguous excerpts, starting at the first frame that can be shipped. */
  private List<Excerpt> nextBatch(long endOffset) throws IOException {
    List<Excerpt> batch = new ArrayList<>();
    Bookmark at = shipped;
    while (batch.size() < STREAMS && at.offset() < endOffset) {
      Cut cut = cut(at);
      at = cut.end();
      if (cut instanceof Excerpt excerpt) {
        batch.add(excerpt);
      } else if (cut instanceof Cut.Lost && batch.isEmpty()) {
        wholeFromOffset = at.offset();
        shipped = at;
      } else {
        break;
      }
    }
    return batch;
  }

  private Cut cut(Bookmark from) throws IOException {
    try {
      return excerpts.cut(from, objectBytesMax);
    } catch (StorageUnavailableException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private boolean canWait(List<Excerpt> batch, long endOffset) {
    return nanoTime.getAsLong() - idleUntilNanos < 0
        && batch.getLast().end().offset() >= endOffset
        && batch.stream().allMatch(Excerpt::isOnlyTime);
  }

  /** Every frame below this offset is shipped or lost; 0 until the store has been listed. */
  public long shippedOffset() {
    return shipped.offset();
  }

  /**
   * The store has every frame from this offset to {@link #shippedOffset}. A snapshot that needs
   * earlier frames cannot be brought up to date without a gap. Valid after the first successful
   * {@link #ship}, and accounts for gaps from before a restart.
   */
  public long wholeFromOffset() {
    return wholeFromOffset;
  }

  /** The receive time of the oldest unshipped frame, including time frames. Reads the disk. */
  public OptionalLong oldestWaitingUnixNanos() {
    return excerpts.receivedUnixNanos(shipped);
  }

  /** The stored size of the unshipped frames; of the whole log until the store has been listed. */
  public long waitingBytes() {
    return excerpts.bytesFrom(shipped);
  }
}
