package io.heliograph.ingestlog.file.chain;

import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.ingestlog.file.segment.SegmentCursor;
import io.heliograph.ingestlog.file.segment.SegmentCursor.Step;

/** Reads ahead of a reader to find the receive times of frames. Confined to one thread. */
public final class ReceivedTimes {

  private final SegmentChain chain;

  public ReceivedTimes(SegmentChain chain) {
    this.chain = chain;
  }

  /**
   * Returns the receive time of the first frame of any kind at or after an offset; {@link
   * Long#MAX_VALUE} if there is none yet or none is readable.
   *
   * @param start the segment to start in; the start position must be a frame boundary in it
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
        // The segment was deleted concurrently or the disk failed. The time remains unknown.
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
