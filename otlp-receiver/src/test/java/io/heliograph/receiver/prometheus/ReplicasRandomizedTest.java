package io.heliograph.receiver.prometheus;

import static io.heliograph.receiver.prometheus.ReplicaServers.ACCEPTED;
import static io.heliograph.receiver.prometheus.ReplicaServers.REJECTED;
import static io.heliograph.receiver.prometheus.ReplicaServers.START;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.receiver.ha.HaTracker;
import io.heliograph.receiver.prometheus.ReplicaServers.Stored;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.prometheus.PrometheusSeries;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/**
 * Pairs, triples, single servers and agents, whose cluster labels and replica names overlap, send
 * to one or three servers. Replicas fail and lose targets, and the log rejects requests.
 */
class ReplicasRandomizedTest {

  /** Failures end, and samples are checked, up to here. Then held samples get time to be stored. */
  private static final int CHECKED_SECONDS = 420;

  private static final int SECONDS = 720;

  /** A period in which a replica, or one of its series, has no samples. */
  private record Outage(int from, int to) {
    static Outage of(SplittableRandom random, double probability) {
      int from = random.nextInt(CHECKED_SECONDS / 2);
      int seconds = random.nextBoolean() ? 10 + random.nextInt(200) : SECONDS;
      return new Outage(from, random.nextDouble() < probability ? from + seconds : from);
    }

    boolean contains(int second) {
      return from <= second && second < to;
    }
  }

  /** Each series has a metric name of its own. */
  private record Target(String metric, String cluster, int start, Outage outage) {}

  /**
   * @param server the server to which it sends; -1 for any
   * @param unsent the samples of rejected requests, which it retries
   */
  private record Replica(
      String name,
      int interval,
      int offset,
      int server,
      Outage outage,
      List<Target> targets,
      List<PrometheusSeries> unsent) {}

  @Test
  void everySeries_isStoredOnce_withoutAGap() throws IOException {
    SplittableRandom random = Seeds.random("replicas");
    for (int round = 0; round < Rounds.of(12, 400); round++) {
      run(random.split(), round);
    }
  }

  private static void run(SplittableRandom random, int round) throws IOException {
    ReplicaServers servers = new ReplicaServers();
    servers.hasPeers = !random.nextBoolean();
    List<HaTracker> trackers = new ArrayList<>();
    while (trackers.size() < (servers.hasPeers ? 3 : 1)) {
      trackers.add(servers.add(1 << 24, 1 << 24));
    }
    List<Replica> replicas = new ArrayList<>();
    for (int site = 2 + random.nextInt(4); site > 0; site--) {
      addSite(site, random, trackers.size(), replicas);
    }
    List<Stored> sent = new ArrayList<>();
    for (int second = 0; second < SECONDS; second++) {
      long now = START + 1_000L * second;
      for (int i = 0; i < replicas.size(); i++) {
        Replica replica = replicas.get(i);
        scrape(replica, i, second, sent);
        if (!replica.unsent.isEmpty()) {
          HaTracker server =
              trackers.get(replica.server < 0 ? random.nextInt(trackers.size()) : replica.server);
          boolean isAccepted = random.nextInt(20) > 0;
          var _ = servers.send(server, "", now, replica.unsent, isAccepted ? ACCEPTED : REJECTED);
          if (isAccepted) {
            replica.unsent.clear();
          }
        }
      }
      trackers.forEach(server -> servers.announce(server, now));
      if (second % 5 < trackers.size()) {
        servers.publish(trackers.get(second % 5), now);
        servers.storeHeld(
            trackers.get(second % 5), now, false, random.nextInt(20) > 0 ? ACCEPTED : REJECTED);
      }
    }
    Map<String, List<Stored>> stored = servers.stored.stream().collect(groupingBy(Stored::metric));
    List<String> lost = new ArrayList<>();
    sent.stream()
        .collect(groupingBy(Stored::metric))
        .forEach((metric, samples) ->
            check(round, samples, stored.getOrDefault(metric, List.of()), replicas, lost));
    assertThat(lost).isEmpty();
    assertThat(servers.reported).isEmpty();
  }

  private static void addSite(int site, SplittableRandom random, int servers, List<Replica> all) {
    int interval = List.of(5, 15, 30, 60).get(random.nextInt(4));
    boolean areAgents = random.nextInt(4) == 0;
    String cluster = List.of("", "eu").get(random.nextInt(2));
    String prefix = random.nextBoolean() ? "prometheus-" : "site" + site + "-";
    int lateStart = random.nextInt(CHECKED_SECONDS / 2);
    for (int i = random.nextInt(3); i >= 0; i--) {
      // One replica of a site never fails, so that it can take over.
      double failures = i == 0 ? 0 : 0.5;
      String shared = "site" + site + (areAgents ? "_node" + i : "");
      List<Target> targets =
          List.of(
              new Target(shared + "_up", cluster, 0, Outage.of(random, 0)),
              new Target(shared + "_flaky", cluster, 0, Outage.of(random, 0.5)),
              new Target(shared + "_late", cluster, lateStart, Outage.of(random, 0)),
              new Target(shared + "_etcd", "etcd", 0, Outage.of(random, 0)),
              new Target(shared + "_only" + i, cluster, lateStart, Outage.of(random, 0.2)));
      all.add(
          new Replica(
              prefix + i,
              interval,
              random.nextInt(interval),
              random.nextInt(-1, servers),
              Outage.of(random, failures),
              targets,
              new ArrayList<>()));
    }
  }

  private static void scrape(Replica replica, int index, int second, List<Stored> sent) {
    if (second % replica.interval != replica.offset || replica.outage.contains(second)) {
      return;
    }
    long now = START + 1_000L * second;
    for (Target target : replica.targets) {
      if (second >= target.start && !target.outage.contains(second)) {
        Map<String, String> labels = new HashMap<>();
        labels.put("__name__", target.metric);
        labels.put("instance", target.metric);
        labels.put("cluster", target.cluster);
        labels.put("replica", replica.name);
        replica.unsent.add(
            PrometheusSeries.of(
                labels, new PrometheusSeries.Sample(now, 0, Double.doubleToRawLongBits(index))));
        sent.add(new Stored(target.metric, now, index));
      }
    }
  }

  private static void check(
      int round,
      List<Stored> sent,
      List<Stored> stored,
      List<Replica> replicas,
      List<String> lost) {
    long end = START + 1_000L * CHECKED_SECONDS;
    long interval = 1_000L * replicas.get((int) sent.getFirst().value()).interval;
    List<Stored> ordered =
        stored.stream().sorted(Comparator.comparingLong(Stored::unixMillis)).toList();
    String subject = "round %d: %s".formatted(round, sent.getFirst().metric());
    Set<Stored> distinct = new HashSet<>(stored);
    assertThat(distinct.size()).as("%s: distinct samples", subject).isEqualTo(stored.size());
    assertThat(new HashSet<>(sent).containsAll(distinct)).as("%s: all were sent", subject).isTrue();
    for (Stored sample : sent) {
      if (sample.unixMillis() < end
          && !distinct.contains(sample)
          && ordered.stream().noneMatch(other -> replaces(other, sample, interval))) {
        lost.add(
            "%s lacks %s in %s; sent: %s"
                .formatted(subject, text(List.of(sample)), text(ordered), text(sent)));
      }
    }
    // Storing two replicas throughout would give at least 23 changes.
    int changes = 0;
    for (int i = 1; i < ordered.size(); i++) {
      changes += ordered.get(i).value() == ordered.get(i - 1).value() ? 0 : 1;
    }
    if (changes > 12) {
      throw new AssertionError(subject + " alternates between replicas: " + text(ordered));
    }
  }

  /**
   * Whether another replica's sample is of the same scrape, or ends an outage that was too short
   * for a failover.
   */
  private static boolean replaces(Stored other, Stored sample, long interval) {
    long later = other.unixMillis() - sample.unixMillis();
    return other.value() != sample.value() && later > -interval && later <= 2 * interval + 30_000;
  }

  /** Each sample as the number of its replica, and its second. */
  private static String text(List<Stored> samples) {
    return samples.stream()
        .map(sample -> (int) sample.value() + "@" + (sample.unixMillis() - START) / 1_000)
        .collect(joining(" "));
  }
}
