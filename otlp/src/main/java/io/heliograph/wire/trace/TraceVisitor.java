package io.heliograph.wire.trace;

import io.heliograph.wire.OriginVisitor;

/** Visits a trace request: each resource, each of its scopes, and each of their spans. */
public interface TraceVisitor extends OriginVisitor {

  /** A span of the resource and scope visited last. */
  void span(SpanView span);
}
