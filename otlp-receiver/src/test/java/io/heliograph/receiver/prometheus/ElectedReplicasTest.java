package io.heliograph.receiver.prometheus;

import static io.heliograph.receiver.prometheus.ReplicaServers.ACCEPTED;
import static io.heliograph.receiver.prometheus.ReplicaServers.REJECTED;
import static io.heliograph.receiver.prometheus.ReplicaServers.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.receiver.ha.Election;
import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.ha.ScrapeTimes;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import io.heliograph.wire.metric.LostSamples;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two servers that share their elections. A stored sample is its sender and its second, as {@code
 * a@5}.
 */
class ElectedReplicasTest {

  private final ReplicaServers servers = new ReplicaServers();
  private HaTracker first = server();
  private final HaTracker second = server();

  /** A sample's value is the index of its sender. */
  private final List<String> allSenders = new ArrayList<>();

  private String job = "";
  private String scope = "";
  private boolean hasExemplar;
  private IngestOutcome outcome = ACCEPTED;
  private String notice = "";

  private void useSingleServer() {
    servers.hasPeers = false;
    first = server();
  }

  /** Has memory for four held requests. */
  private HaTracker server() {
    return servers.add(4_800, 1 << 20);
  }

  /**
   * Sends one sample of each sender, which is a replica or {@code cluster/replica}. A suffix such
   * as {@code :y} names another metric.
   */
  private void send(HaTracker server, long seconds, String... senders) throws IOException {
    long now = START + 1_000 * seconds;
    List<PrometheusSeries> all = new ArrayList<>();
    for (String sender : senders) {
      int value = allSenders.size();
      allSenders.add(sender);
      PrometheusSeries series =
          PrometheusSeries.of(
              Map.of(
                  "__name__",
                  "x" + sender.replaceAll("^[^:]*", ""),
                  "job",
                  job,
                  "cluster",
                  sender.replaceAll("[^/]*$", ""),
                  "replica",
                  sender.replaceAll(".*/|:.*", "")),
              new PrometheusSeries.Sample(now, 0, Double.doubleToRawLongBits(value)));
      all.add(
          hasExemplar
              ? series.with(new PrometheusSeries.Exemplar(new TreeMap<>(), now - 1_000, value))
              : series);
    }
    notice = servers.send(server, scope, now, all, outcome);
    servers.publish(server, now);
  }

  private List<String> stored() {
    return servers.stored.stream()
        .map(one -> allSenders.get((int) one.value()) + "@" + (one.unixMillis() - START) / 1_000)
        .toList();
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

    assertThat(stored()).containsExactly("a@0", "a@5", "b@27", "b@7", "b@12", "b@17", "b@32");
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

    assertThat(stored()).containsExactly("a@0", "a@3", "b@22", "b@1", "b@12");
    assertThat(servers.elections.values())
        .allMatch(
            election -> ScrapeTimes.decode(election.stored().encode()).equals(election.stored()));
  }

  @Test
  void pairsAndOperatorShards_electSeparately_alsoWithinOneRequest() throws IOException {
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

    assertThat(stored())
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

    assertThat(stored()).containsExactly("a@0", "a@60", "a@120");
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
    servers.publish(second, START + 42_000);
    send(second, 43, "b");
    assertThat(stored()).containsExactly("a@0", "a@42");
  }

  @Test
  void election_endsWhenAClockIsSetBack_andExpiresWhenIdle() throws IOException {
    send(first, 900, "a");
    send(first, 0, "b");
    first.publish(START + Duration.ofHours(2).toMillis());

    assertThat(stored()).containsExactly("a@900", "b@0");
    assertThat(servers.elections).isEmpty();
  }

  /** The example of {@code HaPair}. */
  @Test
  void seriesThatTheElectedReplicaLacks_areStoredFromTheStandby_withoutAGap() throws IOException {
    servers.hasPeers = false;
    HaTracker only = servers.add(1 << 20, 1 << 20);
    send(only, -15, "a:z");
    send(only, 0, "a", "a:z");
    for (int seconds = 7; seconds <= 37; seconds += 15) {
      send(only, seconds, "b", "b:y", "b:z");
      send(only, seconds + 8, "a");
    }
    send(only, 52, "b", "b:z");

    assertThat(stored())
        .containsExactly(
            "a:z@-15", "a@0", "a:z@0", "b:y@7", "a@15", "b:y@22", "a@30", "b:y@37", "a@45", "b:z@7",
            "b:z@22", "b:z@52", "b:z@37");
  }

  @Test
  void electedReplica_staysElected_whileItsServerCannotWriteElections() throws IOException {
    send(first, 0, "a");
    for (int seconds = 10; seconds <= 60; seconds += 10) {
      Map<String, Election> before = Map.copyOf(servers.elections);
      send(first, seconds, "a");
      servers.elections.putAll(before);
      send(second, seconds + 1, "b");
      send(second, seconds + 9, "b");
    }

    assertThat(stored()).hasSize(7).allMatch(sample -> sample.startsWith("a"));
  }

  @Test
  void lastScrapeOfAnEndedSeries_isADuplicate_andFreesItsMemory() throws IOException {
    for (int seconds = 0; seconds < 600; seconds += 60) {
      send(first, seconds, "a:" + seconds);
      send(second, seconds + 7, "b:" + seconds);
    }

    assertThat(stored()).hasSize(10).allMatch(sample -> sample.startsWith("a"));
  }

  @Test
  void replicaWhoseTokenChangesTeams_isTheSameReplica() throws IOException {
    job = "shop";
    for (int seconds = 0; seconds < 60; seconds += 15) {
      scope = seconds < 30 ? "" : "shop";
      send(first, seconds, "a");
      scope = seconds < 15 ? "" : "sho";
      send(second, seconds + 7, "b");
    }

    assertThat(stored()).containsExactly("a@0", "a@15", "a@30", "a@45");
    assertThat(servers.elections).hasSize(1);
  }

  /** Leaves b's samples at 22 and 37 s undecided, after those of a at 0 and 15 s. */
  private void holdTwoSamples() throws IOException {
    send(first, 0, "a");
    send(first, 15, "a");
    send(first, 22, "b");
    send(first, 28, "a:other");
    send(first, 37, "b");
  }

  @Test
  void heldSamples_doNotJoinTheRequestOfAnotherTeam_butAreStoredAlone() throws IOException {
    job = "shop";
    scope = "shop";
    holdTwoSamples();
    job = "ledger";
    scope = "ledger";
    for (int seconds = 45; seconds < 450; seconds += 15) {
      send(first, seconds, "a:ledger");
    }
    servers.storeHeld(first, START + 450_000, false, ACCEPTED);

    assertThat(stored()).containsOnlyOnce("b@22", "b@37");
  }

  @Test
  void heldSamples_whoseRequestWasTooLarge_areStoredAlone() throws IOException {
    holdTwoSamples();
    outcome = new IngestOutcome.TooLarge(1);
    send(first, 52, "b");
    outcome = ACCEPTED;
    send(first, 67, "b");
    assertThat(stored()).doesNotContain("b@22");
    servers.storeHeld(first, START + 70_000, false, ACCEPTED);

    assertThat(stored()).containsOnlyOnce("b@22", "b@37");
  }

  @Test
  void shutdown_storesHeldSamples_onlyIfTheOwnerMissedAScrape() throws IOException {
    holdTwoSamples();
    send(first, 38, "b:other");
    servers.storeHeld(first, START + 39_000, true, ACCEPTED);

    assertThat(stored()).containsExactly("a@0", "a@15", "a:other@28", "b@22", "b@37");
    assertThat(servers.reported).isEmpty();
  }

  @Test
  void heldSamples_thatAreRejectedForAnHour_areReportedOnce() throws IOException {
    holdTwoSamples();
    servers.storeHeld(first, START + 3_500_000, false, REJECTED);
    assertThat(servers.reported).isEmpty();
    servers.storeHeld(first, START + 3_700_000, false, REJECTED);
    servers.storeHeld(first, START + 3_705_000, false, REJECTED);

    assertThat(servers.reported)
        .containsExactly(
            new LostSamples(2, (START + 22_000) * 1_000_000, (START + 37_000) * 1_000_000));
    assertThat(first.droppedSamples()).isEqualTo(2);
  }

  @Test
  void exemplars_followTheSamples_andAreNoSecondScrape() throws IOException {
    HaTracker large = servers.add(1 << 20, 1 << 20);
    hasExemplar = true;
    send(first, 0, "a");
    send(large, 7, "b");
    hasExemplar = false;
    for (int seconds = 10; seconds <= 90; seconds += 10) {
      send(first, seconds, "a:other");
      send(large, seconds + 1, "b:other");
      if (seconds == 60) {
        assertThat(stored()).noneMatch(sample -> sample.startsWith("b"));
        send(large, 67, "b");
      }
    }
    send(large, 97, "b:other");

    assertThat(stored())
        .filteredOn(sample -> !sample.contains("other"))
        .containsExactly("a@0", "a@-1", "b@7", "b@6", "b@67");
  }

  @Test
  void afterARestart_theBacklogOfAnAgent_isNoDuplicate() throws IOException {
    useSingleServer();
    send(first, 0, "a");
    HaTracker restarted = servers.add(1 << 20, 1 << 20);
    for (int seconds = 600; seconds <= 620; seconds += 10) {
      for (String agent : List.of("b", "a")) {
        long time = START + 1_000L * (seconds - (agent.equals("a") ? 300 : 590));
        PrometheusSeries series =
            PrometheusSeries.of(
                Map.of("__name__", agent, "replica", agent),
                new PrometheusSeries.Sample(time, 0, 0));
        var _ = servers.send(restarted, "", START + 1_000L * seconds, List.of(series), ACCEPTED);
        servers.publish(restarted, START + 1_000L * seconds);
      }
    }

    assertThat(servers.stored).filteredOn(sample -> sample.metric().equals("b")).hasSize(3);
  }

  @Test
  void seriesBeyondTheMemory_haveTheSamplesOfBothReplicas_withANotice() throws IOException {
    HaTracker small = servers.add(1 << 20, 160);
    send(small, 0, "a", "a:y");
    send(small, 7, "b", "b:y");

    assertThat(stored()).containsExactly("a@0", "a:y@0", "b:y@7");
    assertThat(notice).contains("too many series");
    assertThat(small.table().untrackedSamples()).containsEntry("shop", 2L);
    assertThat(small.table().isFull(START + 60_000)).isTrue();
    assertThat(small.table().isFull(START + 600_000)).isFalse();
  }

  @Test
  void pairsBeyondTheLimit_areStillStoredOnce() throws IOException {
    HaTracker large = servers.add(1 << 24, 1 << 20);
    for (int seconds : List.of(0, 7, 15)) {
      String replica = seconds == 7 ? "/b" : "/a";
      send(
          large,
          seconds,
          IntStream.range(0, 1_010).mapToObj(i -> i + replica).toArray(String[]::new));
    }

    assertThat(stored()).hasSize(2_020).allMatch(sample -> sample.contains("/a@"));
    assertThat(servers.elections).hasSize(1_001);
  }

  @Test
  void staleMarker_endsASeries_onlyOnceNoReplicaHasIt() throws IOException {
    useSingleServer();
    for (int seconds = 0; seconds <= 20; seconds += 5) {
      sendValue("a", seconds, seconds == 10 || seconds == 20);
      sendValue("b", seconds + 2, seconds == 20);
    }

    assertThat(servers.stored)
        .map(one -> (one.unixMillis() - START) / 1_000)
        .containsExactly(0L, 5L, 15L, 22L);
  }

  @Test
  void staleMarker_isStored_ifTheOtherReplicaHasStopped() throws IOException {
    useSingleServer();
    sendValue("a", 0, false);
    sendValue("b", 2, false);
    for (int seconds = 5; seconds <= 15; seconds += 5) {
      sendValue("a", seconds, seconds == 15);
    }

    assertThat(servers.stored.getLast().unixMillis()).isEqualTo(START + 15_000);
  }

  @ParameterizedTest
  @CsvSource({
    "true,  10 20, '',    true",
    "false, 10 20, '',    true",
    "false, 10,    '',    false",
    "false, 10 70, '',    false",
    "false, 10 20, 10 20, false",
    "false, '',    10 20, false"
  })
  void cluster_reportsRepeatedGaps_onlyIfTheOtherReplicaHasValues(
      boolean isSameServer, String failuresOfA, String failuresOfB, boolean hasGaps)
      throws IOException {
    HaTracker ofB = isSameServer ? first : second;
    for (int seconds = 0; seconds <= 75; seconds += 5) {
      sendValue(first, "a", seconds, List.of(failuresOfA.split(" ")).contains("" + seconds));
      sendValue(ofB, "b", seconds + 2, List.of(failuresOfB.split(" ")).contains("" + seconds));
    }

    assertThat(ofB.table().hasGaps(START + 80_000)).isEqualTo(hasGaps);
    assertThat(ofB.table().hasGaps(START + 400_000)).isFalse();
  }

  private void sendValue(String replica, long seconds, boolean isStale) throws IOException {
    sendValue(first, replica, seconds, isStale);
  }

  private void sendValue(HaTracker server, String replica, long seconds, boolean isStale)
      throws IOException {
    long now = START + 1_000 * seconds;
    var sample = new PrometheusSeries.Sample(now, 0, isStale ? SeriesWriter.STALE_MARKER_BITS : 0);
    var series = PrometheusSeries.of(Map.of("__name__", "x", "replica", replica), sample);
    notice = servers.send(server, scope, now, List.of(series), outcome);
    servers.publish(server, now);
  }
}
