package io.heliograph.server;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Map;

/**
 * Connections to a server's process, for messages that stay bytes, because they are too large or
 * too deep to parse. Thread-safe.
 */
final class RawClient implements AutoCloseable {

  /** Longer than a query may wait and run. */
  static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final MethodDescriptor.Marshaller<byte[]> BYTES =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(byte[] message) {
          return new ByteArrayInputStream(message);
        }

        @Override
        public byte[] parse(InputStream message) {
          try {
            return message.readAllBytes();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        }
      };

  final ServerProcess server;
  final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ManagedChannel ingest;
  private final ManagedChannel query;

  RawClient(ServerProcess server) {
    this.server = server;
    this.ingest = channel(server.grpcPort());
    this.query = channel(server.queryPort());
  }

  private static ManagedChannel channel(int port) {
    return NettyChannelBuilder.forAddress("127.0.0.1", port)
        .usePlaintext()
        .maxInboundMessageSize(Integer.MAX_VALUE)
        .build();
  }

  /** Also serves for a method with a single response. */
  static MethodDescriptor<byte[], byte[]> method(String name) {
    return MethodDescriptor.newBuilder(BYTES, BYTES)
        .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
        .setFullMethodName(name)
        .build();
  }

  static CallOptions deadline() {
    return CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT);
  }

  Channel ingest(String tenant) {
    return GatedServer.with(ingest, Map.of("x-scope-orgid", tenant));
  }

  Channel query(String tenant) {
    return GatedServer.with(query, Map.of("x-scope-orgid", tenant));
  }

  /** Ends the retries of a test at once if the process has ended. */
  void requireAlive() {
    if (ProcessHandle.of(server.pid()).filter(ProcessHandle::isAlive).isEmpty()) {
      throw new IllegalStateException("the server's process has ended");
    }
  }

  @Override
  public void close() {
    ingest.shutdownNow();
    query.shutdownNow();
    http.shutdownNow();
  }
}
