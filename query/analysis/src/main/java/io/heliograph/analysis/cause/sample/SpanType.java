package io.heliograph.analysis.cause.sample;

import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.tracestore.red.GraphNode;

/**
 * The fields that many sampled spans share.
 *
 * @param kind the OTLP span kind number
 * @param peer the remote end that the span's attributes name, or {@link GraphNode#NONE}
 * @param isFailed whether the status is error
 * @param exception the type of the span's first exception, else its {@code error.type}, else empty
 * @param peerDetail see {@link io.heliograph.wire.trace.SpanPeer#detail}
 */
public record SpanType(
    Instance instance,
    String name,
    int kind,
    GraphNode peer,
    boolean isFailed,
    String exception,
    String peerDetail) {

  SpanType named(ServiceNames names) {
    return new SpanType(instance.named(names), name, kind, peer, isFailed, exception, peerDetail);
  }

  public String service() {
    return instance.service();
  }
}
