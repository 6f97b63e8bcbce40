package io.heliograph.ingestlog;

import java.util.function.LongUnaryOperator;

/** A log that corrects received times which come from a wrong wall clock. Thread-safe. */
public final class ReceivedTimeLog extends ForwardingLog {

  private final LongUnaryOperator receivedTime;

  /**
   * @param log stays the caller's to close
   * @param receivedTime maps a frame's received time to the one that is recorded
   */
  public ReceivedTimeLog(IngestLog log, LongUnaryOperator receivedTime) {
    super(log);
    this.receivedTime = receivedTime;
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    // Heartbeats carry the uncorrected clock: the servers vote with them.
    boolean isKept = frame.kind() == FrameKind.HEARTBEAT;
    super.append(
        isKept ? frame : frame.receivedAt(receivedTime.applyAsLong(frame.receivedUnixNanos())),
        listener);
  }
}
