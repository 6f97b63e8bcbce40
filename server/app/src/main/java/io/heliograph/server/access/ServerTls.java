package io.heliograph.server.access;

import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.heliograph.access.tls.IncomingTls;
import io.heliograph.access.tls.OutgoingTls;
import io.heliograph.access.tls.PemFile;
import io.heliograph.access.tls.TlsFileException;
import io.heliograph.access.tls.Validity;
import io.heliograph.receiver.connection.FailedHandshakes;
import io.heliograph.receiver.connection.PortGuard;
import io.heliograph.server.config.ConfigException;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** The configured TLS for the ports and for outgoing connections. Thread-safe. */
public final class ServerTls implements AutoCloseable {

  private final @Nullable IncomingTls tls;
  private final Set<Port> encrypted;
  private final Set<Port> certificatePorts;
  private final Optional<Supplier<List<X509Certificate>>> outgoingAuthorities;

  private ServerTls(
      Settings settings,
      @Nullable IncomingTls tls,
      Set<Port> encrypted,
      Set<Port> certificatePorts) {
    this.outgoingAuthorities =
        file(settings, ConfigKey.TLS_CA_FILE).map(file -> checked(file::latestCertificates));
    this.tls = tls;
    this.encrypted = encrypted;
    this.certificatePorts = certificatePorts;
  }

  /** Reads and validates the configured certificate, key and CA files. */
  public static ServerTls open(Settings settings) {
    Set<Port> encrypted = encryptedPorts(settings);
    Set<Port> certificatePorts = ports(settings, ConfigKey.TLS_CLIENT_CERTIFICATE_PORTS);
    certificatePorts.retainAll(encrypted);
    Optional<PemFile> clientCaFile = file(settings, ConfigKey.TLS_CLIENT_CA_FILE);
    Optional<OutgoingTls.ClientCertificate> serverCertificate = serverCertificate(settings);
    if (clientCaFile.isPresent() && certificatePorts.isEmpty()) {
      throw new ConfigException(
          "tls.client-ca-file: set, but no port would require a client certificate "
              + "(expected: tls.certificate-file, and one of tls.client-certificate-ports "
              + "that is not in tls.plain-ports)");
    }
    var _ = trustedPem(settings);
    if (serverCertificate.isEmpty()) {
      return new ServerTls(settings, null, Set.of(), Set.of());
    }
    IncomingTls tls =
        checked(() ->
            IncomingTls.open(
                serverCertificate.get().certificate(),
                serverCertificate.get().key(),
                clientCaFile,
                InstantSource.system()));
    return new ServerTls(
        settings, tls, encrypted, clientCaFile.isPresent() ? certificatePorts : Set.of());
  }

  /** The TLS context for outgoing connections. */
  public static SSLContext outgoing(Settings settings) {
    return outgoingIfSet(settings).orElseGet(ServerTls::jvmDefaultContext);
  }

  /**
   * The TLS context for outgoing connections; empty for the JVM's default, which is slow to load.
   */
  public static Optional<SSLContext> outgoingIfSet(Settings settings) {
    Optional<PemFile> authorities = file(settings, ConfigKey.TLS_CA_FILE);
    Optional<OutgoingTls.ClientCertificate> serverCertificate = serverCertificate(settings);
    return authorities.isPresent() || serverCertificate.isPresent()
        ? Optional.of(checked(() -> OutgoingTls.context(authorities, serverCertificate)))
        : Optional.empty();
  }

  private static SSLContext jvmDefaultContext() {
    try {
      return SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The CA certificates of tls.ca-file and of the system as PEM; empty without that file. */
  public static Optional<String> trustedPem(Settings settings) {
    return file(settings, ConfigKey.TLS_CA_FILE)
        .map(file -> checked(() -> OutgoingTls.trustedPem(file)));
  }

  /** The setting external-url. Its default has the scheme and the number of the query port. */
  public static String externalUrl(Settings settings) {
    String text = settings.text(ConfigKey.EXTERNAL_URL);
    if (!text.equals(ConfigKey.EXTERNAL_URL.defaultValue())) {
      return text;
    }
    int port = settings.address(ConfigKey.QUERY_ADDRESS).getPort();
    return scheme(settings, Port.QUERY)
        + "://localhost:"
        + (port == 0 ? URI.create(text).getPort() : port);
  }

  /** The URL scheme of a port: {@code http} or {@code https}. */
  public static String scheme(Settings settings, Port port) {
    return encryptedPorts(settings).contains(port) ? "https" : "http";
  }

  private static Set<Port> encryptedPorts(Settings settings) {
    EnumSet<Port> plain = ports(settings, ConfigKey.TLS_PLAIN_PORTS);
    return serverCertificate(settings).isPresent() ? EnumSet.complementOf(plain) : Set.of();
  }

  private static Optional<OutgoingTls.ClientCertificate> serverCertificate(Settings settings) {
    Optional<PemFile> certificate = file(settings, ConfigKey.TLS_CERTIFICATE_FILE);
    Optional<PemFile> key = file(settings, ConfigKey.TLS_KEY_FILE);
    if (certificate.isEmpty() && key.isPresent()) {
      throw new ConfigException(
          "tls.certificate-file: not set (expected: the certificate for tls.key-file)");
    }
    return certificate.map(file -> new OutgoingTls.ClientCertificate(file, key.orElse(file)));
  }

  private static Optional<PemFile> file(Settings settings, ConfigKey key) {
    String text = settings.text(key).strip();
    if (text.isEmpty()) {
      return Optional.empty();
    }
    // The message omits the value, which may be a private key.
    String problem = key.key() + ": not a path (expected: the name of a PEM file, not its content)";
    if (text.contains("-----BEGIN")) {
      throw new ConfigException(problem);
    }
    try {
      return Optional.of(new PemFile(key.key(), Path.of(text)));
    } catch (InvalidPathException e) {
      throw new ConfigException(problem);
    }
  }

  private static EnumSet<Port> ports(Settings settings, ConfigKey key) {
    EnumSet<Port> ports = EnumSet.noneOf(Port.class);
    for (String name : settings.list(key)) {
      ports.add(
          Arrays.stream(Port.values())
              .filter(port -> port.toString().equalsIgnoreCase(name))
              .findFirst()
              .orElseThrow(() ->
                  new ConfigException(
                      key.key() + ": " + name + " (expected: otlp-grpc, otlp-http or query)")));
    }
    return ports;
  }

  private static <T> T checked(Supplier<T> reading) {
    try {
      return reading.get();
    } catch (TlsFileException e) {
      throw new ConfigException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Reads the files of the ports now. Each outgoing connection reads its files itself.
   *
   * @throws ConfigException if they are unusable; the previous ones then stay in use
   */
  public void reload() {
    Optional<String> failure = tls == null ? Optional.empty() : tls.reload();
    if (failure.isPresent()) {
      throw new ConfigException(failure.get());
    }
  }

  /** The certificates in use, by their setting. Reads a file. */
  Map<String, Validity> certificates() {
    Map<String, Validity> all = new HashMap<>();
    if (tls != null) {
      all.put(ConfigKey.TLS_CERTIFICATE_FILE.key(), new Validity(tls.chain()));
      if (!certificatePorts.isEmpty()) {
        all.put(
            ConfigKey.TLS_CLIENT_CA_FILE.key(), Validity.ofAuthorities(tls.clientAuthorities()));
      }
    }
    outgoingAuthorities.ifPresent(
        file -> all.put(ConfigKey.TLS_CA_FILE.key(), Validity.ofAuthorities(file.get())));
    return all;
  }

  PortGuard guard(Port port) {
    IncomingTls incoming = tls;
    if (incoming == null || !isEncrypted(port)) {
      return PortGuard.NONE;
    }
    return new PortGuard() {
      @Override
      public void listen(ServerBuilder builder, InetSocketAddress address) {
        incoming.listen(builder, address, requestsClientCertificate(port));
        builder.childChannelPipelineCustomizer(new FailedHandshakes()::watch);
      }

      @Override
      public void protect(NettyServerBuilder builder) {
        incoming.protect(builder, requestsClientCertificate(port));
      }
    };
  }

  boolean isEncrypted(Port port) {
    return encrypted.contains(port);
  }

  boolean requestsClientCertificate(Port port) {
    return certificatePorts.contains(port);
  }

  @Override
  public void close() {
    if (tls != null) {
      tls.close();
    }
  }
}
