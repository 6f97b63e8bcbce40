package io.heliograph.ingestlog;

import java.util.function.LongUnaryOperator;

/** A log that corrects receive times that come from a wrong wall clock. Thread-safe. */
public final class ReceivedTimeLog extends ForwardingLog {

  private final LongUnaryOperator receivedTime;

  /**
   * @param log the delegate, which the caller closes
   * @param receivedTime maps a frame's receive time to the time that is recorded
   */
  public ReceivedTimeLog(IngestLog log, LongUnaryOperator receivedTime) {
    super(log);
    this.receivedTime = receivedTime;
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    // Heartbeats carry the uncorrected clock, because the servers use them to vote on the time.
    boolean keepsOriginalTime = frame.kind() == FrameKind.HEARTBEAT;
    super.append(
        keepsOriginalTime
            ? frame
            : frame.receivedAt(receivedTime.applyAsLong(frame.receivedUnixNanos())),
        listener);
  }
}
