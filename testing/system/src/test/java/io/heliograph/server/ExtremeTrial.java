package io.heliograph.server;

import static io.heliograph.server.GatedServer.API;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.ExportSelection;
import io.heliograph.api.v1.ExportServiceGrpc;
import io.heliograph.api.v1.ExportSignal;
import io.heliograph.api.v1.ReadExportRequest;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.server.ExtremeShapes.Shape;
import io.heliograph.server.TenantQuestions.Kind;
import io.heliograph.server.TenantQuestions.Question;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.otlp.OtlpValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;

/**
 * Sends some shapes to a new server with the default settings, while live tails are stalled. Then
 * it queries each API beside stalled readers, kills the server, and exports all items. A {@link
 * SmallTenant} works until the kill. Confined to the test's thread.
 */
final class ExtremeTrial implements AutoCloseable {

  private static final List<String> TENANTS = List.of("first", "second");

  /** The large requests of a shape. The last is of the second tenant. */
  private static final int SHAPE_REQUESTS = 3;

  private static final int SAMPLED_READS = 200;
  private static final int READERS = 4;
  private static final int STALLED_READERS = 24;

  /** Of each kind of live tail, per tenant. Together they are near the limit of 400. */
  private static final int STALLED_TAILS = 25;

  /** The queries whose responses grow with the items. */
  private static final Pattern RETURNS_ITEMS =
      Pattern.compile(
          ".*(/traces?/:|/GetTraces?|limit=.*|/ReadExport|/SearchLogs|/GetSeries|/query|Profile)");

  private static final Pattern RECORD_ID = Pattern.compile("\"id\":\"([^\"]+)\"");

  /** As the launcher's, but a JVM without memory crashes, which reports the thread's stack. */
  private static final List<String> OPTIONS =
      List.of(
          "-Xmx" + ExtremeShapes.HEAP_MIB + "m",
          "-XX:MaxNewSize=" + ExtremeShapes.HEAP_MIB / 6 + "m",
          "-XX:ActiveProcessorCount=2",
          "-XX:+CrashOnOutOfMemoryError",
          "-XX:-CreateCoredumpOnCrash",
          "-XX:+HeapDumpOnOutOfMemoryError",
          "-Dio.netty.leakDetection.level=disabled");

  /** Replaces the settings of {@link ServerProcess} with the defaults. */
  private static final Map<String, String> DEFAULTS =
      Map.of(
          "ingest-log.segment-size", "128MiB",
          "self-telemetry", "true",
          "query.strong-read-timeout", "5s");

  private static final String RECORDING_RULE =
      "{'text': 'groups: [{name: g, interval: 10s, rules: [{record: copy, expr: zebra_depth}]}]'}";

  private record Read(String tenant, Question question) {}

  private final List<Shape> shapes;
  private final Path directory;
  private final ServerProcess server;
  private final SplittableRandom random = Seeds.random("ExtremeTrial", Seeds.seed());
  private final List<ExtremeExport> exports = new ArrayList<>();
  private final Queue<String> failures = new ConcurrentLinkedQueue<>();
  private final Instant start = Instant.now();
  private String phase = "start";

  ExtremeTrial(List<Shape> shapes, Path directory) throws IOException {
    this.shapes = shapes;
    this.directory = directory;
    QuickJava java = QuickJava.open(directory.resolve("java"));
    this.server = new ServerProcess(java, directory.resolve("data"), directory, DEFAULTS);
  }

  void run() throws Exception {
    runServer("killed", this::sendAndRead);
    enter("replay");
    runServer("restarted", this::requireAcknowledgedItems);
    if (!failures.isEmpty()) {
      throw new AssertionError(
          "%s with the seed %x, in %s:\n%s"
              .formatted(shapes, Seeds.seed(), directory, String.join("\n", failures)));
    }
    long items = exports.stream().mapToLong(ExtremeExport::acknowledged).sum();
    Tally.note("extreme shapes", shapes.size(), items);
  }

  /** Starts the server, and kills it after some work. */
  private void runServer(String name, ThrowingRunnable work) throws Exception {
    List<String> options = new ArrayList<>(OPTIONS);
    options.add("-XX:HeapDumpPath=" + directory.resolve(name + ".hprof"));
    options.add("-XX:ErrorFile=" + directory.resolve(name + ".crash"));
    server.start(options.toArray(String[]::new));
    check(() -> {
      server.awaitReady();
      work.run();
    });
    server.kill();
    String output = server.output();
    Files.writeString(directory.resolve(name + ".out"), output);
    output
        .lines()
        .filter(line -> line.contains(" ERROR ") || line.contains("OutOfMemoryError"))
        .limit(5)
        .forEach(failures::add);
  }

  private void sendAndRead() throws Exception {
    try (RawClient client = new RawClient(server);
        ExtremeReads reads = new ExtremeReads(client);
        SmallTenant small = new SmallTenant(server)) {
      for (String tenant : TENANTS) {
        try (ServerClient own = server.client(tenant)) {
          SmallTenant.saveRule(own, "zebra_depth > 0", Duration.ofSeconds(10));
          SmallTenant.save(own, "rule-file", RECORDING_RULE);
        }
        for (Question tail : ExtremeReads.all(Kind.TAIL)) {
          for (int i = 0; i < STALLED_TAILS; i++) {
            reads.stall(tenant, tail);
          }
        }
      }
      enter("ingestion");
      send(client);
      awaitStores(client);
      enter("queries");
      read(client, reads);
      check(() -> Tally.note("longest round of the small tenant, s", small.finish().toSeconds()));
      client.requireAlive();
    }
  }

  /** A small request of each shape shows that it is legal. The large ones then compete. */
  private void send(RawClient client) throws Exception {
    List<Callable<Void>> senders = new ArrayList<>();
    for (Shape shape : shapes) {
      SplittableRandom own = Seeds.random(shape.name(), Seeds.seed());
      for (int i = 0; i <= SHAPE_REQUESTS; i++) {
        ExtremeExport export =
            new ExtremeExport(
                shape,
                TENANTS.get(i / SHAPE_REQUESTS),
                exports.size() + 1,
                new ExtremeValues(own, i == 0),
                UnixNanos.of(Instant.now()));
        exports.add(export);
        if (i == 0) {
          export.send(client);
          assertThat(export.isAcknowledgedWhole()).as("%s", export).isTrue();
        } else {
          senders.add(() -> send(client, export));
        }
      }
    }
    Collections.shuffle(senders, random);
    runConcurrently(senders, senders.size());
  }

  @SuppressWarnings("SystemOut") // a failure is read with what was sent
  private static Void send(RawClient client, ExtremeExport export) throws IOException {
    export.send(client);
    System.out.println(export);
    return null;
  }

  private void read(RawClient client, ExtremeReads reads) throws Exception {
    Set<Read> distinct = new LinkedHashSet<>();
    for (ExtremeExport export : exports) {
      Map<String, String> variables = variables(export);
      for (Question question : ExtremeReads.all(Kind.DATA)) {
        distinct.add(new Read(export.tenant, question.with(variables)));
      }
    }
    List<Read> all = new ArrayList<>(distinct);
    Collections.shuffle(all, random);
    List<Read> large =
        all.stream()
            .filter(one -> RETURNS_ITEMS.matcher(one.question.subject()).matches())
            .toList();
    for (Read read : large.subList(0, STALLED_READERS)) {
      reads.stall(read.tenant, read.question);
    }
    List<Callable<Void>> readers = new ArrayList<>();
    for (Read read : all.subList(0, Rounds.of(SAMPLED_READS, all.size()))) {
      boolean prefersJson = random.nextBoolean();
      readers.add(() -> {
        client.requireAlive();
        String outcome = reads.read(read.tenant, read.question, prefersJson);
        if (!ExtremeReads.CLEAR.matcher(outcome).matches()) {
          failures.add(read + ": " + outcome);
        }
        return null;
      });
    }
    runConcurrently(readers, READERS);
  }

  /** The variables of the questions, with the first trace or the last log record of a request. */
  private Map<String, String> variables(ExtremeExport export) throws Exception {
    Map<String, String> variables = new HashMap<>(new ZebraTelemetry(start).variables("none"));
    if (export.shape.signal() == ExportSignal.EXPORT_SIGNAL_LOGS) {
      try (ServerClient client = server.client(export.tenant)) {
        Matcher id = RECORD_ID.matcher(client.get(API + newestRecord(export)).body());
        variables.put("record", id.find() ? id.group(1) : "none");
      }
    } else if (export.shape.signal() == ExportSignal.EXPORT_SIGNAL_TRACES) {
      var trace = ExtremeRequest.traceId(export.number, 0);
      variables.put("trace", OtlpValues.hex(trace));
      variables.put("traceBase64", Base64.getEncoder().encodeToString(trace.toByteArray()));
      variables.put("span", OtlpValues.hex(ExtremeRequest.spanId(0)));
    }
    return variables;
  }

  private static String newestRecord(ExtremeExport export) {
    return "logs?limit=1&query=" + ExtremeRequest.NUMBER_KEY + ":request-" + export.number;
  }

  private String profile() {
    return "pprof?service=%s&start=%d&end=%d"
        .formatted(ExtremeRequest.SERVICE, UnixNanos.of(start), UnixNanos.of(Instant.now()));
  }

  /** Waits until a strong read of each store succeeds. */
  private void awaitStores(RawClient raw) {
    try (ServerClient client = server.client("idle")) {
      for (String path : List.of("services", "logs", "metrics", profile())) {
        await("a strong read of " + path)
            .pollInSameThread()
            .ignoreExceptionsInstanceOf(IOException.class)
            .atMost(Duration.ofMinutes(5))
            .until(() -> {
              raw.requireAlive();
              return client.get(API + path).statusCode() < 429;
            });
      }
    }
  }

  /** Without other load, an error is no longer enough: each item can be shown and exported. */
  private void requireAcknowledgedItems() throws Exception {
    try (RawClient client = new RawClient(server);
        ExtremeReads reads = new ExtremeReads(client)) {
      awaitStores(client);
      enter("export");
      for (Shape shape : shapes) {
        for (String tenant : TENANTS) {
          client.requireAlive();
          check(() -> requireExported(client, tenant, shape.signal()));
        }
      }
      for (ExtremeExport export : exports) {
        client.requireAlive();
        if (export.isAcknowledgedWhole()) {
          check(() -> assertThat(show(reads, export)).as("%s", export).isEqualTo(ExtremeReads.OK));
        }
      }
      client.requireAlive();
    }
  }

  private void requireExported(RawClient client, String tenant, ExportSignal signal)
      throws IOException {
    phase = "export of the " + ExtremeShapes.label(signal) + " of " + tenant;
    ExtremeItems stored = new ExtremeItems();
    Iterator<ReadExportResponse> parts =
        ExportServiceGrpc.newBlockingStub(client.query(tenant))
            .withDeadlineAfter(Duration.ofMinutes(5))
            .readExport(
                ReadExportRequest.newBuilder()
                    .setSelection(ExportSelection.newBuilder().setSignal(signal))
                    .build());
    while (parts.hasNext()) {
      stored.add(signal, parts.next().getOtlp());
    }
    for (ExtremeExport export : exports) {
      if (export.tenant.equals(tenant) && export.shape.signal() == signal) {
        check(() -> export.requireIn(stored));
      }
    }
  }

  /** Reads an item of a request over HTTP, as the UI does. */
  private String show(ExtremeReads reads, ExtremeExport export) throws InterruptedException {
    String path =
        switch (export.shape.signal()) {
          case EXPORT_SIGNAL_TRACES ->
              "traces/%s/spans?span_id=%s"
                  .formatted(
                      OtlpValues.hex(ExtremeRequest.traceId(export.number, 0)),
                      OtlpValues.hex(ExtremeRequest.spanId(0)));
          case EXPORT_SIGNAL_LOGS -> newestRecord(export);
          case EXPORT_SIGNAL_METRICS -> "metrics";
          default -> profile();
        };
    phase = path;
    return reads.read(export.tenant, "GET", API + path, "");
  }

  private static void runConcurrently(List<Callable<Void>> tasks, int threads)
      throws InterruptedException, ExecutionException {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      for (Future<Void> task : pool.invokeAll(tasks)) {
        task.get();
      }
    }
  }

  /** A trial takes minutes, so it continues after a failure, and reports all. */
  private void check(ThrowingRunnable step) {
    try {
      step.run();
    } catch (Throwable e) {
      failures.add(phase + ": " + e);
    }
  }

  private void enter(String next) {
    Tally.note("seconds before the " + next, start.until(Instant.now()).toSeconds());
    phase = next;
  }

  @Override
  public void close() throws InterruptedException {
    server.close();
  }
}
