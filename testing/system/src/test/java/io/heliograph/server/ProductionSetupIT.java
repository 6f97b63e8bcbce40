package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static io.heliograph.server.TestJson.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import com.google.common.collect.Streams;
import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.server.config.Settings;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * The Compose file and the settings of docs/cluster.md. Docker Compose validates the file against
 * the Compose specification, which needs no engine; the servers then run in this process.
 */
@Timeout(300)
class ProductionSetupIT {

  private static final Path FILES = Path.of("../../docs/production").toAbsolutePath().normalize();
  private static final String IMAGE = "heliograph:test";
  private static final String KEYS = "/etc/heliograph/keys";
  private static final TestCa AUTHORITY = TestCa.create("servers");

  private static JsonNode services;

  @BeforeAll
  static void validate() throws IOException, InterruptedException {
    ProcessBuilder config =
        new ProcessBuilder("docker-compose", "--profile", "cli", "config", "--format", "json")
            .directory(FILES.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    config.environment().put("HELIOGRAPH_IMAGE", IMAGE);
    Process process;
    try {
      process = config.start();
    } catch (IOException e) {
      process = abort("no docker-compose");
    }
    byte[] model = process.getInputStream().readAllBytes();
    assertThat(process.waitFor()).as("the status of docker-compose config").isZero();
    services = JSON.readTree(model).required("services");
  }

  @Test
  void each_server_has_its_own_address_and_volume_and_finds_the_brokers() {
    assertThat(servers()).containsOnlyKeys("front-a", "front-b", "shard-1-a", "shard-1-b");
    List<String> brokers =
        services.findValuesAsString("KAFKA_ADVERTISED_LISTENERS").stream()
            .map(listener -> URI.create(listener).getAuthority())
            .toList();

    servers()
        .forEach((name, server) -> {
          Settings settings = settings(server, configFile(server), Map.of());
          assertThat(settings.text(ConfigKey.CLUSTER_NAME)).isEqualTo(name);
          assertThat(settings.text(ConfigKey.CLUSTER_ADDRESS))
              .isEqualTo("https://" + name + ":4319");
          assertThat(settings.list(ConfigKey.KAFKA_BROKERS)).hasSize(3).hasSameElementsAs(brokers);
          assertThat(source(server, "/var/lib/heliograph")).isEqualTo(name);
          assertThat(Path.of(source(server, KEYS))).isEqualTo(FILES.resolve("keys"));
        });
  }

  /** Replaces only what belongs to the containers: paths, ports, the brokers and the bucket. */
  @Test
  void servers_of_both_shards_start_with_the_settings(@TempDir Path directory) throws Exception {
    Path keys = writeKeys(directory.resolve("keys"));
    try (Closeables open = new Closeables();
        HttpClient http = HttpClient.newBuilder().sslContext(AUTHORITY.context()).build()) {
      LocalBrokers brokers = open.add(LocalBrokers.start(directory.resolve("kafka"), 1));
      Map<String, String> local = new HashMap<>();
      local.put("ingest-log.kafka.brokers", brokers.addresses().getFirst());
      local.put("ingest-log.kafka.replicas", "1");
      local.put("object-store.url", directory.resolve("bucket").toString());
      List.of("otlp-grpc", "otlp-http", "query")
          .forEach(port -> local.put(port + "-address", "127.0.0.1:0"));

      for (String name : List.of("front-a", "shard-1-a")) {
        JsonNode service = services.required(name);
        String yaml = Files.readString(configFile(service)).replace(KEYS, keys.toString());
        Path config = Files.writeString(directory.resolve(name + ".yaml"), yaml);
        local.put("data-dir", directory.resolve(name).toString());
        int port = open.add(HeliographServer.start(settings(service, config, local))).queryPort();

        await().atMost(TIMEOUT).until(() -> status(http, port, "/readyz/queries") == 200);
        assertThat(status(http, port, "/readyz")).isEqualTo(200);
        assertThat(status(http, port, "/metrics")).isEqualTo(401);
      }
      assertThat(directory.resolve("bucket/shard-1")).isNotEmptyDirectory();
    }
  }

  private static Map<String, JsonNode> servers() {
    Map<String, JsonNode> servers = new TreeMap<>();
    services.properties().stream()
        .filter(service -> service.getValue().path("command").path(0).asString().equals("run"))
        .forEach(service -> servers.put(service.getKey(), service.getValue()));
    return servers;
  }

  private static Settings settings(JsonNode server, Path config, Map<String, String> overrides) {
    Map<String, String> environment = new HashMap<>();
    server
        .required("environment")
        .properties()
        .forEach(variable -> environment.put(variable.getKey(), variable.getValue().asString()));
    return Settings.resolve(Optional.of(config), environment, overrides);
  }

  /** The file that is mounted at the path after {@code run --config}. */
  private static Path configFile(JsonNode server) {
    assertThat(server.required("command").path(1).asString()).isEqualTo("--config");
    return Path.of(source(server, server.required("command").path(2).asString()));
  }

  private static String source(JsonNode service, String mountPoint) {
    return Streams.stream(service.required("volumes"))
        .filter(volume -> volume.path("target").asString().equals(mountPoint))
        .map(volume -> volume.required("source").asString())
        .findFirst()
        .orElseThrow(() -> new AssertionError("nothing is mounted at " + mountPoint));
  }

  private static Path writeKeys(Path keys) throws IOException {
    Files.createDirectory(keys);
    List<String> names =
        List.of(
            "admin.token",
            "cluster.token",
            "secrets.key",
            "redaction.key",
            "s3.access-key-id",
            "s3.secret-key");
    for (String name : names) {
      Files.writeString(
          keys.resolve(name), HexFormat.of().toHexDigits(name.hashCode()).repeat(8) + "\n");
    }
    TestCertificate certificate = AUTHORITY.server();
    Files.writeString(keys.resolve("tls.crt"), certificate.certificatePem());
    Files.writeString(keys.resolve("tls.key"), certificate.keyPem());
    Files.writeString(keys.resolve("ca.crt"), AUTHORITY.certificatePem());
    return keys;
  }

  private static int status(HttpClient http, int port, String path) throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + port + path)).build();
    return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
  }
}
