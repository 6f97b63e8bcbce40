package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.kafkabrokers.ReservedPorts;
import io.heliograph.testkit.tls.TestCa;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the proxy variables in real processes, because the JDK reads its proxy settings once. */
final class OutgoingProxyIT {

  private final TestCa authority = TestCa.create("theirs");
  private final Map<String, String> environment = new HashMap<>();
  private final List<Process> processes = new ArrayList<>();
  private final int port = ReservedPorts.next();

  @TempDir private Path directory;
  private MockProxy proxy;
  private QuickJava java;

  @BeforeEach
  void open() throws IOException {
    java = QuickJava.open(Files.createDirectory(directory.resolve("java")));
    proxy = new MockProxy(authority.context(authority.server("hook.test", "id.test", "s3.test")));
    environment.put("http_proxy", proxy.url());
    environment.put("HTTPS_PROXY", "http://" + proxy.url());
    environment.put("HELIOGRAPH_WARM_UP", "false");
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  @AfterEach
  void close() throws IOException, InterruptedException {
    for (Process process : processes) {
      var _ = process.destroyForcibly().waitFor();
    }
    proxy.close();
  }

  @Test
  void notificationsAndLogin_useTheProxy() throws Exception {
    environment.put("NO_PROXY", ".invalid");
    Path token = Files.writeString(directory.resolve("token"), "a1".repeat(32));
    Process server =
        start(
            Heliograph.class,
            "--data-dir=" + directory.resolve("data"),
            "--otlp-grpc-address=127.0.0.1:0",
            "--otlp-http-address=127.0.0.1:0",
            "--query-address=127.0.0.1:" + port,
            "--set=external-url=http://127.0.0.1:" + port,
            "--set=auth.enabled=true",
            "--set=auth.admin-token-file=" + token,
            "--set=auth.oidc.issuer=https://id.test",
            "--set=auth.oidc.client-id=heliograph",
            "--set=auth.oidc.roles=all=viewer:default",
            "--set=alerts.denied-destinations=denied.test,loopback");
    await()
        .atMost(Duration.ofMinutes(4))
        .until(() -> !server.isAlive() || output().contains("start_millis"));
    assertThat(server.isAlive()).as(output()).isTrue();

    assertThat(notify("http://hook.test/200")).contains("status 200");
    assertThat(notify("https://hook.test/401")).contains("status 401");
    assertThat(notify("https://blocked.test/200"))
        .contains("CONNECT failed with status 403 (through the proxy)");
    assertThat(notify("http://direct.invalid/200"))
        .contains("unknown host")
        .doesNotContain("proxy");
    assertThat(notify("http://denied.test/200")).contains("destination rejected");
    assertThat(notify("http://0x7f000001/200")).contains("destination rejected");
    var _ = send(request("/auth/login"));

    assertThat(proxy.requests)
        .containsExactly(
            "POST http://hook.test/200",
            "CONNECT hook.test:443",
            "POST /401",
            "CONNECT blocked.test:443",
            "CONNECT id.test:443",
            "GET /.well-known/openid-configuration");
    assertThat(output()).doesNotContain("SECRET");
  }

  @Test
  void objectStoreAndItsCredentialProvider_useTheProxy() throws Exception {
    environment.putAll(Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "key"));
    assertThat(verify("http://s3.test")).contains("HTTP 403");
    assertThat(verify("https://s3.test")).contains("HTTP 403");
    assertThat(proxy.requests)
        .anyMatch(request -> request.startsWith("GET http://s3.test/bucket"))
        .anyMatch(request -> request.startsWith("GET /bucket"))
        .doesNotContain("LEAKED LOGIN");

    environment.keySet().removeAll(List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"));
    // The SDK's own client would send its HTTPS requests to this closed port.
    environment.put("http_proxy", "http://127.0.0.1:" + port);
    environment.put(
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        Files.writeString(directory.resolve("jwt"), "token").toString());
    environment.put("AWS_ROLE_ARN", "arn:aws:iam::123456789012:role/test");
    environment.put("AWS_REGION", "us-east-1");
    environment.put("AWS_ENDPOINT_URL_STS", "https://sts.test");
    var _ = verify("https://s3.test");
    assertThat(proxy.requests).contains("CONNECT sts.test:443");
  }

  private String verify(String endpoint) throws IOException, InterruptedException {
    Process verify =
        start(
            Verify.class,
            "--set=object-store.url=s3://bucket/a",
            "--set=object-store.endpoint=" + endpoint);
    assertThat(verify.waitFor()).isEqualTo(2);
    return output();
  }

  private Process start(Class<?> program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(java.command(program, arguments));
    command.add("--set=tls.ca-file=" + authority.write(directory, "ca"));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("out").toFile());
    builder.environment().clear();
    builder.environment().putAll(environment);
    builder.environment().put("HOME", directory.toString());
    processes.add(builder.start());
    return processes.getLast();
  }

  private String output() throws IOException {
    return Files.readString(directory.resolve("out"));
  }

  private String notify(String url) throws IOException, InterruptedException {
    String body = "{\"unsaved\": {\"type\": \"TYPE_WEBHOOK\", \"url\": \"" + url + "\"}}";
    return send(
        request("/api/heliograph/v1/AlertService/TestReceiver")
            .header("Authorization", "Bearer " + Files.readString(directory.resolve("token")))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)));
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  private static String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }
}
