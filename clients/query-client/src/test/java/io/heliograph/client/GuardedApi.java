package io.heliograph.client;

import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.TlsServerCredentials;
import io.grpc.netty.NettyServerBuilder;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;

/** A {@link FakeApi} on a port that requires {@link #TOKEN}. Thread-safe. */
public final class GuardedApi implements ServerInterceptor, AutoCloseable {

  public static final String TOKEN = "hg_a1_madeUpForTests";

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  /** The header Authorization of each call; empty where there was none. */
  public final List<String> shown = new CopyOnWriteArrayList<>();

  private final Server server;

  private GuardedApi(FakeApi api, ServerCredentials credentials) throws IOException {
    this.server =
        NettyServerBuilder.forAddress(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), credentials)
            .fallbackHandlerRegistry(api)
            .intercept(this)
            .build()
            .start();
  }

  public static GuardedApi plain(FakeApi api) throws IOException {
    return new GuardedApi(api, InsecureServerCredentials.create());
  }

  /**
   * @param clientAuthority the optional CA certificate; if given, clients must present a
   *     certificate that it issued
   */
  public static GuardedApi tls(FakeApi api, TestCertificate.PemFiles own, Path... clientAuthority)
      throws IOException {
    TlsServerCredentials.Builder tls =
        TlsServerCredentials.newBuilder()
            .keyManager(own.certificate().toFile(), own.key().toFile());
    for (Path authority : clientAuthority) {
      tls.trustManager(authority.toFile()).clientAuth(TlsServerCredentials.ClientAuth.REQUIRE);
    }
    return new GuardedApi(api, tls.build());
  }

  /** {@code HOST:PORT}. */
  public String address() {
    return "127.0.0.1:" + server.getPort();
  }

  @Override
  public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
      ServerCall<ReqT, RespT> call, Metadata headers, ServerCallHandler<ReqT, RespT> next) {
    String authorization = Objects.requireNonNullElse(headers.get(AUTHORIZATION), "");
    shown.add(authorization);
    if (authorization.equals("Bearer " + TOKEN)) {
      return next.startCall(call, headers);
    }
    call.close(Status.UNAUTHENTICATED, new Metadata());
    return new ServerCall.Listener<>() {};
  }

  @Override
  public void close() {
    server.shutdownNow();
  }
}
