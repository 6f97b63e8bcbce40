package io.heliograph.receiver.ingest;

import io.heliograph.base.process.ProcessBudget;
import io.heliograph.base.profile.wire.ProfileException;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import java.util.ArrayList;
import java.util.List;

/**
 * A request that exceeds {@link #frameBytesMax} and is split into several frames. It succeeds when
 * all of them are durable. If one is rejected, the client retries the whole request.
 */
final class RequestParts implements AutoCloseable {

  private final List<RequestBuffer> parts;
  private final List<IngestFrame> frames = new ArrayList<>();
  private final RequestCheck check;

  /**
   * Splits the request, and closes its buffer.
   *
   * @param requestCheck the validation result of the whole request
   * @param receivedUnixNanos when the request was received
   * @param bytesMax the maximum payload size of a frame
   * @throws FullException if no memory is available for the parts
   * @throws ProfileException if profiles cannot be split into such frames
   */
  RequestParts(
      IngestRequest request, RequestCheck requestCheck, long receivedUnixNanos, int bytesMax)
      throws FullException {
    String firstOmitted = "";
    try (RequestBuffer whole = request.buffer()) {
      whole.lendToCopies();
      if (request.signal() == Signal.PROFILES) {
        parts = ProfileTranslation.split(whole, bytesMax);
      } else {
        RequestSplitter splitter = new RequestSplitter(request.signal(), whole, bytesMax);
        parts = splitter.cut();
        firstOmitted = splitter.firstOmitted();
      }
    }
    long accepted = 0;
    for (RequestBuffer part : parts) {
      RequestCheck partCheck =
          RequestCheck.of(
              request.signal(), part.bytes(), part.length(), PointTimes.ALL, receivedUnixNanos);
      accepted += partCheck.accepted();
      if (partCheck.accepted() > 0) {
        frames.add(request.frame(part, receivedUnixNanos, partCheck.isFullyValid()));
      }
    }
    long oversizedItems = requestCheck.accepted() - accepted;
    check =
        oversizedItems == 0
            ? requestCheck
            : requestCheck.without(
                oversizedItems,
                oversizedItems
                    + " too large for the ingest log or the server's heap (expected: at most "
                    + bytesMax
                    + " bytes, half of them for resource, scope and metric), first at "
                    + firstOmitted);
  }

  /**
   * The largest frame for an export. It bounds each item, and the memory that a store needs to
   * apply one frame.
   */
  static int frameBytesMax(IngestLog log) {
    return Math.min(log.payloadBytesMax(), ProcessBudget.OF_THIS_PROCESS.itemBytesMax());
  }

  /** The counts of accepted and rejected items, with the reason. */
  RequestCheck check() {
    return check;
  }

  /**
   * Appends the frames.
   *
   * @param listener called once, with success if all frames are durable and otherwise with the
   *     first rejection
   */
  void append(IngestLog log, AppendListener listener) {
    log.appendAll(frames, listener);
  }

  /** Releases the parts' memory. */
  @Override
  public void close() {
    parts.forEach(RequestBuffer::close);
  }
}
