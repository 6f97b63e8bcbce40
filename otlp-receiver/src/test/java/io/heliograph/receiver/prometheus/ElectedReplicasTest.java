package io.heliograph.receiver.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.receiver.ha.Election;
import io.heliograph.receiver.ha.Elections;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ha.ScrapeTimes;
import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.PointTimes;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.storage.TenantScope;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.testkit.prometheus.RemoteWrite;
import io.heliograph.wire.Slice;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Two servers that share their elections. A stored sample is its sender and its second, as {@code
 * a@5}.
 */
class ElectedReplicasTest implements Elections {

  private static final long START = 1_700_000_000_000L;
  private static final IngestOutcome ACCEPTED = new IngestOutcome.Accepted(1, 0, "");
  private static final IngestOutcome REJECTED = new IngestOutcome.Rejected("", Duration.ZERO);

  private final Map<String, Election> elections = new HashMap<>();
  private final HaTracker first = server();
  private final HaTracker second = server();
  private final List<String> stored = new ArrayList<>();
  private String job = "";
  private IngestOutcome outcome = ACCEPTED;

  @Override
  public Election read(String name) {
    return elections.getOrDefault(name, Election.NONE);
  }

  @Override
  public void update(String name, UnaryOperator<Election> change) {
    elections.put(name, change.apply(read(name)));
  }

  @Override
  public void expire(long unixMillis) {
    elections.values().removeIf(election -> election.seenMillis() < unixMillis);
  }

  /** Has memory for four held requests. */
  private HaTracker server() {
    return new HaTracker(
        new HaTracker.Config("replica", List.of("cluster"), Duration.ofSeconds(15), 4_800), this);
  }

  /** Sends one sample of each sender, which is a replica or {@code cluster/replica}. */
  private void send(HaTracker server, long seconds, String... senders) throws IOException {
    long now = START + 1_000 * seconds;
    byte[] body =
        RemoteWrite.version2(
            Stream.of(senders)
                .map(sender ->
                    PrometheusSeries.of(
                        Map.of(
                            "__name__",
                            sender,
                            "job",
                            job,
                            "cluster",
                            sender.replaceAll("[^/]*$", ""),
                            "replica",
                            sender.replaceAll(".*/", "")),
                        new PrometheusSeries.Sample(now, 0, 0)))
                .toList());
    ElectedReplicas replicas = new ElectedReplicas(server, "shop", "", now);
    try (RequestBuffer target = new RequestBuffer(new InFlightBytes(Long.MAX_VALUE), 1 << 20)) {
      var _ =
          new RemoteWriteExport(
                  RemoteWriteVersion.V2,
                  TenantScope.all("shop"),
                  new MetricFamilies(),
                  PointTimes.ALL,
                  replicas,
                  1 << 20)
              .translate(new Slice().wrap(body, 0, body.length), target);
      replicas.complete(outcome);
      if (outcome.equals(ACCEPTED)) {
        store(MetricsData.parser().parseFrom(target.bytes(), 0, target.length()));
      }
    }
    server.publish(now);
  }

  private void store(MetricsData request) {
    assertThat(request.toString()).doesNotContain("replica");
    request.getResourceMetricsList().stream()
        .flatMap(resource -> resource.getScopeMetrics(0).getMetricsList().stream())
        .forEach(metric ->
            metric
                .getGauge()
                .getDataPointsList()
                .forEach(point ->
                    stored.add(
                        metric.getName()
                            + "@"
                            + (point.getTimeUnixNano() / 1_000_000 - START) / 1_000)));
  }

  @Test
  void failover_leavesNeitherAGapNorAnOverlap_evenIfTheLogRejectsItsRequest() throws IOException {
    for (int seconds = 0; seconds <= 30; seconds += 5) {
      if (seconds <= 5 || seconds == 30) {
        send(first, seconds, "a");
      }
      outcome = seconds == 20 ? REJECTED : ACCEPTED;
      send(second, seconds + 2, "b");
    }

    assertThat(stored).containsExactly("a@0", "a@5", "b@27", "b@7", "b@12", "b@17", "b@32");
  }

  @Test
  void failover_continuesEachTargetAfterItsOwnLastScrape() throws IOException {
    job = "early";
    send(first, 0, "a");
    send(second, 1, "b");
    job = "late";
    send(second, 2, "b");
    send(first, 3, "a");
    send(second, 12, "b");
    send(second, 22, "b");

    assertThat(stored).containsExactly("a@0", "a@3", "b@22", "b@1", "b@12");
    assertThat(elections.values())
        .allMatch(
            election -> ScrapeTimes.decode(election.stored().encode()).equals(election.stored()));
  }

  @Test
  void clustersAndOperatorShards_electSeparately_alsoWithinOneRequest() throws IOException {
    send(
        first,
        0,
        "eu/k8s-0",
        "eu/k8s-1",
        "eu/k8s-shard-1-0",
        "eu/k8s-shard-1-1",
        "us/k8s-1",
        "eu/");
    send(first, 10, "eu/k8s-1", "us/k8s-0", "eu/");
    send(first, 20, "eu/k8s-1");

    assertThat(stored)
        .containsExactly(
            "eu/k8s-0@0",
            "eu/k8s-shard-1-0@0",
            "us/k8s-1@0",
            "eu/@0",
            "eu/@10",
            "eu/k8s-1@20",
            "eu/k8s-1@10");
  }

  @Test
  void silenceBetweenScrapes_orWhileTheServerWasDown_isNoFailure() throws IOException {
    for (int seconds = 0; seconds < 180; seconds += 60) {
      send(first, seconds, "a");
      send(first, seconds + 20, "b");
      send(first, seconds + 25, "b");
    }
    send(server(), 600, "b");

    assertThat(stored).containsExactly("a@0", "a@60", "a@120");
  }

  @Test
  void rejectedReplica_staysElected_andTheStandbyGetsBackpressure() throws IOException {
    send(first, 0, "a");
    for (int seconds = 10; seconds <= 40; seconds += 10) {
      outcome = REJECTED;
      send(first, seconds, "a");
      outcome = ACCEPTED;
      send(second, seconds, "b");
    }

    assertThatThrownBy(() -> send(second, 41, "b")).isInstanceOf(RetryLaterException.class);
    send(first, 42, "a");
    second.publish(START + 42_000);
    send(second, 43, "b");
    assertThat(stored).containsExactly("a@0", "a@42");
  }

  @Test
  void election_endsWhenAClockIsSetBack_andExpiresWhenIdle() throws IOException {
    send(first, 900, "a");
    send(first, 0, "b");
    first.publish(START + Duration.ofHours(2).toMillis());

    assertThat(stored).containsExactly("a@900", "b@0");
    assertThat(elections).isEmpty();
  }
}
