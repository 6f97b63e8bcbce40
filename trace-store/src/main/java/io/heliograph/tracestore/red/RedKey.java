package io.heliograph.tracestore.red;

import io.heliograph.storage.page.Bytes;

/** The dimensions by which spans and calls are aggregated. Immutable. */
public sealed interface RedKey {

  /** The deployment environment of the spans; empty if they have none. */
  String environment();

  /**
   * The spans of an operation.
   *
   * @param kind OTLP's number of the span kind, as sent
   */
  record Spans(String environment, Bytes service, Bytes name, int kind) implements RedKey {}

  /**
   * The calls from one node to another.
   *
   * @param to the callee, or {@link GraphNode#NONE} if it has no span
   * @param peer the peer that the caller named, if it may be an alias of {@code to}; otherwise
   *     {@link GraphNode#NONE}
   * @param isPeerQualified whether the peer is a database whose name was composed as {@code
   *     system/name}
   */
  record Calls(
      String environment, GraphNode from, GraphNode to, GraphNode peer, boolean isPeerQualified)
      implements RedKey {}
}
