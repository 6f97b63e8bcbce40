package io.heliograph.ingestlog.file.excerpt;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.file.chain.ReceivedTimes;
import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.chain.SegmentChain;
import io.heliograph.ingestlog.file.segment.FrameHeader;
import io.heliograph.ingestlog.file.segment.SegmentCursor;
import io.heliograph.ingestlog.file.segment.SegmentCursor.Step;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.LongSummaryStatistics;
import java.util.OptionalLong;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * Splits the durable frames of a {@code FileIngestLog} into excerpts, for backing up the log.
 * Verifies checksums but does not decompress. Thread-safe.
 */
public final class Excerpts {

  /** A longer payload is verified as a stream, so that it is never loaded into the heap. */
  private static final int LOADED_BYTES_MAX = 1 << 20;

  private final SegmentChain chain;

  public Excerpts(SegmentChain chain) {
    this.chain = chain;
  }

  /**
   * Returns the next excerpt, or reports that frames are lost or that none is available.
   *
   * @param bytesMax maximum size of an excerpt, unless its only frame is larger
   * @throws StorageUnavailableException if a segment cannot be read
   */
  public Cut cut(Bookmark from, long bytesMax) {
    try {
      Cut cut = find(from, bytesMax);
      if (from.offset() >= chain.startOffset()) {
        return cut;
      }
    } catch (StorageUnavailableException e) {
      if (from.offset() >= chain.startOffset()) {
        throw e;
      }
    }
    // The segment was deleted, possibly during the read.
    return new Cut.Lost(Bookmark.at(chain.startOffset()));
  }

  private Cut find(Bookmark from, long bytesMax) {
    long searchedOffset = from.offset();
    Segment segment = chain.find(searchedOffset);
    while (searchedOffset >= segment.baseOffset()) {
      // The order matters: each value read must be at least as recent as the one before.
      Segment next = chain.after(segment.sequence());
      long endOffset = segment.endOffset();
      long limit = segment.durablePosition();
      Cut cut = findIn(segment, endOffset, limit, from, bytesMax);
      if (cut != null) {
        return cut;
      }
      if (next == null) {
        return new Cut.Nothing(new Bookmark(from.offset(), segment.sequence(), limit));
      }
      searchedOffset = Math.max(searchedOffset, endOffset);
      segment = next;
    }
    return new Cut.Lost(Bookmark.at(segment.baseOffset()));
  }

  /** Returns null if the segment has neither frames nor corruption from the bookmark on. */
  private @Nullable Cut findIn(
      Segment segment, long endOffset, long limit, Bookmark from, long bytesMax) {
    try (SegmentCursor cursor = new SegmentCursor(segment.path(), segment.header())) {
      cursor.skipTo(from.positionIn(segment));
      long corruptionStart = -1;
      while (cursor.position() < limit) {
        long start = cursor.position();
        if (!stepToIntact(cursor, segment, limit, from.offset())) {
          corruptionStart = corruptionStart < 0 ? start : corruptionStart;
          continue;
        }
        long offset = cursor.frame().offset();
        if (corruptionStart >= 0 && offset > from.offset()) {
          return new Cut.Lost(new Bookmark(offset, segment.sequence(), start));
        }
        corruptionStart = -1;
        if (offset >= from.offset() && !cursor.frame().isMark()) {
          return extend(cursor, segment, limit, from.offset(), bytesMax);
        }
      }
      if (corruptionStart < 0) {
        return null;
      }
      // The end offset may be older than the limit, so the next cut must read these bytes again.
      Bookmark end =
          new Bookmark(Math.max(endOffset, from.offset()), segment.sequence(), corruptionStart);
      return endOffset > from.offset() ? new Cut.Lost(end) : new Cut.Nothing(end);
    }
  }

  /** The excerpt that begins with the cursor's frame. */
  private Excerpt extend(
      SegmentCursor cursor, Segment segment, long limit, long fromOffset, long bytesMax) {
    long firstOffset = cursor.frame().offset();
    long start = cursor.frameStart();
    LongSummaryStatistics received = new LongSummaryStatistics();
    boolean isOnlyTime = true;
    long end;
    do {
      received.accept(cursor.frame().receivedUnixNanos());
      isOnlyTime &= cursor.frame().kind() == FrameKind.TIME;
      end = cursor.position();
    } while (stepToIntact(cursor, segment, limit, fromOffset)
        && !cursor.frame().isMark()
        && cursor.frame().offset() == firstOffset + received.getCount()
        && ExcerptLayout.FRAMES_START + cursor.position() - start <= bytesMax);
    ExcerptLayout.Header header =
        new ExcerptLayout.Header(
            segment.header().incarnation(),
            segment.header().marker(),
            fromOffset,
            firstOffset,
            firstOffset + received.getCount());
    return new Excerpt(
        header,
        new Bookmark(header.toOffset(), segment.sequence(), end),
        (at, length) -> SegmentStream.open(chain, segment, start + at, start + at + length),
        end - start,
        received,
        isOnlyTime);
  }

  /**
   * Advances one step and returns whether it found an intact frame. Payloads below the offset are
   * not verified.
   */
  private boolean stepToIntact(SegmentCursor cursor, Segment segment, long limit, long fromOffset) {
    Step step = cursor.step(limit, frame -> frame.offset() >= fromOffset && isShort(frame));
    return step == Step.FRAME
        && (cursor.frame().offset() < fromOffset
            || isShort(cursor.frame())
            || isPayloadIntact(cursor, segment));
  }

  private static boolean isShort(FrameHeader frame) {
    return frame.storedLength() <= LOADED_BYTES_MAX;
  }

  private boolean isPayloadIntact(SegmentCursor cursor, Segment segment) {
    long start = cursor.frameStart() + cursor.frame().headerBytes();
    CRC32C crc = new CRC32C();
    try (InputStream stored = SegmentStream.open(chain, segment, start, cursor.position())) {
      new CheckedInputStream(stored, crc).transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read ingest log segment: " + segment.path(), e);
    }
    return (int) crc.getValue() == cursor.frame().payloadCrc();
  }

  /**
   * The size of the frames from the bookmark on. Includes the bookmark's whole segment if its file
   * position is unknown.
   */
  public long bytesFrom(Bookmark from) {
    long bytes = 0;
    Segment segment = chain.find(from.offset());
    for (; segment != null; segment = chain.after(segment.sequence())) {
      if (segment.endOffset() > from.offset()) {
        bytes += segment.durablePosition() - from.positionIn(segment);
      }
    }
    return bytes;
  }

  /** When the first frame from the bookmark on was received; empty if none can be read. */
  public OptionalLong receivedUnixNanos(Bookmark from) {
    Segment segment = chain.find(from.offset());
    long received =
        new ReceivedTimes(chain).ofFirst(from.offset(), segment, from.positionIn(segment));
    return received == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(received);
  }
}
