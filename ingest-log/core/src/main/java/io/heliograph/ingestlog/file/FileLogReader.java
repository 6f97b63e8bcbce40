package io.heliograph.ingestlog.file;

import static java.util.Objects.requireNonNull;

import com.github.luben.zstd.ZstdDecompressCtx;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.Watermark;
import io.heliograph.ingestlog.file.chain.Followers;
import io.heliograph.ingestlog.file.chain.ReceivedTimes;
import io.heliograph.ingestlog.file.chain.RecentFrames;
import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.chain.SegmentChain;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import io.heliograph.ingestlog.file.segment.Quarantine;
import io.heliograph.ingestlog.file.segment.SegmentCursor;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the durable frames of a {@link FileIngestLog}. Confined to one thread, except for {@link
 * #wakeUp}.
 */
final class FileLogReader implements LogReader {

  /** A buffer that has grown beyond this size for a large payload is released after use. */
  private static final int RETAINED_BUFFER_BYTES_MAX = 4 << 20;

  /**
   * After an export request, the reader waits this long for more before it looks for them. Being
   * woken for each small request would cost as much as ingesting many of its items.
   */
  private static final long LINGER_NANOS = 10_000_000;

  private final SegmentChain chain;
  private final Quarantine quarantine;
  private final Set<FrameKind> kinds;
  private final Followers.Follower follower;
  private final ZstdDecompressCtx decompression = new ZstdDecompressCtx();

  /** Never advances, so that only {@link #wakeUp} ends a wait for it early. */
  private final Watermark linger = new Watermark(0);

  private boolean shouldLinger;
  private byte[] decompressed = new byte[0];
  private Segment segment;
  private SegmentCursor cursor;
  private long nextOffset;

  /** The latest receive time of the frames read so far; 0 before the first. */
  private long receivedUnixNanos;

  /** Whether corrupt bytes followed the last frame. Only then do missing offsets count as a gap. */
  private boolean sawCorruption;

  /** Whether the current wait, or else the next one, is cancelled. */
  private volatile boolean wokenUp;

  FileLogReader(SegmentChain chain, Quarantine quarantine, long fromOffset, Set<FrameKind> kinds) {
    this.chain = chain;
    this.quarantine = quarantine;
    this.kinds = EnumSet.copyOf(kinds);
    this.follower = chain.followers().add(this.kinds);
    this.nextOffset = fromOffset;
    this.segment = chain.find(fromOffset);
    this.cursor = new SegmentCursor(segment.path(), segment.header());
  }

  @Override
  public long nextOffset() {
    return nextOffset;
  }

  @Override
  public LogEntry poll(Duration timeout) {
    if (Thread.currentThread().isInterrupted()) {
      return LogEntry.Nothing.NOTHING;
    }
    release();
    long before = nextOffset;
    LogEntry found = next();
    if (found != null) {
      return found;
    }
    if (nextOffset > before || !awaitMore(timeout)) {
      return LogEntry.Nothing.NOTHING;
    }
    LogEntry later = next();
    return later == null ? LogEntry.Nothing.NOTHING : later;
  }

  /**
   * Releases the previous frame's buffers if they are large, so that an idle reader holds little
   * memory.
   */
  private void release() {
    if (decompressed.length > RETAINED_BUFFER_BYTES_MAX) {
      decompressed = new byte[0];
    }
    cursor.release();
  }

  private boolean awaitMore(Duration timeout) {
    try {
      long lingerNanos = shouldLinger ? Math.min(LINGER_NANOS, timeout.toNanos()) : 0;
      shouldLinger = false;
      var _ = linger.await(1, lingerNanos, () -> wokenUp);
      return follower.end().await(nextOffset + 1, timeout.toNanos() - lingerNanos, () -> wokenUp);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      wokenUp = false;
    }
  }

  @Override
  public void wakeUp() {
    wokenUp = true;
    linger.wakeWaiters();
    follower.end().wakeWaiters();
  }

  /** The next frame or gap; null if the reader is at the end of the log. */
  private @Nullable LogEntry next() {
    long start = chain.startOffset();
    if (nextOffset < start) {
      moveTo(chain.find(start));
      return truncated(start);
    }
    while (true) {
      if (nextOffset < segment.baseOffset()) {
        return missing(segment.baseOffset());
      }
      // The order matters: each value read must be at least as recent as the one before.
      boolean sealed = segment.isSealed();
      long segmentEnd = segment.endOffset();
      long durablePosition = segment.durablePosition();
      if (!sawCorruption && segment.endOf(kinds) <= nextOffset) {
        cursor.skipTo(durablePosition);
      }
      LogEntry recent = nextRecent(durablePosition);
      if (recent != null) {
        return recent;
      }
      switch (cursor.step(durablePosition, this::isWanted)) {
        case FRAME -> {
          LogEntry entry = onFrame(cursor.frame());
          if (entry != null) {
            return entry;
          }
        }
        case CORRUPTION -> {
          if (nextOffset < chain.startOffset()) {
            // The segment was deleted concurrently, and its file may have been reused.
            return next();
          }
          sawCorruption = true;
          quarantine.keep(
              segment.path(), segment.sequence(), cursor.corruptionStart(), cursor.position());
        }
        case END -> {
          if (sawCorruption && nextOffset < segmentEnd) {
            return missing(segmentEnd);
          }
          nextOffset = Math.max(nextOffset, segmentEnd);
          if (!sealed || !moveToNextSegment()) {
            return null;
          }
        }
      }
    }
  }

  /** Advances through cached frames to a wanted one; null if the cursor has to continue. */
  private @Nullable LogEntry nextRecent(long durablePosition) {
    while (!sawCorruption && cursor.position() < durablePosition) {
      RecentFrames.Entry entry = chain.recent().take(nextOffset, kinds);
      if (entry == null || entry.position() != cursor.position()) {
        return null;
      }
      FrameHeader header = entry.header();
      IngestFrame wanted = isWanted(header) ? entry.frame() : null;
      if (wanted == null && isWanted(header)) {
        return null;
      }
      cursor.skipTo(entry.position() + header.frameBytes());
      receivedUnixNanos = Math.max(receivedUnixNanos, header.receivedUnixNanos());
      nextOffset++;
      if (wanted != null) {
        return delivered(header, wanted);
      }
    }
    return null;
  }

  private boolean isWanted(FrameHeader frame) {
    return frame.offset() >= nextOffset && frame.kind() != null && kinds.contains(frame.kind());
  }

  private @Nullable LogEntry onFrame(FrameHeader frame) {
    if (sawCorruption && frame.offset() > nextOffset) {
      cursor.stepBack();
      return missing(frame.offset());
    }
    sawCorruption = false;
    receivedUnixNanos = Math.max(receivedUnixNanos, frame.receivedUnixNanos());
    if (!isWanted(frame)) {
      nextOffset = frame.isMark() ? nextOffset : Math.max(nextOffset, frame.offset() + 1);
      return null;
    }
    nextOffset = frame.offset() + 1;
    return deliver(frame);
  }

  private LogEntry deliver(FrameHeader frame) {
    byte[] payload = cursor.stored();
    int start = cursor.storedStart();
    if (frame.isCompressed()) {
      if (!decompress(frame)) {
        quarantine.keep(segment.path(), segment.sequence(), cursor.frameStart(), cursor.position());
        return corrupt(frame.offset(), frame.offset() + 1);
      }
      payload = decompressed;
      start = 0;
      cursor.release();
    }
    return delivered(
        frame,
        new IngestFrame(
            requireNonNull(frame.kind(), "kind"),
            frame.tenant(),
            frame.receivedUnixNanos(),
            frame.formatVersion(),
            payload,
            start,
            frame.payloadLength(),
            frame.requestId()));
  }

  private LogEntry delivered(FrameHeader header, IngestFrame frame) {
    shouldLinger = frame.kind().isExport();
    return new LogEntry.Delivered(new LogPosition(FileIngestLog.PARTITION, header.offset()), frame);
  }

  private boolean decompress(FrameHeader frame) {
    int length = frame.payloadLength();
    if (decompressed.length < length) {
      decompressed = new byte[length];
    }
    return cursor.decompress(decompression, decompressed);
  }

  private boolean moveToNextSegment() {
    Segment next = chain.after(segment.sequence());
    if (next == null) {
      return false;
    }
    moveTo(next);
    return true;
  }

  private void moveTo(Segment next) {
    cursor.close();
    segment = next;
    cursor = new SegmentCursor(next.path(), next.header());
  }

  private LogEntry truncated(long start) {
    long fromOffset = nextOffset;
    nextOffset = start;
    sawCorruption = false;
    return gap(fromOffset, start, GapReason.TRUNCATED, "log starts at " + start);
  }

  private LogEntry missing(long toOffset) {
    long fromOffset = nextOffset;
    nextOffset = toOffset;
    sawCorruption = false;
    return corrupt(fromOffset, toOffset);
  }

  private LogEntry corrupt(long fromOffset, long toOffset) {
    quarantine.count(fromOffset, toOffset);
    return gap(
        fromOffset,
        toOffset,
        GapReason.CORRUPT,
        segment.path() + " before byte " + cursor.position());
  }

  private LogEntry gap(long fromOffset, long toOffset, GapReason reason, String detail) {
    return new LogEntry.Gap(
        FileIngestLog.PARTITION,
        fromOffset,
        toOffset,
        reason,
        detail,
        receivedUnixNanos,
        new ReceivedTimes(chain).ofFirst(toOffset, segment, cursor.position()));
  }

  @Override
  public void close() {
    chain.followers().remove(follower);
    cursor.close();
    decompression.close();
  }
}
