package io.heliograph.archive.log;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.file.excerpt.ExcerptReader;
import io.heliograph.storage.LogPosition;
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
  private final ObjectSelector route;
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
      ObjectSelector route,
      long startOffset,
      long endOffset,
      Set<FrameKind> kinds) {
    this.downloads = downloads;
    this.route = route;
    this.endOffset = endOffset;
    this.kinds = Set.copyOf(kinds);
    if (route.offset() < startOffset) {
      missing =
          new Missing(
              route.offset(),
              GapReason.TRUNCATED,
              "the object store has the log only from offset " + startOffset);
      route.moveTo(startOffset);
    }
    downloads.claim(claim, route.offset());
  }

  @Override
  public long nextOffset() {
    return missing == null ? route.offset() : missing.fromOffset();
  }

  @Override
  public LogEntry poll(Duration timeout) {
    long deadlineNanos = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
    long before = nextOffset();
    while (!Thread.currentThread().isInterrupted()) {
      if (route.offset() >= endOffset) {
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
    ShippedObject object = route.choose();
    if (object == null) {
      giveUp();
      return true;
    }
    try {
      downloads.claim(claim, route.offset());
      Path file = downloads.file(claim, object, route.following(object), deadlineNanos);
      open = file == null ? null : new Open(object, object.read(file));
      return file != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  private void giveUp() {
    long fromOffset = route.offset();
    ShippedObject corrupt = route.corrupt();
    route.moveTo(Math.min(route.nextChance(), endOffset));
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
    route.moveTo(excerpt.offset() + 1);
    LogPosition position = new LogPosition(ShippedLog.PARTITION, excerpt.offset());
    return excerpt.frame().map(frame -> new LogEntry.Delivered(position, frame)).orElse(null);
  }

  /** Whether the excerpt has the very next frame of the log. */
  private boolean findFrame(Open from) {
    ExcerptReader excerpt = from.excerpt();
    route.moveTo(Math.min(excerpt.firstOffset(), endOffset));
    boolean isFound = excerpt.next(route.offset(), kinds);
    long reached = isFound ? excerpt.offset() : from.object().toOffset();
    if (reached > route.offset()) {
      route.recordGap(from.object(), reached);
      return false;
    }
    return isFound && reached < endOffset;
  }

  private LogEntry gap(Missing range, long beforeUnixNanos) {
    missing = null;
    return new LogEntry.Gap(
        ShippedLog.PARTITION,
        range.fromOffset(),
        route.offset(),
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
