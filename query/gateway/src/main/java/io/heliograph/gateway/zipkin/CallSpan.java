package io.heliograph.gateway.zipkin;

import io.heliograph.wire.zipkin.ZipkinKind;

/**
 * The span fields needed to derive dependency links. Unknown names are empty.
 *
 * @param parentId empty if the span has no parent
 * @param isShared whether the span shares its ID with the client span that caused it
 * @param kind NONE if the span is not marked as a call
 * @param service the service that recorded the span
 * @param remoteService the other side of the call
 */
record CallSpan(
    String id,
    String parentId,
    boolean isShared,
    ZipkinKind kind,
    String service,
    String remoteService,
    boolean isFailed) {

  static CallSpan of(ResponseSpan span) {
    return new CallSpan(
        span.id(),
        span.parentId(),
        span.isShared(),
        span.kind(),
        span.local().serviceName(),
        span.remote().serviceName(),
        span.isFailed());
  }

  boolean isCall() {
    return kind != ZipkinKind.NONE;
  }
}
