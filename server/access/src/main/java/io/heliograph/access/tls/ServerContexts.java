package io.heliograph.access.tls;

import io.netty.handler.codec.http2.Http2SecurityUtil;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLException;

/**
 * The TLS contexts for one version of the files. Each has its own session cache, so no session is
 * resumed after its certificate's CA is removed, or on a port with stricter requirements.
 * Immutable.
 */
final class ServerContexts {

  /** The TLS requirements of a port. */
  record Use(boolean isGrpc, boolean requestsClientCertificate) {}

  final KeyAndChain identity;
  final List<X509Certificate> authorities;
  private final Map<Use, SslContext> contexts = new HashMap<>();

  /**
   * @param files the certificate, the key and, optionally, the CA certificates for clients
   */
  ServerContexts(List<Pem> files) {
    identity = KeyAndChain.of(files.get(0), files.get(1));
    authorities = files.size() > 2 ? files.get(2).certificates() : List.of();
    try {
      for (boolean isGrpc : new boolean[] {false, true}) {
        contexts.put(new Use(isGrpc, false), builder(identity, isGrpc).build());
        if (!authorities.isEmpty()) {
          contexts.put(
              new Use(isGrpc, true),
              builder(identity, isGrpc)
                  .trustManager(authorities)
                  .clientAuth(ClientAuth.REQUIRE)
                  .build());
        }
      }
    } catch (SSLException e) {
      throw files.get(0).error("cannot be used for TLS: " + e.getMessage(), "a server certificate");
    }
  }

  SslContext of(Use use) {
    SslContext context = contexts.get(use);
    if (context == null) {
      throw new IllegalArgumentException(
          "client certificates: at least one CA certificate is required");
    }
    return context;
  }

  private static SslContextBuilder builder(KeyAndChain identity, boolean isGrpc) {
    return SslContextBuilder.forServer(identity.key(), identity.chain())
        .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
        .protocols("TLSv1.3", "TLSv1.2")
        .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
        .applicationProtocolConfig(
            new ApplicationProtocolConfig(
                ApplicationProtocolConfig.Protocol.ALPN,
                ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                isGrpc
                    ? List.of(ApplicationProtocolNames.HTTP_2)
                    : List.of(ApplicationProtocolNames.HTTP_2, ApplicationProtocolNames.HTTP_1_1)));
  }
}
