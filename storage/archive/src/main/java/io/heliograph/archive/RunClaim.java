package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.RunMarks;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.util.UUID;

/**
 * Decides which of a single server and the file copies of its directory writes. They share a
 * timeline, so the last to start wins, unless it lacks frames that the archive has. Thread-safe.
 */
final class RunClaim {
  private enum State {
    NEW,
    CLAIMED,
    LOST
  }

  private final ObjectStore store;
  private final Timeline timeline;
  private final UUID process;
  private final long shippedOffsetMax;
  private State state = State.NEW;

  /**
   * @param shippedOffsetMax the end of the log at startup; another process shipped any later frame
   */
  RunClaim(ObjectStore store, Timeline timeline, UUID process, long shippedOffsetMax) {
    this.store = store;
    this.timeline = timeline;
    this.process = process;
    this.shippedOffsetMax = shippedOffsetMax;
  }

  /** Whether this process may write. The first successful call records its start. */
  synchronized boolean isHeld() throws IOException {
    RunMarks marks = new RunMarks(store, timeline.number());
    if (state == State.NEW) {
      if (ShippedObjects.listFrom(store, ArchiveKeys.log(timeline.number()), shippedOffsetMax)
              .endOffset()
          > shippedOffsetMax) {
        state = State.LOST;
      } else {
        marks.started(process);
        state = State.CLAIMED;
      }
    } else if (state == State.CLAIMED && marks.isReplaced(process)) {
      state = State.LOST;
    }
    return state == State.CLAIMED;
  }
}
