package io.heliograph.server;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Clients of the zones. Some write and read through a balancer, which stays with one server until
 * its health check fails; one in each zone writes to that zone's server whatever happens; one
 * writes to Kafka itself. Only the strong reader waits for its last answer; all requests have a
 * deadline. Thread-safe.
 */
final class ZoneTraffic implements AutoCloseable {

  static final String READY = "/readyz";
  static final String READY_FOR_QUERIES = "/readyz/queries";

  private static final String QUERY = "/api/heliograph/v1/logs?limit=1";
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration READ_TIMEOUT = Duration.ofSeconds(10);

  /** A server whose last successful health check is older than this is skipped. */
  private static final Duration CHECK_AGE_MAX = Duration.ofSeconds(2);

  final Successes kafkaWrites = new Successes();
  final Successes writes = new Successes();
  final Successes plainReads = new Successes();
  final Successes strongReads = new Successes();

  private final List<Zone> zones;
  private final Map<Zone, Backend> backends = new HashMap<>();
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final ExecutorService attempts = Executors.newVirtualThreadPerTaskExecutor();
  private volatile Zone preferred;

  private record Backend(
      ServerClient client,
      ServerClient inside,
      Successes insideWrites,
      Map<String, Successes> checks) {}

  ZoneTraffic(List<Zone> zones) {
    this.zones = zones;
    this.preferred = zones.getFirst();
    for (Zone zone : zones) {
      backends.put(
          zone,
          new Backend(
              client(zone.host()),
              client(zone.insideHost()),
              new Successes(),
              Map.of(READY, new Successes(), READY_FOR_QUERIES, new Successes())));
    }
  }

  private static ServerClient client(String host) {
    return new ServerClient(host, 4317, 4318, 4319, "default");
  }

  void start(ServedItems items, ZoneKafka kafka) {
    repeat(INTERVAL, kafkaWrites, kafka::acceptsWrite);
    repeat(INTERVAL, writes, () -> write(items));
    repeat(INTERVAL, plainReads, this::readPlainly);
    repeat(INTERVAL, strongReads, this::readStrongly);
    backends.forEach((zone, backend) -> {
      repeat(CHECK_INTERVAL, backend.insideWrites(), () -> send(items, backend.inside()));
      backend
          .checks()
          .forEach((path, passed) -> repeat(CHECK_INTERVAL, passed, () -> check(zone, path)));
    });
  }

  private void repeat(Duration interval, Successes successes, Callable<Boolean> attempt) {
    Callable<Boolean> timed =
        () -> {
          long beganNanos = System.nanoTime();
          boolean hasSucceeded = attempt.call();
          if (hasSucceeded) {
            successes.add(beganNanos, System.nanoTime());
          }
          return hasSucceeded;
        };
    var _ =
        timer.scheduleWithFixedDelay(
            () -> {
              var _ = attempts.submit(timed);
            },
            0,
            interval.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /**
   * Has the balancer use this zone's server while it can, so that a fault there hits its clients.
   */
  void prefer(Zone zone) {
    preferred = zone;
  }

  private Optional<Zone> choose(String check) {
    int first = zones.indexOf(preferred);
    for (int i = 0; i < zones.size(); i++) {
      Zone zone = zones.get((first + i) % zones.size());
      if (passes(zone, check)) {
        return Optional.of(zone);
      }
    }
    return Optional.empty();
  }

  /** Whether the balancer takes a server for fit by one of the two health checks. */
  boolean passes(Zone zone, String check) {
    long now = System.nanoTime();
    return !requireNonNull(backend(zone).checks().get(check))
        .within(now - CHECK_AGE_MAX.toNanos(), now)
        .isEmpty();
  }

  private boolean check(Zone zone, String path) throws InterruptedException {
    int status = status(request(zone.host(), path, CHECK_TIMEOUT));
    if (status == 0) {
      // A balancer keeps no connection to a server that is gone.
      backend(zone).client().reconnect();
    }
    return status == 200;
  }

  private boolean write(ServedItems items) {
    return choose(READY).map(zone -> send(items, backend(zone).client())).orElse(false);
  }

  private static boolean send(ServedItems items, ServerClient client) {
    boolean isAcknowledged = items.sendNext(client);
    if (!isAcknowledged) {
      client.reconnect();
    }
    return isAcknowledged;
  }

  private boolean readPlainly() throws InterruptedException {
    Optional<Zone> zone = choose(READY_FOR_QUERIES);
    return zone.isPresent() && read(zone.get().host(), false);
  }

  private boolean readStrongly() throws InterruptedException {
    Optional<Zone> zone = choose(READY_FOR_QUERIES);
    return zone.isPresent() && read(zone.get().host(), true);
  }

  boolean read(String host, boolean isStrong) throws InterruptedException {
    HttpRequest.Builder request = request(host, QUERY, READ_TIMEOUT);
    return status(isStrong ? request.header("x-heliograph-consistency", "strong") : request) == 200;
  }

  /** The status that a server gives a client in its own zone; 0 if none. */
  int statusInside(Zone zone, String path) throws InterruptedException {
    return status(request(zone.insideHost(), path, CHECK_TIMEOUT));
  }

  private static HttpRequest.Builder request(String host, String path, Duration timeout) {
    return HttpRequest.newBuilder(URI.create("http://" + host + ":4319" + path)).timeout(timeout);
  }

  private int status(HttpRequest.Builder request) throws InterruptedException {
    try {
      return http.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      return 0;
    }
  }

  /** A client in the zone itself. */
  ServerClient inside(Zone zone) {
    return backend(zone).inside();
  }

  Successes insideWrites(Zone zone) {
    return backend(zone).insideWrites();
  }

  private Backend backend(Zone zone) {
    return requireNonNull(backends.get(zone));
  }

  /** Stops sending requests, and waits for those in flight. */
  void stop() {
    timer.close();
    attempts.close();
  }

  @Override
  public void close() {
    timer.shutdownNow();
    attempts.shutdownNow();
    http.shutdownNow();
    for (Backend backend : backends.values()) {
      backend.client().close();
      backend.inside().close();
    }
  }
}
