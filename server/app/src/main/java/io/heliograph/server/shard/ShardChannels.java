package io.heliograph.server.shard;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.heliograph.access.gate.ClusterToken;
import io.heliograph.query.shard.transport.ShardProtocol;
import io.heliograph.server.access.Access;
import io.heliograph.server.access.Port;
import io.heliograph.server.access.ServerTls;
import io.heliograph.server.config.Settings;
import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.IdentityCipherSuiteFilter;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContext;
import java.net.URI;
import java.util.Optional;
import java.util.function.Function;

/** Opens channels to the query ports of other servers, with TLS and the cluster token. */
final class ShardChannels implements Function<String, ManagedChannel> {

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private final Settings settings;
  private final Optional<String> authorization;

  ShardChannels(Settings settings) {
    this.settings = settings;
    this.authorization = Access.clusterToken(settings).map(ClusterToken::authorization);
  }

  /** A server whose own query port has TLS never sends the token or a query in plain text. */
  @Override
  public ManagedChannel apply(String address) {
    URI uri = URI.create(address);
    boolean isHttps = "https".equals(uri.getScheme());
    int port = uri.getPort() >= 0 ? uri.getPort() : isHttps ? 443 : 80;
    NettyChannelBuilder channel =
        NettyChannelBuilder.forTarget("dns:///" + uri.getHost() + ":" + port)
            // Traffic between our servers never uses the HTTP proxy.
            .proxyDetector(_ -> null)
            .directExecutor()
            .disableRetry()
            .disableServiceConfigLookUp()
            .maxInboundMessageSize(ShardProtocol.MESSAGE_BYTES_MAX);
    if (isHttps || ServerTls.scheme(settings, Port.QUERY).equals("https")) {
      channel.sslContext(tls());
    } else {
      channel.usePlaintext();
    }
    authorization.ifPresent(value -> {
      Metadata headers = new Metadata();
      headers.put(AUTHORIZATION, value);
      channel.intercept(MetadataUtils.newAttachHeadersInterceptor(headers));
    });
    return channel.build();
  }

  private SslContext tls() {
    ApplicationProtocolConfig http2 =
        new ApplicationProtocolConfig(
            ApplicationProtocolConfig.Protocol.ALPN,
            ApplicationProtocolConfig.SelectorFailureBehavior.NO_ADVERTISE,
            ApplicationProtocolConfig.SelectedListenerFailureBehavior.ACCEPT,
            ApplicationProtocolNames.HTTP_2);
    return new JdkSslContext(
        ServerTls.outgoing(settings),
        /* isClient= */ true,
        /* ciphers= */ null,
        IdentityCipherSuiteFilter.INSTANCE,
        http2,
        ClientAuth.NONE,
        /* protocols= */ null,
        /* startTls= */ false);
  }
}
