package io.heliograph.metricstore.span;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.ByteHash;
import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.trace.SpanView;

/**
 * The caller or callee span of a call. Immutable.
 *
 * @param call a hash of the trace ID and the caller's span ID, equal for both ends
 * @param isCaller whether the span makes the call
 * @param connection the connection type to use if the peer sends no spans
 * @param peer the peer named in the span's attributes; empty if there is none
 * @param weight the number of spans that this sampled span represents
 */
record CallEnd(
    long call,
    boolean isCaller,
    boolean isError,
    Connection connection,
    Bytes service,
    Bytes peer,
    double weight,
    long nanos,
    long endUnixNanos) {

  private static final int CLIENT = 3;
  private static final int PRODUCER = 4;
  private static final int CONSUMER = 5;
  private static final int ERROR = 2;

  /** Fixed, so that both ends hash alike on every server and across restarts. */
  private static final long SEED = 0xca11;

  static CallEnd of(SpanView span, Bytes service, PeerName peer, double weight, long nanos) {
    boolean isCaller = isCaller(span.kind());
    boolean hasPeer = isCaller || span.kind() == CONSUMER;
    PeerName named = hasPeer ? peer.of(span.attributes()) : peer;
    long trace = ByteHash.hash(span.traceIdLow(), ByteHash.hash(span.traceIdHigh(), SEED));
    return new CallEnd(
        ByteHash.hash(isCaller ? span.spanId() : span.parentSpanId(), trace),
        isCaller,
        span.statusCode() == ERROR,
        hasPeer ? named.connection() : Connection.DIRECT,
        service,
        hasPeer ? named.name() : Bytes.EMPTY,
        weight,
        nanos,
        span.endUnixNanos());
  }

  static boolean isCaller(int spanKind) {
    return spanKind == CLIENT || spanKind == PRODUCER;
  }

  /** Whether the caller's span is the only span expected for the call. */
  boolean isWhole() {
    return isCaller && connection == Connection.DATABASE && peer.length() > 0;
  }

  void encode(ByteOutput out) {
    out.u64(call);
    out.u8((isCaller ? 1 : 0) | (isError ? 2 : 0) | (connection.code() << 2));
    out.byteString(service.unsafeArray());
    out.byteString(peer.unsafeArray());
    out.doubleBits(Double.doubleToRawLongBits(weight));
    out.varint(nanos);
    out.u64(endUnixNanos);
  }

  static CallEnd decode(ByteInput in) {
    long call = in.u64();
    int bits = in.u8();
    return new CallEnd(
        call,
        (bits & 1) != 0,
        (bits & 2) != 0,
        Connection.of((bits >> 2) & 3),
        Bytes.copyOf(in.byteString()),
        Bytes.copyOf(in.byteString()),
        Double.longBitsToDouble(in.doubleBits()),
        in.varint(),
        in.u64());
  }
}
