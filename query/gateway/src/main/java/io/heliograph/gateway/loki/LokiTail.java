package io.heliograph.gateway.loki;

import com.linecorp.armeria.common.websocket.WebSocketFrame;
import com.linecorp.armeria.common.websocket.WebSocketWriter;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.TailLogLinesResponse;
import io.heliograph.gateway.bridge.ApiCalls;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;

/**
 * Sends the latest stored lines, oldest first, and then new ones as they arrive. Confined to the
 * request's thread.
 */
final class LokiTail {

  private final ApiCalls calls;
  private final TailRequest request;
  private final WebSocketWriter out;

  /** The stored lines already sent, without their stream index. */
  private final Set<QueriedLine> alreadySent = new HashSet<>();

  LokiTail(ApiCalls calls, TailRequest request, WebSocketWriter out) {
    this.calls = calls;
    this.request = request;
    this.out = out;
  }

  /** Sends lines until the client disconnects. */
  void send() {
    Iterator<TailLogLinesResponse> arriving =
        calls.stream(LogServiceGrpc.getTailLogLinesMethod(), request.later());
    // The first message confirms the subscription: no later line is missed.
    arriving.next();
    sendStoredLines();
    while (arriving.hasNext()) {
      sendNewLines(arriving.next());
    }
  }

  private void sendStoredLines() {
    List<QueryLogsResponse> parts = new ArrayList<>();
    calls.stream(LogServiceGrpc.getQueryLogsMethod(), request.earlier())
        .forEachRemaining(part -> {
          calls.keep(part);
          parts.add(part);
        });
    LineStreams streams = new LineStreams(request.isCategorized());
    for (QueryLogsResponse part : parts.reversed()) {
      for (QueriedLine line : part.getLinesList().reversed()) {
        streams.add(part.getStreams(line.getStreamIndex()).getLabelsMap(), line);
        alreadySent.add(withoutStream(line));
      }
    }
    send(streams, 0, List.of());
  }

  private static QueriedLine withoutStream(QueriedLine line) {
    return line.toBuilder().clearStreamIndex().build();
  }

  /** Skips duplicates: lines that arrived while the stored ones were read are in both results. */
  private void sendNewLines(TailLogLinesResponse arrived) {
    LineStreams streams = new LineStreams(request.isCategorized());
    for (QueriedLine line : arrived.getLinesList()) {
      if (!alreadySent.remove(withoutStream(line))) {
        streams.add(arrived.getStreams(line.getStreamIndex()).getLabelsMap(), line);
      }
    }
    send(streams, arrived.getDropped(), arrived.getWarningsList());
  }

  /** Waits until the client has consumed the lines. A slow client misses some. */
  private void send(LineStreams streams, long dropped, List<String> warnings) {
    if (streams.size() > 0 || dropped > 0 || !warnings.isEmpty()) {
      out.write(WebSocketFrame.ofText(streams.frame(dropped, warnings)));
      calls.awaitSubscriber(out);
      streams.release();
    }
  }
}
