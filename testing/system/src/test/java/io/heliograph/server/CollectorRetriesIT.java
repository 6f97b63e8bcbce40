package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.ShardSpec;
import io.heliograph.kafkabrokers.ReservedPorts;
import io.heliograph.objectstore.s3.LocalS3;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.Rounds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A Collector with the default timeout, retries and queue sends to a cluster that fails in several
 * ways. Every API must count each item once. Three brokers, two front servers, a shard server, the
 * S3 server and the Collector are separate processes; their logs are kept if the test fails.
 */
@EnabledIfSystemProperty(named = Rounds.PROPERTY, matches = "true")
@Timeout(1500)
class CollectorRetriesIT {

  private static final String SERVICE = "gateway";
  private static final String SLO =
      "{\"title\": \"Orders\", \"service\": \"gateway\", \"requests\": {}, \"targetPercent\": 99}";

  private static final String NO_METADATA = "-D" + LocalS3.NO_METADATA_PROPERTY + "=true";

  /** The Collector drops a request after this time. */
  private static final Duration RETRY_PERIOD = Duration.ofMinutes(5);

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path directory;

  private final Closeables open = new Closeables();
  private final Map<String, String> common = new HashMap<>();
  private QuickJava java;
  private BrokerProcesses brokers;
  private ClusterFixture cluster;
  private ServerProcess front;
  private ServerProcess otherFront;
  private ServerProcess shard;
  private CollectorProcess collector;

  /** Its query port is that of the Collector's own metrics. */
  private ServerClient collectorClient;

  @BeforeEach
  void startCluster() throws Exception {
    var _ = CollectorProcess.program();
    var _ = Programs.installed("versitygw");
    java = QuickJava.open(directory.resolve("java"));
    brokers = open.add(new BrokerProcesses(java, directory.resolve("kafka")));
    brokers.start();
    cluster = new ClusterFixture(brokers.addresses(), "log", directory);
    common.putAll(Buckets.open(directory, open));
    common.put("object-store.snapshot-interval", "20s");
    common.put("cluster.shard-delay", "1s");
    common.put("cluster.shard-point-delay", "1s");
    front = start("front", 0);
    otherFront = start("other-front", 0);
    shard = start("shard", 1);
    front.awaitReady();
    shard.awaitReady();
    otherFront.awaitReady();

    ServerClient client = open.add(front.client());
    ClusterFixture.changeShards(
        client,
        ChangeShardsRequest.newBuilder()
            .addAdd(ShardSpec.newBuilder().setNumber(1))
            .setNow(true)
            .build());
    var _ =
        DocumentServiceGrpc.newBlockingStub(client.admin().getChannel())
            .putDocument(
                PutDocumentRequest.newBuilder()
                    .setKey(DocumentKey.newBuilder().setKind("slo").setName(SERVICE))
                    .setJson(SLO)
                    .build());
    startCollector();
  }

  private void startCollector() throws IOException {
    int otlpPort = ReservedPorts.next();
    int metricsPort = ReservedPorts.next();
    String script =
        """
        cat > collector.yaml <<'END'
        receivers:
          otlp: { protocols: { grpc: { endpoint: "127.0.0.1:%d" } } }
        processors:
          batch:
        exporters:
          otlp_grpc: { endpoint: "127.0.0.1:%d", tls: { insecure: true } }
        service:
          telemetry:
            metrics:
              readers: [{ pull: { exporter: { prometheus: { host: 127.0.0.1, port: %d } } } }]
          pipelines:
            traces: { receivers: [otlp], processors: [batch], exporters: [otlp_grpc] }
            logs: { receivers: [otlp], processors: [batch], exporters: [otlp_grpc] }
        END
        otelcol-contrib --config collector.yaml
        """
            .formatted(otlpPort, front.grpcPort(), metricsPort);
    collector = open.add(CollectorProcess.start(directory, script));
    collectorClient = open.add(new ServerClient(otlpPort, 0, metricsPort, "default"));
  }

  @AfterEach
  void stopCluster() {
    open.close();
  }

  @Test
  void counts_equal_what_was_sent_after_a_pause_of_kafka_and_kills() throws Exception {
    OrderLoad load = open.add(new OrderLoad(collectorClient, SERVICE));
    awaitRecovery(load);

    // The Collector times out and retries, but the server still writes the first attempts.
    brokers.signal("STOP");
    load.continueFor(Duration.ofSeconds(10));
    collector.awaitOutput("DeadlineExceeded");
    brokers.signal("CONT");
    awaitRecovery(load);

    // The short pause ensures that Kafka stores requests whose acknowledgements are lost.
    brokers.signal("STOP");
    load.continueFor(Duration.ofSeconds(1));
    front.kill();
    brokers.signal("CONT");
    front.start(NO_METADATA);
    front.awaitReady();
    awaitRecovery(load);

    shard.kill();
    shard.start(NO_METADATA);
    shard.awaitReady();
    awaitRecovery(load);

    brokers.killLeader(cluster.topic() + "-shard-1");
    awaitRecovery(load);
    brokers.start();
    awaitRecovery(load);

    load.close();
    awaitExported(load.sent());
    Orders markers = new Orders("marker", 0, 100);
    var _ = collectorClient.send(markers.spans());
    for (ServerProcess server : List.of(front, otherFront)) {
      ServerClient client = open.add(server.client());
      awaitSpanMetrics(client, markers);
      assertThat(new OrderCounts(client, SERVICE).read())
          .isEqualTo(OrderCounts.expected(load.sent()));
      assertThat(client.status().getShardsList())
          .hasSize(2)
          .allSatisfy(one -> assertThat(one.getStores(0).getItemCount()).isPositive());
    }
    assertThat(sum(open.add(otherFront.client()), "heliograph_store_duplicate_requests_total"))
        .as("the faults caused duplicates")
        .isPositive();
  }

  private ServerProcess start(String name, int shardNumber) throws IOException {
    Path home = Files.createDirectory(directory.resolve(name));
    Map<String, String> settings = cluster.settings(name, shardNumber, common);
    ServerProcess process = open.add(new ServerProcess(java, home.resolve("data"), home, settings));
    process.start(NO_METADATA);
    return process;
  }

  /** Waits until exports succeed, so that the Collector's queue does not overflow. */
  private void awaitRecovery(OrderLoad load) {
    load.continueFor(Duration.ofSeconds(2));
    awaitExported(load.sent());
  }

  private void awaitExported(Orders orders) {
    await()
        .atMost(RETRY_PERIOD)
        .pollInterval(Duration.ofMillis(500))
        .failFast(() -> assertThat(collector.output()).doesNotContain("Dropping", "queue is full"))
        .until(
            () -> Math.min(exported("spans"), exported("log_records")),
            count -> count >= orders.count());
  }

  private double exported(String items) throws Exception {
    return sum(collectorClient, "otelcol_exporter_sent_" + items);
  }

  private static double sum(ServerClient client, String metric) throws Exception {
    return client
        .get("/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(metric))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  /**
   * Waits until both shards have written the span metrics of the markers, and so of all earlier
   * spans. Waiting for the expected counts instead could catch them on their way to higher values.
   */
  private static void awaitSpanMetrics(ServerClient client, Orders markers) {
    ClusterFixture.awaitAllShards(client);
    OrderCounts counts = new OrderCounts(client, markers.service());
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> counts.spanMetrics(""), count -> count >= markers.count());
  }
}
