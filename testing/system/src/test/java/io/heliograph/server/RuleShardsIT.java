package io.heliograph.server;

import static io.heliograph.server.GatedServer.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Counts the bytes that the front server receives for rules whose series are on another shard. */
@Timeout(240)
class RuleShardsIT {

  private static final int SERIES = 5_000;

  /** The alert's template uses a label, which makes the rule request it from the shards. */
  private static final String RULES =
      """
      groups:
      - name: pods
        interval: 1s
        rules:
        - {record: 'pods:count', expr: count(up)}
        - alert: AllCounted
          expr: count(up) == pods:count
          annotations: {summary: '{{ $labels.zone }}'}
      """;

  @Test
  void rules_receive_aggregates_instead_of_series(@TempDir Path directory) throws Exception {
    Map<String, String> settings =
        Map.of(
            "detection.enabled",
            "false",
            "ingest-log.kafka.replicas",
            "1",
            "rules.files",
            Files.writeString(directory.resolve("rules.yml"), RULES).toString());
    try (LocalBrokers brokers = LocalBrokers.start(directory.resolve("broker"), 1);
        ShardedServers cluster =
            ShardedServers.start(
                new ClusterFixture(brokers, directory), 2, settings, InstantSource.system());
        ServerClient client = ServerClient.of(cluster.front())) {
      cluster.route(List.of(0, 1), true);
      await()
          .atMost(ClusterFixture.TIMEOUT)
          .until(() -> FloatHistograms.write(client, pods()) == 204);
      await().atMost(ClusterFixture.TIMEOUT).until(() -> alertValue(client) == SERIES);

      String before = client.get("/metrics").body();
      String after =
          await()
              .atMost(ClusterFixture.TIMEOUT)
              .until(
                  () -> client.get("/metrics").body(),
                  metrics -> increase("rules_evaluations", before, metrics) >= 4);

      assertThat(
              increase("shard_received", before, after)
                  / increase("rules_evaluations", before, after))
          .as("bytes per evaluation")
          .isPositive()
          .isLessThan(SERIES);
    }
  }

  private static List<PrometheusSeries> pods() {
    var sample = new PrometheusSeries.Sample(System.currentTimeMillis(), 0, 0);
    return IntStream.range(0, SERIES)
        .mapToObj(
            pod -> PrometheusSeries.of(Map.of("__name__", "up", "instance", "pod-" + pod), sample))
        .toList();
  }

  private static double alertValue(ServerClient client) throws Exception {
    return json(client.get("/prometheus/api/v1/rules?rule_group%5B%5D=pods"))
        .at("/data/groups/0/rules/1/alerts/0/value")
        .asDouble();
  }

  private static double increase(String counter, String before, String after) {
    return total(counter, after) - total(counter, before);
  }

  private static double total(String counter, String metrics) {
    return metrics
        .lines()
        .filter(line -> line.startsWith("heliograph_" + counter))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
        .sum();
  }
}
