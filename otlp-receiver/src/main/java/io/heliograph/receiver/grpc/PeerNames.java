package io.heliograph.receiver.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.grpc.ServerTransportFilter;
import java.net.InetSocketAddress;
import java.util.Objects;

/** Formats a connection's peer address once, for all its calls. Thread-safe. */
final class PeerNames extends ServerTransportFilter {

  private static final Attributes.Key<String> NAME = Attributes.Key.create("peer-name");

  @Override
  public Attributes transportReady(Attributes connection) {
    return connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress address
        ? connection.toBuilder()
            .set(NAME, address.getAddress().getHostAddress() + ":" + address.getPort())
            .build()
        : connection;
  }

  /** Address and port; empty if they are not known. */
  static String of(ServerCall<?, ?> call) {
    return Objects.requireNonNullElse(call.getAttributes().get(NAME), "");
  }
}
