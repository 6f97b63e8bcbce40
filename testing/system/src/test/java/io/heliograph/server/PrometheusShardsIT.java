package io.heliograph.server;

import static io.heliograph.server.FloatHistograms.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.kafkabrokers.LocalBrokers;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Remote write to two shards. Replicas a send to the front server, and replicas b to a receiver.
 */
@Timeout(240)
class PrometheusShardsIT {

  private static final int PAIRS = 300;

  private static final Map<String, String> SETTINGS =
      Map.of(
          "detection.enabled", "false",
          "ingest-log.kafka.replicas", "1",
          "metrics.ha-replica-label", "replica");

  @Test
  void hundreds_of_pairs_are_stored_once_and_float_counts_stay_exact(@TempDir Path directory)
      throws Exception {
    try (LocalBrokers brokers = LocalBrokers.start(directory.resolve("broker"), 1)) {
      ClusterFixture fixture = new ClusterFixture(brokers, directory);
      Map<String, String> ofReceiver = new HashMap<>(fixture.settings("receiver", 0, SETTINGS));
      ofReceiver.put("cluster.role", "receiver");
      try (ShardedServers cluster =
              ShardedServers.start(fixture, 2, SETTINGS, InstantSource.system());
          HeliographServer receiver =
              RunningServer.start(directory.resolve("receiver"), ofReceiver);
          ServerClient a = ServerClient.of(cluster.front());
          ServerClient b = ServerClient.of(receiver)) {
        cluster.route(List.of(0, 1), true);
        checkPairs(a, b);

        FloatHistograms histograms = new FloatHistograms(Seeds.random("sharded histograms"));
        histograms.write(a);
        histograms.check(a);
      }
    }
  }

  /**
   * The series of b alone appear after the failover timeout, so a false failover has had its time.
   */
  private static void checkPairs(ServerClient a, ServerClient b) throws Exception {
    await().atMost(ClusterFixture.TIMEOUT).until(() -> scrape(a, "a", "shared"));
    await()
        .atMost(ClusterFixture.TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() ->
            scrape(a, "a", "shared")
                && scrape(b, "b", "shared", "only_b")
                && value(a, "count(only_b)") == PAIRS);
    assertThat(value(a, "max(max_over_time(shared[5m]))")).as("only samples of a").isEqualTo(1);
  }

  /** The samples of replica a have the value 1, and those of b the value 2. */
  private static boolean scrape(ServerClient client, String replica, String... metrics)
      throws Exception {
    long value = Double.doubleToLongBits(replica.equals("a") ? 1 : 2);
    var sample = new PrometheusSeries.Sample(System.currentTimeMillis(), 0, value);
    List<PrometheusSeries> series = new ArrayList<>();
    for (int pair = 0; pair < PAIRS; pair++) {
      for (String metric : metrics) {
        series.add(
            PrometheusSeries.of(
                Map.of(
                    "__name__",
                    metric,
                    "cluster",
                    "" + pair,
                    "instance",
                    "" + pair,
                    "replica",
                    replica),
                sample));
      }
    }
    return FloatHistograms.write(client, series) == 204;
  }

  private static double value(ServerClient client, String query) throws Exception {
    return query(client, query).at("/data/result/0/value/1").asDouble();
  }
}
