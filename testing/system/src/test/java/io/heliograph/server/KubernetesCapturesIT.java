package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.io.Resources;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.RemoteWrite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays telemetry that was captured from the cluster of {@link KubernetesIT}, moved in time so
 * that it ends now.
 */
@Timeout(300)
class KubernetesCapturesIT {

  private static final Pattern SECONDS = Pattern.compile("(?<=UnixNano\":\")\\d{10}");
  private static final Pattern SAMPLE = Pattern.compile("(\\w+)(.*) (\\S+) (\\d+)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]+)\"");

  private HeliographServer server;
  private Instant end;
  private long shiftSeconds;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    server = RunningServer.start(directory);
    long capturedEnd =
        SECONDS
            .matcher(lines("collector-metrics.jsonl").getLast())
            .results()
            .mapToLong(time -> Long.parseLong(time.group()))
            .max()
            .orElseThrow();
    end = Instant.now();
    shiftSeconds = end.getEpochSecond() - capturedEnd - 1;
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void both_families_of_metrics_show_the_faults_and_not_the_healthy_changes() throws Exception {
    try (ServerClient collector = ServerClient.of(server, "collector");
        ServerClient prometheus = ServerClient.of(server, "default")) {
      send(collector, "collector", "logs");
      send(collector, "collector", "metrics");
      List<PrometheusSeries> samples =
          lines("kube-state-metrics.txt").stream().map(this::sample).toList();
      assertThat(prometheus.remoteWrite(RemoteWrite.snappy(RemoteWrite.version1(samples))))
          .isEqualTo(204);

      List<KubernetesScenario> tenants =
          List.of(new KubernetesScenario(collector), new KubernetesScenario(prometheus));
      tenants.getFirst().assertEventsOfPods(end);
      for (KubernetesScenario tenant : tenants) {
        tenant.assertFaults(end);
      }
      for (KubernetesScenario tenant : tenants) {
        for (int ago = 0; ago < 600; ago += 30) {
          tenant.assertNoOtherState(end.minusSeconds(ago));
        }
        await()
            .atMost(Duration.ofMinutes(3))
            .pollInterval(Duration.ofSeconds(1))
            .untilAsserted(tenant::assertIncidents);
      }
    }
  }

  @Test
  void events_of_each_receiver_have_a_severity_a_summary_and_a_pattern() throws Exception {
    for (String tenant : KubernetesScenario.EVENT_TENANTS) {
      try (ServerClient client = ServerClient.of(server, tenant)) {
        send(client, tenant, "logs");
        new KubernetesScenario(client).assertEvents();
      }
    }
  }

  private void send(ServerClient client, String tenant, String signal) throws Exception {
    for (String line : lines(tenant + "-" + signal + ".jsonl")) {
      String moved =
          SECONDS
              .matcher(line)
              .replaceAll(time -> Long.toString(Long.parseLong(time.group()) + shiftSeconds));
      assertThat(client.post("/v1/" + signal, "application/json", moved.getBytes(UTF_8)))
          .isEqualTo(200);
    }
  }

  private PrometheusSeries sample(String line) {
    Matcher sample = SAMPLE.matcher(line);
    assertThat(sample.matches()).as(line).isTrue();
    Map<String, String> labels =
        new TreeMap<>(
            Map.of(
                "__name__",
                sample.group(1),
                "job",
                "kube-state-metrics",
                "instance",
                "127.0.0.1:8080"));
    LABEL
        .matcher(sample.group(2))
        .results()
        .forEach(label -> labels.put(label.group(1), label.group(2)));
    long unixMillis = Long.parseLong(sample.group(4)) + 1_000 * shiftSeconds;
    return PrometheusSeries.of(
        labels,
        new PrometheusSeries.Sample(
            unixMillis, 0, Double.doubleToLongBits(Double.parseDouble(sample.group(3)))));
  }

  private static List<String> lines(String name) throws IOException {
    try (InputStream in =
        new GZIPInputStream(Resources.getResource("kubernetes/" + name + ".gz").openStream())) {
      return new String(in.readAllBytes(), UTF_8).lines().toList();
    }
  }
}
