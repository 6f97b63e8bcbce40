package io.heliograph.server;

import static io.heliograph.server.ZoneTraffic.READY;
import static io.heliograph.server.ZoneTraffic.READY_FOR_QUERIES;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.server.ZoneReport.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Injects, times and reverts one fault in one zone. Confined to the soak's thread. */
final class ZoneTrial {

  private static final Duration PAUSE = Duration.ofSeconds(20);

  /** So long must all have gone on before it counts as gone on. */
  private static final Duration STEADY = Duration.ofSeconds(4);

  /** Kafka notices a loss later than that, and may stumble only then. */
  private static final Duration LENGTH_LEAST = Duration.ofSeconds(12);

  private final Zones zones;
  private final ZoneTraffic traffic;
  private final ZoneFault fault;
  private final Zone zone;
  private final List<Zone> remaining;
  private final Map<Moment, Duration> moments = new EnumMap<>(Moment.class);
  private boolean isHolderHit;
  private long faultNanos;

  ZoneTrial(Zones zones, ZoneFault fault, Zone zone) {
    this.zones = zones;
    this.traffic = zones.traffic();
    this.fault = fault;
    this.zone = zone;
    this.remaining = fault.kind.hitsServer() ? zones.others(zone) : zones.all();
  }

  ZoneReport.Row run() throws Exception {
    List<String> roles = aim();
    strike();
    faultNanos = System.nanoTime();
    zones.await("the others go on", this::hasGoneOn);
    if (fault.kind == ZoneFault.Kind.CUT) {
      assertThat(traffic.insideWrites(zone).within(faultNanos, System.nanoTime()))
          .as("acknowledgements of a server that is cut off")
          .isEmpty();
    }
    mend();
    long repairedNanos = System.nanoTime();
    zones.await(zone.name() + " rejoins", () -> zones.isWhole(repairedNanos));
    moments.put(Moment.REJOINED, since(repairedNanos));
    zones.awaitSteady(STEADY);
    moments.put(
        Moment.PAUSE_AT_RETURN, traffic.writes.longestPause(repairedNanos, System.nanoTime()));
    return new ZoneReport.Row(zone.name() + ": " + fault.kind.text, roles, moments);
  }

  /** Returns the roles of what will be hit. */
  private List<String> aim() throws Exception {
    Zone leader = fault.isAtLeader ? zone : zones.others(zone).getFirst();
    zones.await("Kafka's leader moves", () -> zones.kafka().makeLeader(leader.number()));
    traffic.prefer(zone);
    zones.awaitSteady(Duration.ofSeconds(2));
    isHolderHit = fault.kind.hitsServer() && zones.holder().equals(zone);
    List<String> roles = new ArrayList<>();
    if (isHolderHit) {
      roles.add("lease");
    }
    if (fault.kind.hitsBroker()) {
      roles.add(fault.isAtLeader ? "leader" : "follower");
      if (zones.kafka().activeController() == zone.number()) {
        roles.add("controller");
      }
    }
    return roles;
  }

  private void strike() throws Exception {
    switch (fault.kind) {
      case CUT -> zone.cutOff();
      case KILL_BROKER -> zone.killBroker();
      case KILL_SERVER, EMPTY -> zone.killServer();
      case KILL_BOTH -> {
        zone.killBroker();
        zone.killServer();
      }
      case PAUSE -> zone.signalServer("STOP");
    }
  }

  private void mend() throws Exception {
    switch (fault.kind) {
      case CUT -> zone.connect();
      case KILL_BROKER -> zone.startBroker();
      case KILL_SERVER -> zone.startServer();
      case KILL_BOTH -> {
        zone.startBroker();
        zone.startServer();
      }
      case PAUSE -> zone.signalServer("CONT");
      case EMPTY -> {
        zone.emptyServer();
        dropHistory();
        zone.startServer();
      }
    }
  }

  /** An empty server can only have fetched the data that Kafka no longer retains. */
  private void dropHistory() throws Exception {
    long end = traffic.inside(remaining.getFirst()).status().getCluster().getKafka().getEndOffset();
    for (Zone other : remaining) {
      assertThat(traffic.read(other.host(), true)).as("strong read").isTrue();
      assertThat(
              traffic
                  .inside(other)
                  .postQuery("/api/heliograph/v1/AdminService/Flush", "{}")
                  .statusCode())
          .isEqualTo(200);
    }
    zones.kafka().dropRecordsBefore(end);
  }

  private boolean hasGoneOn() throws InterruptedException {
    boolean isCut = fault.kind == ZoneFault.Kind.CUT;
    // Each is looked at every time: it notes when it was first seen.
    boolean hasLease = !isHolderHit || note(Moment.LEASE, isLeaseElsewhere());
    boolean isUnready = !isCut || note(Moment.UNREADY, traffic.statusInside(zone, READY) == 503);
    boolean isOmitted =
        !isCut || note(Moment.LEFT_OUT, traffic.statusInside(zone, READY_FOR_QUERIES) == 503);
    Duration least = fault.kind == ZoneFault.Kind.PAUSE ? PAUSE : LENGTH_LEAST;
    return hasLease
        && isUnready
        && isOmitted
        && since(faultNanos).compareTo(least) >= 0
        && hasResumed();
  }

  private boolean isLeaseElsewhere() {
    return zones.holderSeenBy(remaining.getFirst()).filter(remaining::contains).isPresent();
  }

  private boolean note(Moment moment, boolean hasCome) {
    if (hasCome) {
      moments.putIfAbsent(moment, since(faultNanos));
    }
    return hasCome;
  }

  private boolean hasResumed() {
    return resumed(Moment.KAFKA, List.of(traffic.kafkaWrites))
        && resumed(Moment.WRITE, List.of(traffic.writes))
        && resumed(Moment.WRITE_AT_ALL, remaining.stream().map(traffic::insideWrites).toList())
        && resumed(Moment.PLAIN_READ, List.of(traffic.plainReads))
        && resumed(Moment.STRONG_READ, List.of(traffic.strongReads));
  }

  /** Notes when the last of some clients went on, if all have for a while. */
  private boolean resumed(Moment moment, List<Successes> clients) {
    Duration last = Duration.ZERO;
    for (Successes client : clients) {
      Optional<Duration> after = client.resumedAfter(faultNanos, System.nanoTime());
      if (after.isEmpty()) {
        return false;
      }
      last = after.get().compareTo(last) > 0 ? after.get() : last;
    }
    moments.put(moment, last);
    return since(faultNanos).minus(last).compareTo(STEADY) >= 0;
  }

  private static Duration since(long nanos) {
    return Duration.ofNanos(System.nanoTime() - nanos);
  }
}
