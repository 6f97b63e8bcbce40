package io.heliograph.server;

import static org.awaitility.Awaitility.await;

import io.heliograph.testkit.Repository;
import io.heliograph.testkit.ThirdPartyData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real control plane, the Collector and kube-state-metrics report faults in real time. See {@code
 * testing/kubernetes/README.md}.
 */
@Timeout(1_500)
class KubernetesIT {

  private static final List<String> PROGRAMS =
      List.of(
          "otelcol-k8s",
          "kube-state-metrics",
          "prometheus",
          "etcd",
          "kube-apiserver",
          "kube-controller-manager",
          "kube-scheduler",
          "kubectl",
          "helm",
          "openssl",
          "python3");

  /** Has the logs of the programs. */
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  @Test
  void faults_open_incidents_and_healthy_changes_do_not() throws Exception {
    for (String program : PROGRAMS) {
      var _ = Programs.installed(program);
    }
    Path chart = ThirdPartyData.resolve("conformance/collector-chart");
    try (HeliographServer server = RunningServer.start(directory.resolve("data"))) {
      Process scenario = start(chart, server);
      try {
        await()
            .atMost(Duration.ofMinutes(20))
            .pollInterval(Duration.ofSeconds(15))
            .failFast(
                "the scenario ended; see " + directory.resolve("scenario.log"),
                () -> !scenario.isAlive())
            .untilAsserted(() -> assertResults(server));
      } finally {
        scenario.destroy();
        scenario.waitFor();
      }
    }
  }

  private Process start(Path chart, HeliographServer server) throws IOException {
    return new ProcessBuilder(
            "python3",
            "-B",
            Repository.resolve("testing/kubernetes/scenario.py").toString(),
            chart.toAbsolutePath().toString(),
            "http://127.0.0.1:" + server.otlpGrpcPort(),
            "http://127.0.0.1:" + server.queryPort())
        .directory(Files.createDirectory(directory.resolve("cluster")).toFile())
        .redirectErrorStream(true)
        .redirectOutput(directory.resolve("scenario.log").toFile())
        .start();
  }

  private static void assertResults(HeliographServer server) throws Exception {
    for (String tenant : KubernetesScenario.METRIC_TENANTS) {
      try (ServerClient client = ServerClient.of(server, tenant)) {
        new KubernetesScenario(client).assertFaults(Instant.now());
        new KubernetesScenario(client).assertIncidents();
      }
    }
    for (String tenant : KubernetesScenario.EVENT_TENANTS) {
      try (ServerClient client = ServerClient.of(server, tenant)) {
        new KubernetesScenario(client).assertEvents();
      }
    }
  }
}
