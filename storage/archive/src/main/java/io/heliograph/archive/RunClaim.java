package io.heliograph.archive;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Timeline;
import io.heliograph.archive.log.RunMarks;
import io.heliograph.archive.log.ShippedObjects;
import io.heliograph.objectstore.ObjectStore;
import java.io.IOException;
import java.util.UUID;

/**
 * Decides whether a single server may write to the archive, when file copies of its directory may
 * be running too.
 *
 * <p>A copy, such as that of a cloned virtual machine, has the same log identity and timeline as
 * the original, so {@link Timelines} cannot always separate them. Both would ship different frames
 * under the same offsets. The last process to start therefore wins, and records its start in the
 * archive. A process that lacks frames which the archive already has never wins.
 *
 * <p>Example: a directory is copied when its log ends at offset 1,000. If the copy starts while the
 * shipped log ends at 1,000, it wins, and the original loses at its next check. If the original has
 * shipped up to 1,200 by then, the copy loses. A process that has lost never writes again.
 *
 * <p>Thread-safe.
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
