package io.heliograph.receiver.connection;

import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import java.net.InetSocketAddress;

/** The TLS and the access control in front of a port's services. */
public interface PortGuard {

  /** No TLS and no access control. */
  PortGuard NONE =
      new PortGuard() {
        @Override
        public void listen(ServerBuilder builder, InetSocketAddress address) {
          builder.http(address);
        }

        @Override
        public void protect(NettyServerBuilder builder) {}
      };

  /** Makes an HTTP server listen on the address, and guards all its routes. */
  void listen(ServerBuilder builder, InetSocketAddress address);

  /** Guards all methods of a gRPC server whose address is already set. */
  void protect(NettyServerBuilder builder);
}
