package io.heliograph.access.login;

import com.linecorp.armeria.common.Cookie;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Status;
import io.heliograph.access.Grant;
import io.heliograph.access.Membership;
import io.heliograph.access.Sessions;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLContext;

/** Serves the login paths on their own port and records their calls to the sessions. */
final class LoginServer implements Sessions, AutoCloseable {

  record Session(String principal, List<Grant> grants) {}

  record Rejection(String principal, String reason) {}

  final List<Session> sessions = new CopyOnWriteArrayList<>();
  final List<Rejection> rejections = new CopyOnWriteArrayList<>();
  volatile boolean canStore = true;
  private final Server server;

  LoginServer(LoginConfig config, SSLContext tls, InstantSource clock) {
    ServerBuilder builder =
        Server.builder().http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    new LoginPaths(config, tls, this, Map::of, clock).install(builder);
    server = builder.build();
    server.start().join();
  }

  URI uri(String pathAndQuery) {
    return URI.create("http://127.0.0.1:" + server.activeLocalPort() + pathAndQuery);
  }

  @Override
  public Cookie begin(
      String principal,
      List<Grant> grants,
      List<Membership> memberships,
      ServiceRequestContext request) {
    if (!canStore || request.eventLoop().inEventLoop()) {
      throw Status.UNAVAILABLE.asRuntimeException();
    }
    sessions.add(new Session(principal, grants));
    return Cookie.ofSecure("session", "begun");
  }

  @Override
  public void reject(String principal, String reason, ServiceRequestContext request) {
    rejections.add(new Rejection(principal, reason));
  }

  @Override
  public void close() {
    // Its threads linger for two seconds, which no test needs to wait for.
    var _ = server.stop();
  }
}
