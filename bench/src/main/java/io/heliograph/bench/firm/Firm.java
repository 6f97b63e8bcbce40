package io.heliograph.bench.firm;

import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.demo.fleet.Fleet;
import io.heliograph.demo.fleet.FleetShape;
import io.heliograph.demo.fleet.FleetSimulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import tools.jackson.databind.JsonNode;

/** A server with a firm's documents and its live telemetry. Confined to one thread. */
public final class Firm implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int LAG_MAX = 10;

  /** The telemetry that the server gets before the measurement. */
  private static final Duration HISTORY = Duration.ofMinutes(30);

  /** A condition to poll. */
  @FunctionalInterface
  interface Condition {
    boolean holds() throws IOException, InterruptedException;
  }

  final FirmSize size;
  final Fleet fleet;
  final FirmApi api;
  final FirmLoad load;
  final Webhooks webhooks = new Webhooks();
  final ServerUnderTest server;
  private final Path directory;

  private final FirmDocuments documents;
  private final ExecutorService sender = Executors.newSingleThreadExecutor();
  private Future<?> sending = CompletableFuture.completedFuture("not started");
  private volatile boolean isStopped;
  private List<String> memberTokens = List.of();

  /**
   * Starts a server with authentication, and otherwise with default settings.
   *
   * @param scale the share of the full size
   */
  public Firm(ServerCommandLine command, Path directory, double scale, long seed)
      throws IOException, InterruptedException {
    Instant start = Instant.now().minus(HISTORY).truncatedTo(ChronoUnit.SECONDS);
    Path adminToken = directory.resolve("admin.token");
    this.size = new FirmSize(scale);
    this.directory = directory;
    this.fleet = Fleet.of(FleetShape.of(seed, size.count(Dimension.SERVICES)));
    this.server =
        ServerUnderTest.start(
            command,
            directory,
            List.of(
                ServerUnderTest.SELF_TELEMETRY,
                "--set=auth.enabled=true",
                "--set=auth.admin-token-file=" + adminToken));
    this.api = new FirmApi(server.queryPort(), Files.readString(adminToken).strip());
    this.load =
        new FirmLoad(
            FleetSimulation.startingAt(fleet, start), size, server.otlpHttp(), api.token());
    this.documents = new FirmDocuments(api, fleet, size, webhooks);
  }

  /** Sends the history, continues in real time, and stores the incidents and the documents. */
  public void fill() throws IOException, InterruptedException {
    report("sending the history");
    // A rate needs two points of each series.
    Instant seriesStart =
        Instant.now().minus(FleetSimulation.INTERVAL.multipliedBy(2L * FirmLoad.TURNS));
    while (load.time().plus(FleetSimulation.INTERVAL).isBefore(Instant.now())) {
      load.send(load.time().isAfter(seriesStart));
    }
    sending =
        sender.submit(() -> {
          while (!isStopped) {
            load.sendWhenDue();
          }
          return "stopped";
        });
    awaitCaughtUp();
    if (size.count(Dimension.INCIDENTS) > 1) {
      storeIncidents();
    }
    report("creating the documents");
    memberTokens = documents.createAll();
  }

  private void storeIncidents() throws IOException, InterruptedException {
    report("storing the incidents");
    load.batches = FirmLoad.Batches.FAILING;
    documents.createIncidentRule();
    await(
        "the stored incidents",
        () ->
            api.get("incidents?limit=1").path("total").asInt() >= size.count(Dimension.INCIDENTS));
    load.batches = FirmLoad.Batches.RECOVERED;
    await(
        "the end of the stored incidents",
        () -> api.get("incidents?open=true").findValues("rule").isEmpty());
    load.batches = FirmLoad.Batches.ABSENT;
  }

  /** The token of a member of each team. */
  List<String> memberTokens() {
    return memberTokens;
  }

  void awaitCaughtUp() throws IOException, InterruptedException {
    await(
        "the stores and anomaly detection",
        () -> api.metric("store_lag|detection_delay_seconds") <= LAG_MAX);
  }

  void await(String subject, Condition condition) throws IOException, InterruptedException {
    if (!holdsWithin(TIMEOUT, condition)) {
      throw new IOException(
          "waited %d minutes for %s; see %s"
              .formatted(TIMEOUT.toMinutes(), subject, directory.resolve("server.out")));
    }
  }

  boolean holdsWithin(Duration timeout, Condition condition)
      throws IOException, InterruptedException {
    Instant deadline = Instant.now().plus(timeout);
    while (!condition.holds()) {
      requireLoad();
      if (Instant.now().isAfter(deadline)) {
        return false;
      }
      Thread.sleep(POLL_INTERVAL);
    }
    return true;
  }

  /** The incidents of anomaly detection that are open, those with the most services first. */
  List<JsonNode> detectedIncidents() throws IOException, InterruptedException {
    return api.get("incidents?open=true&by_impact=true")
        .path("incidents")
        .valueStream()
        .filter(incident -> !incident.has("rule"))
        .sorted(Comparator.comparingInt(incident -> -incident.path("services").size()))
        .toList();
  }

  /** The server's CPU time so far, without the JIT compilers. */
  double cpuSeconds() {
    return server.process().workNanos() / 1e9;
  }

  /** Forces a full garbage collection, and leaves a class histogram in {@code heap.txt}. */
  double liveHeapMegabytes() throws IOException, InterruptedException {
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
            Long.toString(server.process().pid()),
            "GC.class_histogram");
    try (MeasuredProcess jcmd = MeasuredProcess.start(command, directory.resolve("heap.txt"))) {
      String histogram = jcmd.awaitOutput().strip();
      return Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1)) / 1e6;
    }
  }

  void report(String phase) {
    System.err.printf(
        Locale.ROOT,
        "%s: %tT, after %.0f CPU seconds: %s%n",
        directory.getFileName(),
        System.currentTimeMillis(),
        cpuSeconds(),
        phase);
  }

  /** Waits for the interval that is being sent. */
  void stopLoad() throws IOException {
    isStopped = true;
    sender.close();
    requireLoad();
  }

  private void requireLoad() throws IOException {
    if (sending.state() == Future.State.FAILED) {
      throw new IOException(
          "the live load failed: " + sending.exceptionNow().getMessage(), sending.exceptionNow());
    }
  }

  @Override
  public void close() throws IOException {
    try (webhooks;
        server;
        load) {
      stopLoad();
    }
  }
}
