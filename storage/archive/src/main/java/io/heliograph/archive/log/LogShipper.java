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
 * Copies the durable frames of a local log to an object store, and has the log keep them until
 * then. It has no thread. {@link #ship} is confined to one thread; any may call the other methods.
 */
public final class LogShipper {

  /** Large enough that requests cost little, small enough that a backlog makes several. */
  private static final long OBJECT_BYTES_MAX = 8 << 20;

  /** Objects that are uploaded at once. */
  private static final int STREAMS = 8;

  /** How long time frames may wait if nothing else does. */
  private static final Duration IDLE_INTERVAL = Duration.ofMinutes(1);

  private final ObjectStore store;
  private final String prefix;
  private final FileIngestLog log;
  private final Excerpts excerpts;
  private final LongSupplier nanoTime;
  private final long objectBytesMax;

  private volatile Bookmark shipped = Bookmark.at(0);
  private volatile long wholeFromOffset;
  private boolean hasPlace;
  private long idleUntilNanos;

  /**
   * Makes no request. To be made before the log's consumers are started: from here on the log keeps
   * what may not be shipped yet.
   *
   * @param prefix of all keys, such as {@code 0001/log/}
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
   * Uploads the frames that are durable and not shipped; nothing if those are time frames alone,
   * and the last upload is younger than a minute. May be called after the log was closed.
   *
   * @throws IOException if the store or the disk fails; the next call goes on where this one ended
   */
  public void ship() throws IOException {
    if (!hasPlace) {
      findPlace();
    }
    long endOffset = log.endOffset(0);
    boolean isFirstWave = true;
    while (shippedOffset() < endOffset) {
      List<Excerpt> wave = nextWave(endOffset);
      if (wave.isEmpty() || (isFirstWave && canWait(wave, endOffset))) {
        break;
      }
      Wave.upload(store, prefix, log.incarnation(), wave, done -> shipped = done.end());
      idleUntilNanos = nanoTime.getAsLong() + IDLE_INTERVAL.toNanos();
      isFirstWave = false;
    }
  }

  /**
   * Uploads all durable frames, time frames too.
   *
   * @return whether the store has everything that the log had at the call
   */
  public boolean shipAll() throws IOException {
    long endOffset = log.endOffset(0);
    idleUntilNanos = nanoTime.getAsLong();
    ship();
    return shippedOffset() >= endOffset;
  }

  private void findPlace() throws IOException {
    ShippedObjects objects = ShippedObjects.list(store, prefix).of(log.incarnation());
    if (objects.endOffset() > log.endOffset(0)) {
      // What the store has at these offsets is not what this log will have there.
      wholeFromOffset = objects.endOffset();
      throw new IOException(
          "shipped offset: "
              + objects.endOffset()
              + " (expected: at most "
              + log.endOffset(0)
              + ", where the log ends; the data directory may be an older copy)");
    }
    long settled = objects.settledOffset();
    Range<Long> whole = objects.offsets().rangeContaining(settled);
    Range<Long> before = whole == null ? objects.offsets().rangeContaining(settled - 1) : whole;
    wholeFromOffset = Math.max(wholeFromOffset, before == null ? settled : before.lowerEndpoint());
    shipped = Bookmark.at(whole == null ? settled : whole.upperEndpoint());
    hasPlace = true;
  }

  /** Excerpts without a hole between them, from the first frame on that can be shipped. */
  private List<Excerpt> nextWave(long endOffset) throws IOException {
    List<Excerpt> wave = new ArrayList<>();
    Bookmark at = shipped;
    while (wave.size() < STREAMS && at.offset() < endOffset) {
      Cut cut = cut(at);
      at = cut.end();
      if (cut instanceof Excerpt excerpt) {
        wave.add(excerpt);
      } else if (cut instanceof Cut.Lost && wave.isEmpty()) {
        wholeFromOffset = at.offset();
        shipped = at;
      } else {
        break;
      }
    }
    return wave;
  }

  private Cut cut(Bookmark from) throws IOException {
    try {
      return excerpts.cut(from, objectBytesMax);
    } catch (StorageUnavailableException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  private boolean canWait(List<Excerpt> wave, long endOffset) {
    return nanoTime.getAsLong() - idleUntilNanos < 0
        && wave.getLast().end().offset() >= endOffset
        && wave.stream().allMatch(Excerpt::isOnlyTime);
  }

  /** Every frame below this offset is shipped or lost; 0 until the store has answered a list. */
  public long shippedOffset() {
    return shipped.offset();
  }

  /**
   * From this offset to {@link #shippedOffset} the store has every frame. A snapshot that needs
   * earlier ones can't be brought up to date without a gap. Known after the first {@link #ship}
   * that returned, also of gaps from before a restart.
   */
  public long wholeFromOffset() {
    return wholeFromOffset;
  }

  /** When the oldest frame that waits was received, be it a time frame. Reads the disk. */
  public OptionalLong oldestWaitingUnixNanos() {
    return excerpts.receivedUnixNanos(shipped);
  }

  /** Stored bytes of the frames that wait; of all in the log until the store has answered. */
  public long waitingBytes() {
    return excerpts.bytesFrom(shipped);
  }
}
