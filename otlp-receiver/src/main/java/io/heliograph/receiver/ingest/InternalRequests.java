package io.heliograph.receiver.ingest;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends export requests that the server generates itself, splitting them like received requests.
 */
public final class InternalRequests {

  private static final Logger logger = LoggerFactory.getLogger(InternalRequests.class);

  private InternalRequests() {}

  /**
   * Appends a request as one frame, or as several if it exceeds the log's payload limit. An item
   * that exceeds the limit by itself is dropped with a warning.
   *
   * @param request OTLP as protobuf
   * @return a future that completes empty when all frames are durable, or else with a rejection
   */
  public static CompletableFuture<Optional<AppendResult.Rejected>> append(
      IngestLog log, Signal signal, String tenant, long receivedUnixNanos, byte[] request) {
    int bytesMax = log.payloadBytesMax();
    CompletableFuture<Optional<AppendResult.Rejected>> all =
        CompletableFuture.completedFuture(Optional.empty());
    for (byte[] part :
        request.length <= bytesMax ? List.of(request) : cut(signal, request, bytesMax)) {
      IngestFrame frame =
          new IngestFrame(
              signal, tenant, receivedUnixNanos, IngestFrame.OTLP_PROTOBUF, part, 0, part.length);
      all =
          all.thenCombine(
              log.append(frame),
              (earlier, result) ->
                  result instanceof AppendResult.Rejected rejected
                      ? Optional.of(rejected)
                      : earlier);
    }
    return all;
  }

  private static List<byte[]> cut(Signal signal, byte[] request, int bytesMax) {
    try (RequestBuffer unsplit =
        new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), request.length)) {
      FullException.check(unsplit.append(request, 0, request.length));
      RequestSplitter splitter = new RequestSplitter(signal, unsplit, bytesMax);
      List<byte[]> parts = new ArrayList<>();
      for (RequestBuffer part : splitter.cut()) {
        parts.add(Arrays.copyOf(part.bytes(), part.length()));
        part.close();
      }
      if (!splitter.firstOmitted().isEmpty()) {
        logger.warn(
            "dropped oversized self-monitoring {}, first at {} (expected: at most {} bytes per item)",
            signal,
            splitter.firstOmitted(),
            bytesMax);
      }
      return parts;
    } catch (FullException e) {
      throw new IllegalStateException("an unbounded buffer reported that it is full", e);
    }
  }
}
