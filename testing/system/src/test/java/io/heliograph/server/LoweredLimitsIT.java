package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.ServerProblem;
import io.heliograph.api.v1.ShardSpec;
import io.heliograph.kafkabrokers.LocalBrokers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Restarts with lower limits, right after a rule was saved. The tenant "plain" has no rule. */
@Timeout(300)
class LoweredLimitsIT {

  private static final int TRACES = 20;

  @TempDir Path directory;

  @Test
  void shardServer_expiresOnlyDataThatNoRuleKeeps() throws Exception {
    try (LocalBrokers brokers = LocalBrokers.start(directory.resolve("kafka"), 1)) {
      ClusterFixture cluster = new ClusterFixture(brokers, directory);
      try (HeliographServer front = start(cluster, 0, "7d");
          ServerClient ruled = ServerClient.of(front);
          ServerClient plain = ServerClient.of(front, "plain")) {
        try (var _ = start(cluster, 1, "7d")) {
          ClusterFixture.changeShards(
              ruled,
              ChangeShardsRequest.newBuilder()
                  .setNow(true)
                  .addAdd(ShardSpec.newBuilder().setNumber(1))
                  .build());
          send(ruled);
          send(plain);
        }
        saveRule(ruled);

        try (var _ = start(cluster, 1, "1s")) {
          ClusterFixture.awaitAllShards(ruled);
          await()
              .atMost(TIMEOUT)
              .pollInterval(Duration.ofSeconds(1))
              .until(() -> count(plain) < TRACES);
          assertThat(count(ruled)).isEqualTo(TRACES);
        }
      }
    }
  }

  @Test
  void sizeLimit_alerts_beforeItDropsKeptData() throws Exception {
    try (HeliographServer server = RunningServer.start(directory, Map.of());
        ServerClient client = ServerClient.of(server)) {
      send(client);
      saveRule(client);
    }
    restart("1h", "will drop", TRACES);
    restart("1s", "dropped", 0);
  }

  private void restart(String delay, String text, int remaining) {
    Map<String, String> settings =
        Map.of("traces.tenant-max-size", "default=100B", "retention-rules.size-delay", delay);
    try (HeliographServer server = RunningServer.start(directory, settings);
        ServerClient client = ServerClient.of(server)) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(client.get("/api/heliograph/v1/retention/status").body())
                  .contains("traces.tenant-max-size " + text));
      assertThat(client.status().getProblemsList())
          .extracting(ServerProblem::getAlert)
          .containsExactly("HeliographKeptDataAtRisk");
      await().atMost(TIMEOUT).until(() -> count(client) == remaining);
    }
  }

  private HeliographServer start(ClusterFixture cluster, int shard, String retention) {
    String name = "shard-" + shard;
    return RunningServer.start(
        directory.resolve(name),
        cluster.settings(
            name, shard, Map.of("traces.retention", retention, "ingest-log.kafka.replicas", "1")));
  }

  private static void send(ServerClient client) throws Exception {
    String request =
        LongStream.rangeClosed(1, TRACES)
            .mapToObj(id ->
                "{\"traceId\": \"%1$032x\", \"spanId\": \"%1$016x\", \"name\": \"a\", \"startTimeUnixNano\": \"%2$d\", \"endTimeUnixNano\": \"%2$d\"}"
                    .formatted(id, ServerIT.nowUnixNanos()))
            .collect(
                Collectors.joining(
                    ",", "{\"resourceSpans\": [{\"scopeSpans\": [{\"spans\": [", "]}]}]}"));
    assertThat(
            client.post("/v1/traces", "application/json", request.getBytes(StandardCharsets.UTF_8)))
        .isEqualTo(200);
    assertThat(count(client)).isEqualTo(TRACES);
  }

  private static void saveRule(ServerClient client) throws Exception {
    String request =
        """
        {"key": {"kind": "retention-rule", "name": "all"},
         "json": "{\\"signal\\": \\"traces\\", \\"period\\": \\"7d\\"}"}
        """;
    assertThat(
            client
                .postQuery("/api/heliograph/v1/DocumentService/PutDocument", request)
                .statusCode())
        .isEqualTo(200);
  }

  private static int count(ServerClient client) {
    return client.searchTraces(Filter.getDefaultInstance()).size();
  }
}
