package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ShardSpec;
import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.RemoteWrite;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The stored points are exactly those that the responses report as written. */
@Timeout(300)
class SeriesLimitIT {
  private static final int LIMIT = 1_000;
  private static final int BATCH = 70;
  private static final Map<String, String> SETTINGS = Map.of("metrics.max-series", "" + LIMIT);

  private final long now = System.currentTimeMillis();
  private final Closeables open = new Closeables();
  private final HttpClient sender = open.add(HttpClient.newHttpClient());

  @AfterEach
  void stop() {
    open.close();
  }

  @Test
  void onlyRequestsNearTheLimit_waitForTheStore(@TempDir Path data) {
    try (HeldStores held = new HeldStores()) {
      HeliographServer server = open.add(RunningServer.start(data, SETTINGS, held));
      int fitting = LIMIT / BATCH;
      assertThat(writeAll(List.of(server), "a", fitting)).isEqualTo(fitting * BATCH);

      CompletableFuture<HttpResponse<String>> last = write(server, "a", fitting);
      held.release();
      assertThat(last.join().statusCode()).isEqualTo(400);
      assertThat(last.join().body()).contains("50 rejected", "'wide'", "metrics.max-series");
      assertThat(written(last.join())).isEqualTo(20);
    }
  }

  @Test
  void concurrentExporters_fillTheLimitExactly_andARestartKeepsIt(@TempDir Path data) {
    try (HeliographServer server = RunningServer.start(data, SETTINGS)) {
      assertThat(writeAll(List.of(server), "a", 40)).isEqualTo(LIMIT);
    }
    HeliographServer server = open.add(RunningServer.start(data, SETTINGS));
    assertThat(writeAll(List.of(server), "a", 50)).as("with retries").isEqualTo(LIMIT);
    requireStored(server, "a", LIMIT);
  }

  @Test
  void frontServersAndReceivers_reportTheVerdictsOfAllShards(@TempDir Path data) {
    LocalBrokers brokers = open.add(LocalBrokers.start(data.resolve("kafka"), 1));
    ClusterFixture cluster = new ClusterFixture(brokers, data);
    HeliographServer front = start(cluster, "front", "cluster.shard", "0");
    List<HeliographServer> servers =
        List.of(front, start(cluster, "receiver", "cluster.role", "receiver"));
    int unsharded = writeAll(servers, "a", 40);
    assertThat(unsharded).isBetween(LIMIT, 2 * LIMIT);
    requireStored(front, "a", unsharded);

    start(cluster, "one", "cluster.shard", "1");
    ServerClient client = open.add(ServerClient.of(front));
    ClusterFixture.changeShards(
        client,
        ChangeShardsRequest.newBuilder()
            .addAdd(ShardSpec.newBuilder().setNumber(1))
            .setNow(true)
            .build());
    ClusterFixture.awaitAllShards(client);
    int sharded = writeAll(servers, "b", 60);
    assertThat(sharded).isBetween(LIMIT / 2, 2 * LIMIT);
    requireStored(front, "b", sharded);
  }

  private HeliographServer start(ClusterFixture cluster, String name, String key, String value) {
    return open.add(
        cluster.start(
            name,
            Map.of(
                key, value, "metrics.max-series", "" + LIMIT, "ingest-log.kafka.replicas", "1")));
  }

  private void requireStored(HeliographServer server, String tenant, int points) {
    ServerClient client = open.add(ServerClient.of(server, tenant));
    await()
        .atMost(Duration.ofSeconds(60))
        .untilAsserted(() ->
            assertThat(FloatHistograms.query(client, "sum(count_over_time(wide[1h]))").toString())
                .contains(",\"" + points + "\"]"));
  }

  /**
   * Sends batches at once, and returns the number of written samples. A server that cannot reach a
   * new shard yet responds with 503, which an exporter retries.
   */
  private int writeAll(List<HeliographServer> servers, String tenant, int batches) {
    IntFunction<CompletableFuture<HttpResponse<String>>> send =
        batch -> write(servers.get(batch % servers.size()), tenant, batch);
    List<CompletableFuture<HttpResponse<String>>> responses =
        IntStream.range(0, batches).mapToObj(send).toList();
    return IntStream.range(0, batches)
        .mapToObj(batch ->
            responses.get(batch).join().statusCode() != 503
                ? responses.get(batch).join()
                : await()
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> send.apply(batch).join(), retry -> retry.statusCode() != 503))
        .mapToInt(SeriesLimitIT::written)
        .sum();
  }

  private static int written(HttpResponse<String> response) {
    int samples =
        Integer.parseInt(
            response.headers().firstValue("x-prometheus-remote-write-samples-written").orElse(""));
    assertThat(response.statusCode()).as(response.body()).isEqualTo(samples == BATCH ? 204 : 400);
    return samples;
  }

  /** Each series has a target of its own, so that every shard gets a part of the batch. */
  private CompletableFuture<HttpResponse<String>> write(
      HeliographServer server, String tenant, int batch) {
    PrometheusSeries.Sample sample = new PrometheusSeries.Sample(now, 0, 0);
    List<PrometheusSeries> series =
        IntStream.range(batch * BATCH, (batch + 1) * BATCH)
            .mapToObj(
                i -> PrometheusSeries.of(Map.of("__name__", "wide", "instance", "" + i), sample))
            .toList();
    return sender.sendAsync(
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.queryPort() + "/prometheus/api/v1/write"))
            .version(HttpClient.Version.HTTP_1_1)
            .header("Content-Type", "application/x-protobuf")
            .header("X-Scope-OrgID", tenant)
            .POST(
                HttpRequest.BodyPublishers.ofByteArray(
                    RemoteWrite.snappy(RemoteWrite.version1(series))))
            .build(),
        HttpResponse.BodyHandlers.ofString());
  }
}
