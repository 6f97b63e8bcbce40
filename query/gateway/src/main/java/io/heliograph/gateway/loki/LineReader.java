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
  private static final int BATCH_LINES = 1_000;

  private final ApiCalls calls;
  private final QueryLogsRequest request;
  private final long intervalNanos;
  private final LineStreams streams;

  /** The remaining range, in which the next line may be. */
  private final TimeRange.Builder remainingRange;

  private LineReader(
      ApiCalls calls, QueryLogsRequest request, long intervalNanos, LineStreams streams) {
    this.calls = calls;
    this.request = request;
    this.intervalNanos = intervalNanos;
    this.streams = streams;
    this.remainingRange = request.getRange().toBuilder();
  }

  /**
   * Reads lines.
   *
   * @param intervalNanos the minimum time between lines; 0 for every line
   * @param streams receives the lines
   */
  static void read(
      ApiCalls calls, QueryLogsRequest request, long intervalNanos, LineStreams streams) {
    int batchSize = intervalNanos == 0 ? request.getLimit() : BATCH_LINES;
    LineReader reader = new LineReader(calls, request, intervalNanos, streams);
    int read;
    do {
      read = reader.readBatch(batchSize);
    } while (read == batchSize && reader.isMoreWanted());
  }

  private boolean isMoreWanted() {
    return streams.size() < request.getLimit()
        && remainingRange.getStartUnixNano() < remainingRange.getEndUnixNano();
  }

  /** Reads one batch and returns the number of lines received. */
  private int readBatch(int lines) {
    Iterator<QueryLogsResponse> parts =
        calls.stream(
            LogServiceGrpc.getQueryLogsMethod(),
            request.toBuilder().setRange(remainingRange).setLimit(lines).build());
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
    if (!isMoreWanted()
        || time < remainingRange.getStartUnixNano()
        || time >= remainingRange.getEndUnixNano()) {
      return;
    }
    calls.keep(line);
    streams.add(part.getStreams(line.getStreamIndex()).getLabelsMap(), line);
    if (request.getOrder() == Order.ORDER_OLDEST) {
      remainingRange.setStartUnixNano(time + Math.min(intervalNanos, Long.MAX_VALUE - time));
    } else {
      remainingRange.setEndUnixNano(time - intervalNanos + 1);
    }
  }
}
