package io.heliograph.ingestlog.file.chain;

import io.heliograph.ingestlog.file.segment.SegmentCursor;
import io.heliograph.ingestlog.file.segment.SegmentCursor.Step;
import io.heliograph.storage.file.StorageUnavailableException;

/** Looks ahead of a reader for when frames were received. Confined to one thread. */
public final class ReceivedTimes {

  private final SegmentChain chain;

  public ReceivedTimes(SegmentChain chain) {
    this.chain = chain;
  }

  /**
   * When the first frame at or after an offset was received, whatever its kind; {@link
   * Long#MAX_VALUE} if there is none yet, or none can be read.
   *
   * @param start where to begin: a segment, and a byte position at which a frame of it ends
   */
  public long ofFirst(long offset, Segment start, long startPosition) {
    long position = startPosition;
    for (Segment segment = start; segment != null; segment = chain.after(segment.sequence())) {
      try (SegmentCursor cursor = new SegmentCursor(segment.path(), segment.header())) {
        cursor.skipTo(position);
        if (find(offset, cursor, segment.durablePosition())) {
          return cursor.frame().receivedUnixNanos();
        }
      } catch (StorageUnavailableException e) {
        // It was dropped meanwhile, or the disk refuses: only the time stays unknown.
        return Long.MAX_VALUE;
      }
      position = 0;
    }
    return Long.MAX_VALUE;
  }

  private static boolean find(long offset, SegmentCursor cursor, long end) {
    Step step = cursor.step(end, frame -> false);
    while (step != Step.END) {
      if (step == Step.FRAME && !cursor.frame().isMark() && cursor.frame().offset() >= offset) {
        return true;
      }
      step = cursor.step(end, frame -> false);
    }
    return false;
  }
}
