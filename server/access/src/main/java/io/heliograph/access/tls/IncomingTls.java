package io.heliograph.access.tls;

import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServerTlsProvider;
import io.grpc.netty.NettyServerBuilder;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS 1.2 and 1.3 for a server's ports. New connections use the latest valid content of the files;
 * open connections are not affected. Thread-safe.
 */
public final class IncomingTls implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(IncomingTls.class);

  private final Reloaded<ServerContexts> contexts;
  private final PemFile certificate;
  private final InstantSource clock;
  private final Expiry expiry = new Expiry();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("tls-files").daemon().factory());

  private IncomingTls(Reloaded<ServerContexts> contexts, PemFile certificate, InstantSource clock) {
    this.contexts = contexts;
    this.certificate = certificate;
    this.clock = clock;
  }

  /**
   * Reads the files, and then polls them every second.
   *
   * @throws TlsFileException if a file is unusable
   */
  public static IncomingTls open(
      PemFile certificate, PemFile key, Optional<PemFile> clientAuthorities, InstantSource clock) {
    List<PemFile> files = new ArrayList<>(List.of(certificate, key));
    clientAuthorities.ifPresent(files::add);
    IncomingTls tls =
        new IncomingTls(new Reloaded<>(files, ServerContexts::new), certificate, clock);
    tls.warnOfExpiry();
    var _ = tls.timer.scheduleWithFixedDelay(tls::poll, 1, 1, TimeUnit.SECONDS);
    return tls;
  }

  /** Reads the files now. Returns the error if they are unusable. */
  public Optional<String> reload() {
    return contexts.reload();
  }

  /** The chain in use. */
  public List<X509Certificate> chain() {
    return contexts.current().identity.chain();
  }

  /** The CA certificates in use for clients; empty without mutual TLS. */
  public List<X509Certificate> clientAuthorities() {
    return contexts.current().authorities;
  }

  private void poll() {
    contexts.poll();
    warnOfExpiry();
  }

  private void warnOfExpiry() {
    expiry
        .warning(chain(), clock.instant())
        .ifPresent(text -> LOG.warn("{}: {}", certificate.setting(), text));
  }

  /** Makes an HTTP server listen on the address with TLS, for HTTP/2 and HTTP/1.1. */
  public void listen(
      ServerBuilder builder, InetSocketAddress address, boolean requestsClientCertificate) {
    builder
        .https(address)
        .tlsProvider(
            ServerTlsProvider.of(_ -> contexts.current().of(requestsClientCertificate).http()));
  }

  /** Enables TLS on a gRPC server. */
  public void protect(NettyServerBuilder builder, boolean requestsClientCertificate) {
    builder.sslContext(
        new CurrentContext(() -> contexts.current().of(requestsClientCertificate).grpc()));
  }

  @Override
  public void close() {
    timer.shutdown();
  }
}
