package io.heliograph.tracestore.page;

import io.heliograph.storage.search.ScannedPage;
import io.heliograph.wire.trace.SpanPeer;

/**
 * The fields of a span that the service graph needs. Nodes have the numbers of the {@link
 * CallSpans} that read it.
 *
 * @param parentSpanId 0 if there is none
 * @param kind OTLP's number of the span kind
 * @param weight the number of spans that it represents
 */
public record CallSpan(
    ScannedPage page,
    int row,
    long logOffset,
    long spanId,
    long parentSpanId,
    long startUnixNanos,
    long nanos,
    int kind,
    boolean isError,
    double weight,
    String environment,
    int service,
    Peer peer) {

  /** The peer that a span names; see {@link SpanPeer}. */
  public record Peer(SpanPeer.Role role, SpanPeer.Type type, int node) {}
}
