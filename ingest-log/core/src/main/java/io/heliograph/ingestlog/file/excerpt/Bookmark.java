package io.heliograph.ingestlog.file.excerpt;

import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.segment.SegmentLayout;

/**
 * An offset of a {@code FileIngestLog}, and where its frame is if that is known, so that a segment
 * needn't be read from its start. Valid until the log is closed. Immutable.
 */
public final class Bookmark {

  /** No segment has this sequence. */
  private static final long NOWHERE = 0;

  private final long offset;
  private final long sequence;
  private final long position;

  Bookmark(long offset, long sequence, long position) {
    this.offset = offset;
    this.sequence = sequence;
    this.position = position;
  }

  /** The bookmark of an offset whose frame has to be looked for. */
  public static Bookmark at(long offset) {
    return new Bookmark(offset, NOWHERE, 0);
  }

  public long offset() {
    return offset;
  }

  /** A byte position before which the segment has no frame at or after the offset. */
  long positionIn(Segment segment) {
    return segment.sequence() == sequence ? position : SegmentLayout.FRAMES_START;
  }
}
