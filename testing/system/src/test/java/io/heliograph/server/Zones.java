package io.heliograph.server;

import static io.heliograph.server.ZoneTraffic.READY;
import static io.heliograph.server.ZoneTraffic.READY_FOR_QUERIES;

import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Three zones with their processes and clients. Confined to the soak's thread. */
final class Zones implements AutoCloseable {

  /** Far above all that is promised: what takes longer is taken not to happen. */
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final List<Zone> all;
  private final ZoneKafka kafka = new ZoneKafka();
  private final ZoneTraffic traffic;

  Zones(String namespaces, Path directory) {
    this.all =
        IntStream.rangeClosed(1, Zone.COUNT)
            .mapToObj(number -> new Zone(number, namespaces, directory))
            .toList();
    this.traffic = new ZoneTraffic(all);
  }

  /** Returns when all processes serve and {@code items} are being sent. */
  void start(ServedItems items) throws IOException {
    for (Zone zone : all) {
      zone.startBroker();
    }
    await("the brokers start", kafka::areAllRegistered);
    for (Zone zone : all) {
      zone.startServer();
    }
    for (Zone zone : all) {
      await(zone.name() + " starts", () -> traffic.statusInside(zone, READY) == 200);
    }
    traffic.start(items, kafka);
    long startNanos = System.nanoTime();
    await("the zones find each other", () -> isWhole(startNanos));
  }

  List<Zone> all() {
    return all;
  }

  List<Zone> others(Zone zone) {
    return all.stream().filter(other -> !other.equals(zone)).toList();
  }

  ZoneKafka kafka() {
    return kafka;
  }

  ZoneTraffic traffic() {
    return traffic;
  }

  /** Whose server holds the lease; waits until all say the same. */
  Zone holder() {
    return Awaitility.await("the servers agree on the lease")
        .pollInSameThread()
        .atMost(TIMEOUT)
        .until(
            () -> all.stream().map(this::holderSeenBy).distinct().toList(),
            seen -> seen.size() == 1 && seen.getFirst().isPresent())
        .getFirst()
        .orElseThrow();
  }

  Optional<Zone> holderSeenBy(Zone zone) {
    try {
      String name = traffic.inside(zone).status().getCluster().getLeaseHolder();
      return all.stream().filter(holder -> holder.name().equals(name)).findFirst();
    } catch (StatusRuntimeException e) {
      return Optional.empty();
    }
  }

  /**
   * Whether every server responds and has acknowledged a write since the given time, and no replica
   * lags.
   */
  boolean isWhole(long sinceNanos) throws InterruptedException {
    for (Zone zone : all) {
      if (!traffic.passes(zone, READY)
          || !traffic.passes(zone, READY_FOR_QUERIES)
          || traffic.insideWrites(zone).within(sinceNanos, System.nanoTime()).isEmpty()
          || !traffic.read(zone.host(), true)) {
        return false;
      }
    }
    return kafka.areAllInSync();
  }

  /** Waits until all who write have not been interrupted for a while from now on. */
  void awaitSteady(Duration length) {
    long fromNanos = System.nanoTime();
    await(
        "writing is steady",
        () -> {
          long now = System.nanoTime();
          return Stream.concat(
                  Stream.of(traffic.writes, traffic.kafkaWrites),
                  all.stream().map(traffic::insideWrites))
              .allMatch(client ->
                  client
                      .resumedAfter(fromNanos, now)
                      .filter(after -> now - fromNanos - after.toNanos() >= length.toNanos())
                      .isPresent());
        });
  }

  /** Fails if it does not happen, or a process ends meanwhile. */
  void await(String description, Callable<Boolean> hasHappened) {
    Awaitility.await(description)
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(200))
        .atMost(TIMEOUT)
        .until(() -> {
          all.forEach(Zone::requireRunning);
          return hasHappened.call();
        });
  }

  @Override
  public void close() {
    traffic.close();
    kafka.close();
    all.forEach(Zone::close);
  }
}
