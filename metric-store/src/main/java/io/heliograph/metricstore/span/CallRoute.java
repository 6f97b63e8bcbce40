package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.trace.SpanPeer;

/**
 * The names that many {@link CallEnd}s share: the span's origin and the peer that it names.
 *
 * @param environment empty if the resource has none
 * @param connection the connection type to use if the peer sends no spans
 * @param peer empty if the span names none
 */
record CallRoute(Bytes environment, Bytes service, Connection connection, Bytes peer) {

  SpanPeer.Type peerType() {
    return switch (connection) {
      case MESSAGING -> SpanPeer.Type.MESSAGING;
      case DATABASE -> SpanPeer.Type.DATABASE;
      case DIRECT, VIRTUAL -> peer.length() == 0 ? SpanPeer.Type.NONE : SpanPeer.Type.EXTERNAL;
    };
  }

  void encode(ByteOutput out) {
    out.byteString(environment.unsafeArray());
    out.byteString(service.unsafeArray());
    out.u8(connection.code());
    out.byteString(peer.unsafeArray());
  }

  static CallRoute decode(ByteInput in) {
    return new CallRoute(
        Bytes.copyOf(in.byteString()),
        Bytes.copyOf(in.byteString()),
        Connection.of(in.u8() & 3),
        Bytes.copyOf(in.byteString()));
  }
}
