package io.heliograph.receiver.retry;

import io.heliograph.base.profile.RequestOutline;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.retry.RequestDigests;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * A log that gives a digest to each export request whose repetition adds no items. Spans have IDs,
 * and a data point is identified by its series and time, and a profile by its start if it has one.
 * Log records need {@link LogRequestIdentity evidence}. Thread-safe.
 */
public final class DigestingLog extends ForwardingLog {
  private final IngestLog log;
  private final Predicate<IngestFrame> isIdentified;

  /**
   * @param log the delegate, which the caller closes
   */
  public DigestingLog(IngestLog log) {
    this(log, frame -> frame.kind().isExport() && isUnique(frame));
  }

  /** Whether another request with the same bytes can only be a retry. */
  private static boolean isUnique(IngestFrame request) {
    return switch (request.kind().signal()) {
      case TRACES, METRICS -> true;
      case LOGS -> LogRequestIdentity.isUnique(request);
      case PROFILES ->
          RequestOutline.of(request.payload(), request.payloadOffset(), request.payloadLength())
              .unixNanos()
              .stream()
              .allMatch(times -> times.getCount() > 0);
    };
  }

  private DigestingLog(IngestLog log, Predicate<IngestFrame> isIdentified) {
    super(log);
    this.log = log;
    this.isIdentified = isIdentified;
  }

  /** A log that needs no evidence. */
  public static IngestLog always(IngestLog log) {
    return new DigestingLog(log, _ -> true);
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    log.append(stamp(frame, 0), listener);
  }

  @Override
  public void appendAll(List<IngestFrame> frames, AppendListener listener) {
    List<IngestFrame> stamped = new ArrayList<>(frames.size());
    for (IngestFrame frame : frames) {
      stamped.add(stamp(frame, stamped.size()));
    }
    log.appendAll(stamped, listener);
  }

  private IngestFrame stamp(IngestFrame frame, int index) {
    return isIdentified.test(frame) ? RequestDigests.stamp(frame, index) : frame;
  }
}
