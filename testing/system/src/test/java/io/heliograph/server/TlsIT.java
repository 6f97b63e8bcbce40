package io.heliograph.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import io.heliograph.server.access.Port;
import io.heliograph.server.config.ConfigException;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Tests TLS on the three ports with the JDK's TLS client. */
final class TlsIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final TestCa AUTHORITY = TestCa.create("servers");
  private static final byte[] PREFACE_AND_SETTINGS =
      "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\4\0\0\0\0\0".getBytes(ISO_8859_1);
  private static final byte[] PING = hex("000008060000000000" + "0000000000000000");

  @TempDir private static Path shared;
  private static HeliographServer server;

  @TempDir private Path directory;
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
            warnings.add(
                event.getFormattedMessage() + (event.getThrowableProxy() == null ? "" : " THROWN"));
          }
        }
      };

  @BeforeAll
  static void start() {
    TestCertificate.PemFiles files = AUTHORITY.intermediate("below").server().write(shared, "own");
    server = start(shared, files, Map.of());
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @BeforeEach
  void listen() {
    appender.start();
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).addAppender(appender);
  }

  @AfterEach
  void stopListening() {
    ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).detachAppender(appender);
  }

  @ParameterizedTest
  @EnumSource
  void everyPort_speaksBothVersions_withAlpn(Port port) throws IOException {
    for (String version : List.of("TLSv1.2", "TLSv1.3")) {
      try (SSLSocket socket = http2(server, port, AUTHORITY.context(), version)) {
        assertThat(socket.getSession().getProtocol()).isEqualTo(version);
        assertThat(socket.getApplicationProtocol()).isEqualTo("h2");
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void httpPorts_respond(HttpClient.Version version) throws Exception {
    try (HttpClient client =
        HttpClient.newBuilder().version(version).sslContext(AUTHORITY.context()).build()) {
      for (HttpRequest request :
          List.of(
              HttpRequest.newBuilder(url(server.queryPort(), "/livez")).build(),
              HttpRequest.newBuilder(url(server.otlpHttpPort(), "/v1/traces"))
                  .header("Content-Type", "application/x-protobuf")
                  .POST(HttpRequest.BodyPublishers.ofByteArray(request(100_000).toByteArray()))
                  .build())) {
        HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.version()).isEqualTo(version);
      }
    }
  }

  @Test
  void grpcClient_exports_andKeepsNothingOfARequestThatIsRejectedHalfWay() throws Exception {
    ManagedChannel channel =
        Grpc.newChannelBuilderForAddress(
                "127.0.0.1",
                server.otlpGrpcPort(),
                TlsChannelCredentials.newBuilder()
                    .trustManager(
                        new ByteArrayInputStream(AUTHORITY.certificatePem().getBytes(ISO_8859_1)))
                    .build())
            .build();
    try {
      Metadata rejected = new Metadata();
      rejected.put(Metadata.Key.of("x-scope-orgid", Metadata.ASCII_STRING_MARSHALLER), "a/b");
      TraceServiceGrpc.TraceServiceBlockingStub traces = TraceServiceGrpc.newBlockingStub(channel);

      assertThatThrownBy(() ->
              traces
                  .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(rejected))
                  .export(request(8 << 20)))
          .hasMessageStartingWith("INVALID_ARGUMENT");
      assertThat(traces.export(request(2 << 20)).hasPartialSuccess()).isFalse();

      assertThat(channel.shutdown().awaitTermination(30, TimeUnit.SECONDS)).isTrue();
    } finally {
      channel.shutdownNow();
    }
  }

  /** Java no longer speaks it, so this is the ClientHello of RFC 4346 with usual suites. */
  @ParameterizedTest
  @EnumSource
  void tls11_getsTheAlertProtocolVersion(Port port) throws IOException {
    String hello = "0302" + "11".repeat(32) + "00" + "0006c009c013002f" + "0100";
    String curves = "000e" + "000a000400020017" + "000b00020100";
    try (Socket socket = connect(server, port)) {
      socket.getOutputStream().write(hex("1603010041" + "0100003d" + hello + curves));

      assertThat(HexFormat.of().formatHex(socket.getInputStream().readAllBytes()))
          .matches("15030.00020246");
    }
  }

  @Test
  void plainText_isRejected_inOneLineAPort_thatHasNothingOfTheRequest() throws IOException {
    TestCertificate.PemFiles files = AUTHORITY.server().write(directory, "own");
    try (HeliographServer own = start(directory, files, Map.of())) {
      warnings.clear();
      for (int i = 0; i < 3; i++) {
        for (Port port : Port.values()) {
          try (Socket socket = connect(own, port)) {
            socket.getOutputStream().write(get());
            assertThat(rest(socket)).doesNotContain("HTTP");
          }
        }
      }
    }

    assertThat(warnings)
        .hasSize(3)
        .allMatch(
            line -> line.matches("TLS handshake of .* failed: the client sent plaintext \\(.*\\)"));
  }

  /** Of an unknown type, which HTTP/2 ignores: nothing but the budget of frames objects. */
  @Test
  void floodOfEmptyFrames_isCutOff() throws IOException {
    try (SSLSocket socket = http2(server, Port.OTLP_GRPC, AUTHORITY.context(), "TLSv1.3")) {
      socket.getOutputStream().write(hex("000000770000000000".repeat(500)));
      ping(socket);

      assertThatThrownBy(
              () -> {
                socket.getOutputStream().write(hex("000000770000000000".repeat(1_000)));
                ping(socket);
              })
          .isInstanceOf(IOException.class)
          .isNotInstanceOf(SocketTimeoutException.class);
    }
  }

  /** Closed after 10 s (idle connections: 90 s), though a handshake exceeds the byte minimum. */
  @Test
  void handshakeAlone_doesNotKeepAConnection_butARequestDoes() throws IOException {
    try (SSLSocket begun = http2(server, Port.OTLP_GRPC, AUTHORITY.context(), "TLSv1.3");
        SSLSocket grpc = handshake(server, Port.OTLP_GRPC, AUTHORITY.context(), "TLSv1.3");
        SSLSocket http = handshake(server, Port.OTLP_HTTP, AUTHORITY.context(), "TLSv1.3")) {
      var _ = rest(grpc);
      var _ = rest(http);
      ping(begun);
    }
  }

  @Test
  void clientCertificates_areRequiredOnTheListedPorts_andPlainPortsStayPlain() throws IOException {
    TestCa clients = TestCa.create("clients");
    Instant now = Instant.now();
    TestCertificate rsa =
        AUTHORITY.server("RSA", now.minusSeconds(86_400), now.plusSeconds(3_600), "127.0.0.1");
    Path both = Files.writeString(directory.resolve("both"), rsa.keyPem() + rsa.certificatePem());
    Map<String, String> keys =
        Map.of(
            "tls.certificate-file",
            both.toString(),
            "tls.client-ca-file",
            clients.write(directory, "clients").toString(),
            "tls.client-certificate-ports",
            "otlp-grpc",
            "tls.plain-ports",
            "query");
    try (HeliographServer own = RunningServer.start(directory.resolve("data"), keys)) {
      assertThat(warnings).anyMatch(line -> line.contains("\"CN=127.0.0.1\" expires at"));
      assertThat(admits(own, Port.OTLP_GRPC, AUTHORITY.context(clients.client("a")))).isTrue();
      assertThat(admits(own, Port.OTLP_GRPC, AUTHORITY.context())).isFalse();
      assertThat(admits(own, Port.OTLP_HTTP, AUTHORITY.context())).isTrue();
      try (Socket plain = connect(own, Port.QUERY)) {
        plain.getOutputStream().write(get());
        assertThat(rest(plain)).startsWith("HTTP/1.1 200");
      }
    }
  }

  /** The files lie as Kubernetes mounts a secret. */
  @Test
  void changedFiles_applyToNewConnections_andOpenOnesContinue() throws IOException {
    TestCa oldClients = TestCa.create("clients");
    TestCa newClients = TestCa.create("new clients");
    TestCertificate first = AUTHORITY.server();
    TestCertificate second = AUTHORITY.server();
    SSLContext oldClient = AUTHORITY.context(oldClients.client("old"));
    SSLContext newClient = AUTHORITY.context(newClients.client("new"));
    SSLContext forger = AUTHORITY.context(TestCa.create("clients").client("old"));
    mount("v1", first, oldClients);
    for (String name : List.of("tls.crt", "tls.key", "ca.crt")) {
      Files.createSymbolicLink(directory.resolve(name), Path.of("..data", name));
    }
    List<SSLSocket> open = new ArrayList<>();
    try (HeliographServer own =
        start(
            directory,
            new TestCertificate.PemFiles(
                directory.resolve("tls.crt"), directory.resolve("tls.key")),
            Map.of("tls.client-ca-file", directory.resolve("ca.crt").toString()))) {
      for (Port port : Port.values()) {
        assertThat(admits(own, port, AUTHORITY.context())).isFalse();
        assertThat(admits(own, port, forger)).isFalse();
        assertThat(admits(own, port, newClient)).isFalse();
        assertThat(admits(own, port, oldClient)).isTrue();
      }

      mount("v2", new TestCertificate(first.key(), second.chain()), newClients);
      await().atMost(TIMEOUT).until(() -> warnings.toString().contains("does not match"));
      for (Port port : Port.values()) {
        open.add(http2(own, port, oldClient, "TLSv1.3"));
        assertThat(open.getLast().getSession().getPeerCertificates())
            .containsExactly(first.certificate());
      }

      mount("v3", second, newClients);
      await()
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .untilAsserted(() -> http2(own, Port.QUERY, newClient, "TLSv1.3").close());
      for (SSLSocket socket : open) {
        ping(socket);
        socket.close();
      }
      for (Port port : Port.values()) {
        try (SSLSocket socket = http2(own, port, newClient, "TLSv1.3")) {
          assertThat(socket.getSession().getPeerCertificates())
              .containsExactly(second.certificate());
        }
        assertThat(admits(own, port, oldClient)).as("by resuming at %s", port).isFalse();
      }
    }
    assertThat(warnings).filteredOn(line -> line.contains("does not match")).hasSize(1);
    assertThat(warnings).noneMatch(line -> line.endsWith("THROWN"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "tls.certificate-file | no.crt | tls.certificate-file: no.crt does not exist",
        "tls.ca-file | no.crt | tls.ca-file: no.crt does not exist",
        "tls.key-file | no.key | tls.certificate-file: not set",
        "tls.key-file | -----BEGIN PRIVATE KEY----- | tls.key-file: not a path",
        "tls.client-ca-file | no.crt | tls.client-ca-file: set, but no port would require a client certificate",
        "tls.plain-ports | ui | tls.plain-ports: ui (expected: otlp-grpc, otlp-http or query)"
      })
  void badSetting_stopsTheStart(String key, String value, String message) {
    assertThatThrownBy(() -> RunningServer.start(directory, Map.of(key, value)))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(message);
  }

  private void mount(String version, TestCertificate own, TestCa clients) throws IOException {
    own.write(directory.resolve(version), "tls");
    clients.write(directory.resolve(version), "ca");
    Path link = Files.createSymbolicLink(directory.resolve("..data_tmp"), Path.of(version));
    Files.move(link, directory.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static HeliographServer start(
      Path directory, TestCertificate.PemFiles files, Map<String, String> others) {
    Map<String, String> keys = new HashMap<>(others);
    keys.put("tls.certificate-file", files.certificate().toString());
    keys.put("tls.key-file", files.key().toString());
    return RunningServer.start(directory.resolve("data"), keys);
  }

  /** The same in both versions, or an error. */
  private static boolean admits(HeliographServer server, Port port, SSLContext client)
      throws SocketTimeoutException {
    List<Boolean> outcomes = new ArrayList<>();
    for (String version : List.of("TLSv1.2", "TLSv1.3")) {
      try (SSLSocket _ = http2(server, port, client, version)) {
        outcomes.add(true);
      } catch (SocketTimeoutException e) {
        throw e;
      } catch (IOException e) {
        outcomes.add(false);
      }
    }
    assertThat(outcomes.getLast()).isEqualTo(outcomes.getFirst());
    return outcomes.getFirst();
  }

  /** A connection on which the server has responded. */
  private static SSLSocket http2(
      HeliographServer server, Port port, SSLContext client, String version) throws IOException {
    SSLSocket socket = handshake(server, port, client, version);
    try {
      socket.getOutputStream().write(PREFACE_AND_SETTINGS);
      // With these it is as long as the beginning of a request.
      socket.getOutputStream().write(hex("000020770000000000" + "00".repeat(32)));
      ping(socket);
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  private static SSLSocket handshake(
      HeliographServer server, Port port, SSLContext client, String version) throws IOException {
    Socket plain = connect(server, port);
    SSLSocket socket =
        (SSLSocket)
            client.getSocketFactory().createSocket(plain, "127.0.0.1", plain.getPort(), true);
    SSLParameters parameters = socket.getSSLParameters();
    parameters.setProtocols(new String[] {version});
    parameters.setApplicationProtocols(new String[] {"h2"});
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    socket.setSSLParameters(parameters);
    socket.startHandshake();
    return socket;
  }

  private static Socket connect(HeliographServer server, Port port) throws IOException {
    int number =
        switch (port) {
          case OTLP_GRPC -> server.otlpGrpcPort();
          case OTLP_HTTP -> server.otlpHttpPort();
          case QUERY -> server.queryPort();
        };
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), number);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    socket.setTcpNoDelay(true);
    return socket;
  }

  /** Returns once the server has responded. */
  private static void ping(Socket socket) throws IOException {
    socket.getOutputStream().write(PING);
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int lengthAndType;
    do {
      lengthAndType = in.readInt();
      in.skipNBytes(5 + (lengthAndType >>> 8));
    } while ((lengthAndType & 0xff) != 0x6);
  }

  /** Returns when the server has closed the connection. */
  private static String rest(Socket socket) throws IOException {
    return new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
  }

  private static byte[] get() {
    return "GET /livez HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n"
        .getBytes(ISO_8859_1);
  }

  private static ExportTraceServiceRequest request(int bytes) {
    return ExportTraceServiceRequest.newBuilder()
        .addResourceSpans(ResourceSpans.newBuilder().setSchemaUrl("x".repeat(bytes)))
        .build();
  }

  private static URI url(int port, String path) {
    return URI.create("https://127.0.0.1:" + port + path);
  }

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits);
  }
}
