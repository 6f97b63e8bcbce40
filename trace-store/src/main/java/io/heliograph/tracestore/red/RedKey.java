package io.heliograph.tracestore.red;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;

/** The dimensions by which spans and calls are aggregated. Immutable. */
public sealed interface RedKey {

  /** The deployment environment of the spans; empty if they have none. */
  String environment();

  /** Writes the key as rollups store it. */
  default void encode(ByteOutput out) {
    out.string(environment());
    switch (this) {
      case Spans spans -> {
        out.u8(0);
        out.byteString(spans.service.unsafeArray());
        out.byteString(spans.name.unsafeArray());
        out.zigzag(spans.kind);
      }
      case Calls calls -> {
        out.u8(1);
        calls.from.encode(out);
        calls.to.encode(out);
        calls.peer.encode(out);
        out.u8(calls.isPeerQualified ? 1 : 0);
      }
    }
  }

  static RedKey decode(ByteInput in) {
    String environment = in.string();
    return in.size("table of a key", 1) == 0
        ? new Spans(
            environment,
            Bytes.copyOf(in.byteString()),
            Bytes.copyOf(in.byteString()),
            (int) in.zigzag())
        : new Calls(
            environment,
            GraphNode.decode(in),
            GraphNode.decode(in),
            GraphNode.decode(in),
            in.size("qualified peer", 1) == 1);
  }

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
