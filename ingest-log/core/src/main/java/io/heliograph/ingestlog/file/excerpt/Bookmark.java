package io.heliograph.ingestlog.file.excerpt;

import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.segment.SegmentLayout;

/**
 * An offset in a log and, if known, the file position of its frame, which avoids scanning the
 * segment from the start. Valid until the log is closed. Immutable.
 */
public final class Bookmark {

  /** No segment has this sequence. */
  private static final long NO_SEGMENT = 0;

  private final long offset;
  private final long sequence;
  private final long position;

  Bookmark(long offset, long sequence, long position) {
    this.offset = offset;
    this.sequence = sequence;
    this.position = position;
  }

  /** Returns a bookmark for an offset whose file position is unknown. */
  public static Bookmark at(long offset) {
    return new Bookmark(offset, NO_SEGMENT, 0);
  }

  public long offset() {
    return offset;
  }

  /** A byte position before which the segment has no frame at or after the offset. */
  long positionIn(Segment segment) {
    return segment.sequence() == sequence ? position : SegmentLayout.FRAMES_START;
  }
}
