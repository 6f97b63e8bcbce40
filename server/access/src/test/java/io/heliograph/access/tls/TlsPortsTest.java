package io.heliograph.access.tls;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.heliograph.access.tls.OutgoingTls.ClientCertificate;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Handshakes between the server's ports and its own outgoing connections, on loopback. */
@Timeout(60)
final class TlsPortsTest {
  private static final InetSocketAddress FREE_PORT =
      new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0);
  private static final TestCa CA = TestCa.create("own");
  private static final TestCa OTHER_CA = TestCa.create("other");
  private static final String REFUSED = "refused";

  /** The client's preface and an empty SETTINGS frame. */
  private static final String HTTP_2_PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0";

  private final List<AutoCloseable> started = new ArrayList<>();
  private final Path directory;
  private final PemFile authority;
  private final ClientCertificate own;

  TlsPortsTest(@TempDir Path directory) {
    this.directory = directory;
    authority = new PemFile("tls.ca-file", CA.write(directory, "ca"));
    own = write(CA.server(), "server");
  }

  @AfterEach
  void stop() throws Exception {
    for (AutoCloseable one : started.reversed()) {
      one.close();
    }
  }

  private ClientCertificate write(TestCertificate certificate, String name) {
    TestCertificate.PemFiles files = certificate.write(directory, name);
    return new ClientCertificate(
        new PemFile("tls.certificate-file", files.certificate()),
        new PemFile("tls.key-file", files.key()));
  }

  private IncomingTls incoming(Optional<PemFile> clientAuthorities) {
    IncomingTls tls =
        IncomingTls.open(own.certificate(), own.key(), clientAuthorities, InstantSource.system());
    started.add(tls);
    return tls;
  }

  private int httpPort(boolean requestsCertificate) {
    ServerBuilder builder = Server.builder().service("/", (_, _) -> HttpResponse.of(200));
    incoming(Optional.of(authority)).listen(builder, FREE_PORT, requestsCertificate);
    Server server = builder.build();
    server.start().join();
    started.add(() -> Objects.requireNonNull(server.stop()));
    return server.activeLocalPort();
  }

  private int grpcPort(boolean requestsCertificate) throws IOException {
    NettyServerBuilder builder = NettyServerBuilder.forAddress(FREE_PORT);
    incoming(Optional.of(authority)).protect(builder, requestsCertificate);
    io.grpc.Server server = builder.build().start();
    started.add(server::shutdownNow);
    return server.getPort();
  }

  /** The negotiated protocol. In TLS 1.3, only a response shows that the client was accepted. */
  private static String connect(SSLContext client, int port, String protocol) throws IOException {
    try (SSLSocket socket =
        (SSLSocket) client.getSocketFactory().createSocket(FREE_PORT.getAddress(), port)) {
      SSLParameters parameters = socket.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {protocol});
      socket.setSSLParameters(parameters);
      socket.setSoTimeout(30_000);
      String request = protocol.equals("h2") ? HTTP_2_PREFACE : "GET / HTTP/1.1\r\nHost: a\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(US_ASCII));
      return socket.getInputStream().read() < 0 ? REFUSED : socket.getApplicationProtocol();
    } catch (SSLException | SocketException e) {
      return REFUSED;
    }
  }

  @Test
  void ports_negotiate_their_protocols_with_a_client_that_has_no_certificate() throws IOException {
    int http = httpPort(false);

    assertThat(connect(CA.context(), http, "http/1.1")).isEqualTo("http/1.1");
    assertThat(connect(CA.context(), http, "h2")).isEqualTo("h2");
    assertThat(connect(CA.context(), grpcPort(false), "h2")).isEqualTo("h2");
  }

  @Test
  void mutual_tls_admits_only_certificates_of_the_client_ca() throws IOException {
    SSLContext peer = OutgoingTls.context(Optional.of(authority), Optional.of(own));
    // This CA has the trusted one's name, or the client would not send its certificate.
    SSLContext stranger = CA.context(TestCa.create("own").client("stranger"));

    for (int port : List.of(httpPort(true), grpcPort(true))) {
      assertThat(connect(peer, port, "h2")).isEqualTo("h2");
      assertThat(connect(stranger, port, "h2")).isEqualTo(REFUSED);
      assertThat(connect(CA.context(), port, "h2")).isEqualTo(REFUSED);
    }
  }

  @Test
  void port_without_a_client_ca_cannot_request_certificates() {
    ServerContexts contexts =
        new ServerContexts(List.of(own.certificate().read(), own.key().read()));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> contexts.of(true))
        .withMessageContaining("at least one CA certificate is required");
  }

  @Test
  void outgoing_connection_uses_the_latest_usable_files() throws IOException {
    int port = grpcPort(true);
    PemFile trusted = new PemFile("tls.ca-file", OTHER_CA.write(directory, "trusted"));
    SSLContext client =
        OutgoingTls.context(Optional.of(trusted), Optional.of(write(CA.client("a"), "client")));
    assertThat(connect(client, port, "h2")).as("an unknown server").isEqualTo(REFUSED);

    CA.write(directory, "trusted");
    assertThat(connect(client, port, "h2")).isEqualTo("h2");
    Files.writeString(trusted.path(), "-----BEGIN CERT");
    assertThat(connect(client, port, "h2")).as("a truncated CA file").isEqualTo("h2");

    var _ = write(OTHER_CA.client("a"), "client");
    assertThat(connect(client, port, "h2")).as("a new client certificate").isEqualTo(REFUSED);
  }

  @Test
  void outgoing_engine_verifies_the_host_name() {
    SSLEngine engine =
        OutgoingTls.context(Optional.empty(), Optional.of(own)).createSSLEngine("localhost", 1);

    assertThat(engine.getUseClientMode()).isTrue();
    assertThat(engine.getSSLParameters().getEndpointIdentificationAlgorithm()).isEqualTo("HTTPS");
  }

  @Test
  void ca_file_adds_to_the_certificates_of_the_system() {
    String[] blocks = OutgoingTls.trustedPem(authority).split("(?=-----BEGIN)");

    assertThat(blocks).hasSizeGreaterThan(1);
    assertThat(new Pem(authority, blocks[0]).certificates()).containsExactly(CA.certificate());
  }

  @Test
  void missing_or_oversized_file_is_reported_with_its_setting() throws IOException {
    Files.write(authority.path(), new byte[(4 << 20) + 1]);
    assertThatThrownBy(() -> incoming(Optional.of(authority)))
        .hasMessageStartingWith("tls.ca-file: " + authority.path() + " is too large");

    Files.delete(own.key().path());
    assertThatThrownBy(() -> incoming(Optional.empty()))
        .hasMessageStartingWith("tls.key-file: " + own.key().path() + " does not exist");
  }
}
