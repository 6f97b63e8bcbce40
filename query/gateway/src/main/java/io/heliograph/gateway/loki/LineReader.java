package io.heliograph.gateway.loki;

import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueriedLine;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.SearchLogsRequest.Order;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.gateway.bridge.ApiCalls;
import java.util.Iterator;

/**
 * Reads lines that are at least an interval apart. It skips the lines in between by narrowing the
 * range of the next query. Confined to the request's thread.
 */
final class LineReader {

  /** The batch size when lines may be skipped. */
  private static final int PART_LINES = 1_000;

  private final ApiCalls calls;
  private final QueryLogsRequest request;
  private final long intervalNanos;
  private final LineStreams streams;

  /** The remaining range, in which the next line may be. */
  private final TimeRange.Builder due;

  private LineReader(
      ApiCalls calls, QueryLogsRequest request, long intervalNanos, LineStreams streams) {
    this.calls = calls;
    this.request = request;
    this.intervalNanos = intervalNanos;
    this.streams = streams;
    this.due = request.getRange().toBuilder();
  }

  /**
   * Reads lines.
   *
   * @param intervalNanos the minimum time between lines; 0 for every line
   * @param streams receives the lines
   */
  static void read(
      ApiCalls calls, QueryLogsRequest request, long intervalNanos, LineStreams streams) {
    int atOnce = intervalNanos == 0 ? request.getLimit() : PART_LINES;
    LineReader reader = new LineReader(calls, request, intervalNanos, streams);
    int read;
    do {
      read = reader.readPart(atOnce);
    } while (read == atOnce && reader.isMoreWanted());
  }

  private boolean isMoreWanted() {
    return streams.size() < request.getLimit() && due.getStartUnixNano() < due.getEndUnixNano();
  }

  /** Reads one batch and returns the number of lines received. */
  private int readPart(int lines) {
    Iterator<QueryLogsResponse> parts =
        calls.stream(
            LogServiceGrpc.getQueryLogsMethod(),
            request.toBuilder().setRange(due).setLimit(lines).build());
    int read = 0;
    while (parts.hasNext()) {
      QueryLogsResponse part = parts.next();
      part.getLinesList().forEach(line -> take(part, line));
      read += part.getLinesCount();
      streams.note(part.getStatistics());
    }
    return read;
  }

  private void take(QueryLogsResponse part, QueriedLine line) {
    long time = line.getTimeUnixNano();
    if (!isMoreWanted() || time < due.getStartUnixNano() || time >= due.getEndUnixNano()) {
      return;
    }
    streams.add(part.getStreams(line.getStreamIndex()).getLabelsMap(), line);
    if (request.getOrder() == Order.ORDER_OLDEST) {
      due.setStartUnixNano(time + Math.min(intervalNanos, Long.MAX_VALUE - time));
    } else {
      due.setEndUnixNano(time - intervalNanos + 1);
    }
  }
}
