package io.heliograph.archive.log;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.file.excerpt.ExcerptReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads a {@link ShippedLog}. A gap is reported once the frame after it has been found, so that the
 * gap has both its times. Confined to one thread, except for {@link #wakeUp}.
 */
final class ShippedLogReader implements LogReader {

  /** A gap that starts at an offset and has not been reported yet. */
  private record Missing(long fromOffset, GapReason reason, String detail) {}

  private record Open(ShippedObject object, ExcerptReader excerpt) {}

  private final LogDownloads downloads;
  private final LogDownloads.Claim claim = new LogDownloads.Claim();
  private final ObjectSelector selector;
  private final long endOffset;
  private final Set<FrameKind> kinds;
  private @Nullable Open open;
  private @Nullable Missing missing;

  /** Whether the open excerpt is positioned at a frame that has not been consumed. */
  private boolean isAtFrame;

  /** The latest receive time of the frames read so far; 0 before the first. */
  private long receivedUnixNanos;

  /**
   * @param startOffset the offset at which the log begins
   */
  ShippedLogReader(
      LogDownloads downloads,
      ObjectSelector selector,
      long startOffset,
      long endOffset,
      Set<FrameKind> kinds) {
    this.downloads = downloads;
    this.selector = selector;
    this.endOffset = endOffset;
    this.kinds = Set.copyOf(kinds);
    if (selector.offset() < startOffset) {
      missing =
          new Missing(
              selector.offset(),
              GapReason.TRUNCATED,
              "the object store has the log only from offset " + startOffset);
      selector.moveTo(startOffset);
    }
    downloads.claim(claim, selector.offset());
  }

  @Override
  public long nextOffset() {
    return missing == null ? selector.offset() : missing.fromOffset();
  }

  @Override
  public LogEntry poll(Duration timeout) {
    long deadlineNanos = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
    long before = nextOffset();
    while (!Thread.currentThread().isInterrupted()) {
      if (selector.offset() >= endOffset) {
        return atEnd(nextOffset() > before, deadlineNanos);
      }
      if (open != null) {
        LogEntry entry = step(open);
        if (entry != null) {
          return entry;
        }
      } else if (nextOffset() > before || !openNext(deadlineNanos)) {
        break;
      }
    }
    return LogEntry.Nothing.NOTHING;
  }

  private LogEntry atEnd(boolean hasMoved, long deadlineNanos) {
    close();
    if (missing != null) {
      return gap(missing, Long.MAX_VALUE);
    }
    if (!hasMoved) {
      downloads.idle(claim, deadlineNanos);
    }
    return LogEntry.Nothing.NOTHING;
  }

  /**
   * Opens an object that may have the next frame, or starts a gap. Returns false if the download is
   * pending.
   */
  private boolean openNext(long deadlineNanos) {
    ShippedObject object = selector.choose();
    if (object == null) {
      skipGap();
      return true;
    }
    try {
      downloads.claim(claim, selector.offset());
      Path file = downloads.file(claim, object, selector.following(object), deadlineNanos);
      open = file == null ? null : new Open(object, object.read(file));
      return file != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private void skipGap() {
    long fromOffset = selector.offset();
    ShippedObject corrupt = selector.corrupt();
    selector.moveTo(Math.min(selector.nextChance(), endOffset));
    if (missing == null) {
      missing =
          corrupt == null
              ? new Missing(
                  fromOffset, GapReason.TRUNCATED, "not shipped, from offset " + fromOffset)
              : new Missing(fromOffset, GapReason.CORRUPT, "object " + corrupt.key());
    }
  }

  private @Nullable LogEntry step(Open from) {
    if (!isAtFrame && !findFrame(from)) {
      closeExcerpt();
      return null;
    }
    ExcerptReader excerpt = from.excerpt();
    isAtFrame = missing != null;
    if (missing != null) {
      return gap(missing, excerpt.receivedUnixNanos());
    }
    receivedUnixNanos = Math.max(receivedUnixNanos, excerpt.receivedUnixNanos());
    selector.moveTo(excerpt.offset() + 1);
    LogPosition position = new LogPosition(ShippedLog.PARTITION, excerpt.offset());
    return excerpt.frame().map(frame -> new LogEntry.Delivered(position, frame)).orElse(null);
  }

  /** Whether the excerpt has the very next frame of the log. */
  private boolean findFrame(Open from) {
    ExcerptReader excerpt = from.excerpt();
    selector.moveTo(Math.min(excerpt.firstOffset(), endOffset));
    boolean isFound = excerpt.next(selector.offset(), kinds);
    long reached = isFound ? excerpt.offset() : from.object().toOffset();
    if (reached > selector.offset()) {
      selector.recordGap(from.object(), reached);
      return false;
    }
    return isFound && reached < endOffset;
  }

  private LogEntry gap(Missing range, long beforeUnixNanos) {
    missing = null;
    return new LogEntry.Gap(
        ShippedLog.PARTITION,
        range.fromOffset(),
        selector.offset(),
        range.reason(),
        range.detail(),
        receivedUnixNanos,
        beforeUnixNanos);
  }

  private void closeExcerpt() {
    if (open != null) {
      open.excerpt().close();
      open = null;
    }
  }

  @Override
  public void wakeUp() {
    downloads.wakeUp(claim);
  }

  @Override
  public void close() {
    closeExcerpt();
    downloads.release(claim);
  }
}
