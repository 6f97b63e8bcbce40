package io.heliograph.access.tls;

import com.linecorp.armeria.common.TlsKeyPair;
import com.linecorp.armeria.server.ServerTlsSpec;
import com.linecorp.armeria.server.ServerTlsSpecBuilder;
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
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;

/**
 * The TLS settings for one version of the files. Each context has its own session cache, so no
 * session is resumed after its certificate's CA is removed, or on a port with stricter
 * requirements. Immutable.
 */
final class ServerContexts {

  /** Armeria accepts no context, and builds one from its settings while connections use them. */
  record Port(SslContext grpc, ServerTlsSpec http) {}

  final KeyAndChain identity;
  final List<X509Certificate> authorities;
  private final Port anyClient;
  private final Optional<Port> certifiedClients;

  /**
   * @param files the certificate, the key and, optionally, the CA certificates for clients
   */
  ServerContexts(List<Pem> files) {
    identity = KeyAndChain.of(files.get(0), files.get(1));
    authorities = files.size() > 2 ? files.get(2).certificates() : List.of();
    try {
      anyClient = port(identity, List.of());
      certifiedClients =
          authorities.isEmpty() ? Optional.empty() : Optional.of(port(identity, authorities));
    } catch (SSLException e) {
      throw files.get(0).error("cannot be used for TLS: " + e.getMessage(), "a server certificate");
    }
  }

  Port of(boolean requestsClientCertificate) {
    if (!requestsClientCertificate) {
      return anyClient;
    }
    return certifiedClients.orElseThrow(() ->
        new IllegalArgumentException(
            "client certificates: at least one CA certificate is required"));
  }

  /** Armeria's defaults are the same protocols and ciphers as those for gRPC. */
  private static Port port(KeyAndChain identity, List<X509Certificate> authorities)
      throws SSLException {
    SslContextBuilder grpc =
        SslContextBuilder.forServer(identity.key(), identity.chain())
            .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL : SslProvider.JDK)
            .protocols("TLSv1.3", "TLSv1.2")
            .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
            .applicationProtocolConfig(
                new ApplicationProtocolConfig(
                    ApplicationProtocolConfig.Protocol.ALPN,
                    ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
                    ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
                    ApplicationProtocolNames.HTTP_2));
    ServerTlsSpecBuilder http =
        ServerTlsSpec.builder().tlsKeyPair(TlsKeyPair.of(identity.key(), identity.chain()));
    if (!authorities.isEmpty()) {
      grpc.trustManager(authorities).clientAuth(ClientAuth.REQUIRE);
      http.trustedCertificates(authorities).clientAuth(ClientAuth.REQUIRE);
    }
    return new Port(grpc.build(), http.build());
  }
}
