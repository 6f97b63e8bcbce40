package io.heliograph.gateway.zipkin;

import io.heliograph.wire.zipkin.ZipkinKind;

/**
 * The fields of a span that links between services are made of. Unknown names are empty.
 *
 * @param parentId empty if it has no parent
 * @param isShared whether it shares its ID with the client's span that caused it
 * @param kind none if it doesn't say that it is a call
 * @param service that recorded it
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

  static CallSpan of(ZipkinSpan span) {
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
