package io.heliograph.bench.pages;

import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import io.heliograph.demo.fleet.Fleet;
import io.heliograph.demo.fleet.FleetShape;
import io.heliograph.demo.fleet.FleetSimulation;
import io.heliograph.demo.fleet.Service;
import io.heliograph.demo.fleet.otlp.ExceptionSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Measures the pages of a large fleet during a fault. Confined to one thread.
 *
 * @param directory an empty directory for the servers
 * @param settings options of the servers
 * @param isQuick shortens the phases, and opens the pages only over the whole range
 */
public record FleetPages(
    ServerCommandLine command,
    Path directory,
    List<String> settings,
    Chromium chromium,
    Duration history,
    ExceptionSignal exceptions,
    boolean isQuick) {
  /** The live phases end within this time, so a range of the history and this has all data. */
  private static final Duration LIVE_MAX = Duration.ofHours(1);

  /** Measures a fleet, and then a similar service's page in the smallest fleet. */
  public Verdict measure(FleetShape shape) throws IOException, InterruptedException {
    Fleet large = Fleet.of(shape);
    Fleet small = Fleet.of(FleetShape.of(shape.seed(), FleetShape.SERVICES_MIN));
    Service reference =
        small.services().stream()
            .sorted(Comparator.comparingDouble(Service::requestsPerSecond))
            .toList()
            .get(small.services().size() * 3 / 4);
    Service similar =
        Collections.min(
            large.services(), Comparator.comparingDouble(one -> distance(one, reference)));
    Verdict verdict = new Verdict();
    double amongMany = measureLarge(large, similar, verdict);
    try (ServerUnderTest server = start("small");
        LiveFleet live = connect(server, "small", small)) {
      var _ = live.backfill();
      var _ = startFault(live);
      double amongFew = servicePageMillis(server, "small", reference, verdict);
      verdict.atMost(
          "a service's page, large against small fleet", 100 * amongMany / amongFew, "%", 150);
    }
    return verdict;
  }

  /** Returns the time of the service's page. */
  private double measureLarge(Fleet fleet, Service service, Verdict verdict)
      throws IOException, InterruptedException {
    try (ServerUnderTest server = start("large")) {
      double millis;
      try (LiveFleet live = connect(server, "large", fleet)) {
        verdict.add("history", live.backfill() / 1e6, "M spans");
        Service cause = startFault(live);
        // First, as in the small fleet: the other pages would warm up the server.
        millis = servicePageMillis(server, "large", service, verdict);
        openPages(server, adminToken("large"), cause, verdict);
        viewers(server, "large", "/").report(verdict);
      }
      verdict.atMost("CPU just after the input stopped", 100 * cores(server), "% of a core", 15);
      return millis;
    }
  }

  private void openPages(ServerUnderTest server, String token, Service cause, Verdict verdict)
      throws IOException, InterruptedException {
    Duration whole = history.plus(LIVE_MAX);
    List<Duration> ranges =
        isQuick ? List.of(whole) : List.of(Duration.ofMinutes(15), Duration.ofHours(1), whole);
    FleetTours tours = new FleetTours(chromium, server.queryPort(), verdict);
    try (HeliographClient client = server.client()) {
      HeliographClient admin = client.withAuthorization("Bearer " + token);
      Documents.put(admin, List.of(cause.name()), cause.name());
      tours.open("all services", token, ranges);
      tours.open("one team", FleetTours.memberOf(cause.namespace(), admin), ranges);
    }
  }

  private double servicePageMillis(
      ServerUnderTest server, String name, Service service, Verdict verdict)
      throws IOException, InterruptedException {
    String row =
        String.format(
            Locale.ROOT,
            "%s: %d operations, %.2f requests per second",
            service.name(),
            service.operations().size(),
            service.requestsPerSecond());
    PageLoads loads = new PageLoads();
    viewers(server, name, "/services/" + service.name() + "?from=now-1h&to=now")
        .watch(Instant.now())
        .forEach(load -> loads.add(row, load));
    verdict.addDetails(
        new Section(
            "A service's page in the " + name + " fleet",
            loads.medians("median"),
            loads.notes("replayed")));
    return loads.medianMillis(row);
  }

  private Viewers viewers(ServerUnderTest server, String name, String path)
      throws IOException, InterruptedException {
    String token = adminToken(name);
    return new Viewers(
        server,
        token,
        chromium.session(name + path, token).recordOne(server.queryPort(), path),
        isQuick ? 1 : 4);
  }

  /** Compares two services by the ratios of their traffic and of their numbers of operations. */
  private static double distance(Service one, Service other) {
    return Math.hypot(
        Math.log(one.requestsPerSecond() / other.requestsPerSecond()),
        Math.log((double) one.operations().size() / other.operations().size()));
  }

  /** Returns the failing service, after enough time for an incident to open. */
  private Service startFault(LiveFleet live) throws InterruptedException {
    Service cause = live.startFault();
    Thread.sleep(Duration.ofSeconds(isQuick ? 5 : 60));
    return cause;
  }

  private double cores(ServerUnderTest server) throws InterruptedException {
    Duration period = Duration.ofSeconds(isQuick ? 5 : 60);
    CpuTime before = server.process().cpuTime();
    Thread.sleep(period);
    return (double) server.process().cpuTime().minus(before).nanos() / (double) period.toNanos();
  }

  private ServerUnderTest start(String name) throws IOException, InterruptedException {
    return ServerUnderTest.start(
        command,
        directory.resolve(name),
        Stream.concat(Stream.of("--set=auth.enabled=true"), settings.stream()).toList());
  }

  private LiveFleet connect(ServerUnderTest server, String name, Fleet fleet) throws IOException {
    return new LiveFleet(
        server,
        adminToken(name),
        FleetSimulation.startingAt(fleet, Instant.now().minus(history)),
        exceptions);
  }

  private String adminToken(String name) throws IOException {
    return Files.readString(directory.resolve(name).resolve("data/admin.token")).strip();
  }
}
