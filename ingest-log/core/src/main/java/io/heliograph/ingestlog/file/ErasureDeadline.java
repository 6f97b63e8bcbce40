package io.heliograph.ingestlog.file;

import io.heliograph.ingestlog.FrameKind;
import java.time.Duration;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides when the active segment closes so that deleted data can leave the disk.
 *
 * <p>The log drops only whole segments, and a quiet server needs months to fill one. A deletion of
 * telemetry therefore closes the segment with the first frame after a few seconds, which on an idle
 * server is a time frame. A change of a document may be a deletion too, but servers write documents
 * all the time, so those changes share one closing per ten minutes.
 *
 * <p>Confined to the log's writer thread.
 */
final class ErasureDeadline {

  /** The frames of one deletion, for its copies and for its items, then share a segment. */
  private static final Duration DELETION_DELAY = Duration.ofSeconds(5);

  private static final Duration DOCUMENT_DELAY = Duration.ofMinutes(10);

  private final LongSupplier nanoTime;
  private boolean isSet;
  private long dueNanos;

  /**
   * @param hasFrames whether an earlier run has left frames, among which a deletion may be
   */
  ErasureDeadline(LongSupplier nanoTime, boolean hasFrames) {
    this.nanoTime = nanoTime;
    if (hasFrames) {
      setWithin(DOCUMENT_DELAY);
    }
  }

  void written(Set<FrameKind> kinds) {
    if (kinds.contains(FrameKind.DELETION)) {
      setWithin(DELETION_DELAY);
    } else if (kinds.contains(FrameKind.DOCUMENT)) {
      setWithin(DOCUMENT_DELAY);
    }
  }

  private void setWithin(Duration delay) {
    long nanos = nanoTime.getAsLong() + delay.toNanos();
    dueNanos = isSet && dueNanos - nanos < 0 ? dueNanos : nanos;
    isSet = true;
  }

  /** Whether the deadline has passed. It is then cleared. */
  boolean takeIfDue() {
    boolean isDue = isSet && nanoTime.getAsLong() - dueNanos >= 0;
    isSet &= !isDue;
    return isDue;
  }
}
