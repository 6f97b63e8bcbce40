package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.query.call.Call;
import io.heliograph.query.promql.ShardedSeries;
import io.heliograph.query.series.Metrics;
import io.heliograph.receiver.ingest.InternalRequests;
import io.heliograph.receiver.prometheus.SeriesRequest;
import io.heliograph.server.document.DashboardFiles;
import io.heliograph.server.storage.Closeables;
import io.heliograph.storage.budget.SearchBudget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests webhook notifications during lease failover between two servers on one log. */
@Timeout(120)
@Tag("slow")
class SharedAlertingTest {

  private static final String TENANT = AlertingServer.TENANT;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final String FIRING = "firing";
  private static final String RESOLVED = "resolved";

  @TempDir Path directory;

  private final Closeables open = new Closeables();

  /** Bodies of the requests that the webhook has taken. */
  private final List<String> taken = new CopyOnWriteArrayList<>();

  private final AtomicInteger rejected = new AtomicInteger();
  private volatile boolean isAway;

  private IngestLog log;
  private Map<String, String> options;
  private AlertingServer first;
  private AlertingServer second;

  @BeforeEach
  void open() throws IOException {
    HttpServer webhook =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    webhook.createContext("/", this::answer);
    webhook.start();
    open.add(() -> webhook.stop(0));
    log =
        open.add(
            FileIngestLog.open(
                FileIngestLogConfig.DEFAULT,
                directory.resolve("log"),
                0,
                new SplittableRandom(1),
                System::nanoTime));
    Path rules =
        Files.writeString(
            directory.resolve("rules.yml"),
            "groups: [{name: g, interval: 200ms, rules: [{alert: Hot, expr: heat > 0}]}]");
    options =
        Map.of(
            "rules.files",
            rules.toString(),
            "alerts.webhooks",
            "http://127.0.0.1:" + webhook.getAddress().getPort());
    first = start("first");
    second = start("second");
  }

  @AfterEach
  void close() {
    open.close();
  }

  private AlertingServer start(String name) {
    return open.add(new AlertingServer(directory.resolve(name), log, options));
  }

  private void answer(HttpExchange exchange) throws IOException {
    String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    boolean isRejected = isAway;
    if (isRejected) {
      rejected.incrementAndGet();
    } else {
      taken.add(body);
    }
    exchange.sendResponseHeaders(isRejected ? 503 : 200, -1);
    exchange.close();
  }

  private void heat(double value) {
    long now = InstantSource.system().millis();
    byte[] request =
        new SeriesRequest().add(new TreeMap<>(Map.of("__name__", "heat")), now, value).build();
    assertThat(
            InternalRequests.append(log, Signal.METRICS, TENANT, now * NANOS_PER_MILLI, request)
                .join())
        .isEmpty();
  }

  private List<String> statuses() {
    return taken.stream()
        .map(body -> body.contains("\"status\":\"firing\"") ? FIRING : RESOLVED)
        .toList();
  }

  private static void eventually(ThrowingRunnable assertion) {
    await()
        .atMost(Duration.ofSeconds(30))
        .pollInterval(Duration.ofMillis(20))
        .untilAsserted(assertion);
  }

  /** Waits for the last of these messages, which must be all; they come in order. */
  private void awaitTaken(String... statuses) {
    eventually(() -> assertThat(statuses()).containsExactly(statuses));
  }

  /** There is one incident, which is closed, and all messages lead to it. */
  private void awaitOneClosedIncident(AlertingServer server) {
    eventually(() ->
        assertThat(server.incidents())
            .singleElement()
            .matches(incident -> incident.getClosedUnixNano() > 0));
    assertThat(taken)
        .allMatch(body -> body.contains("/incidents/" + server.incidents().getFirst().getId()));
  }

  @Test
  void alert_isNotifiedOnce_andNotAgainByTheNextLeader() throws Exception {
    first.take(1);
    heat(1);
    eventually(() -> assertThat(second.receipts()).isOne());
    eventually(() -> assertThat(second.incidents()).hasSize(1));
    second.awaitEvaluation();

    first.lease.hold(0);
    second.take(2);
    second.awaitEvaluation();
    heat(0);
    awaitTaken(FIRING, RESOLVED);
    awaitOneClosedIncident(first);
    assertThat(first.metric("heliograph_alerts_sent")).isOne();
    assertThat(
            first.metric("heliograph_rules_failures") + second.metric("heliograph_rules_failures"))
        .isZero();

    eventually(() -> assertThat(first.receipts()).isEqualTo(2));
    second.lease.hold(0);
    first.take(3);
    first.awaitEvaluation();
    heat(1);
    awaitTaken(FIRING, RESOLVED, FIRING);
    eventually(() -> assertThat(second.incidents()).hasSize(2));
  }

  @Test
  void alertThatFiresAndEndsWithoutALeader_isWrittenAndNotified() throws Exception {
    // The first evaluations after a start give no series of alerts.
    second.awaitEvaluation();
    heat(1);
    second.awaitEvaluation();
    heat(0);
    second.awaitEvaluation();
    assertThat(taken).isEmpty();
    assertThat(second.incidents()).isEmpty();
    assertThat(alertSamples(second)).isZero();

    second.take(1);
    awaitTaken(FIRING, RESOLVED);
    awaitOneClosedIncident(first);
    eventually(() -> assertThat(alertSamples(first)).as("the results of that time").isPositive());
  }

  private static int alertSamples(AlertingServer server) {
    AtomicInteger samples = new AtomicInteger();
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(1 << 24), System::nanoTime)) {
      new ShardedSeries(
              new Metrics(server.storage.stores().shards()),
              new Call(TenantScope.all(TENANT), budget))
          .select(
              List.of(new LabelMatcher("__name__", LabelMatcher.Kind.EQUAL, "ALERTS")),
              0,
              InstantSource.system().millis(),
              series -> samples.addAndGet(series.floats().size()));
    }
    return samples.get();
  }

  @Test
  void undeliveredNotification_isSentOnlyByTheNextLeader() throws Exception {
    isAway = true;
    first.take(1);
    heat(1);
    eventually(() -> assertThat(rejected).hasPositiveValue());
    eventually(() -> assertThat(second.incidents()).hasSize(1));

    first.lease.hold(0);
    int before = rejected.get();
    second.take(2);
    // One request of the first may still be in flight.
    eventually(() -> assertThat(rejected).hasValueGreaterThan(before + 1));
    isAway = false;
    awaitTaken(FIRING);
    heat(0);
    awaitTaken(FIRING, RESOLVED);
    awaitOneClosedIncident(second);
    assertThat(first.metric("heliograph_alerts_sent")).isZero();
  }

  @Test
  void serverThatStartsLater_continuesTheSameIncident_andEndsItAfterAGap() throws Exception {
    first.take(1);
    heat(1);
    eventually(() -> assertThat(first.receipts()).isOne());
    eventually(() -> assertThat(first.incidents()).hasSize(1));
    AlertingServer late = start("late");
    late.awaitEvaluation();

    first.lease.hold(0);
    heat(0);
    late.awaitEvaluation();
    late.take(2);
    awaitTaken(FIRING, RESOLVED);
    awaitOneClosedIncident(late);
  }

  @Test
  void endThatNoRunningServerSaw_isNotifiedFromTheReceipt() throws Exception {
    first.take(1);
    heat(1);
    eventually(() -> assertThat(first.receipts()).isOne());
    first.lease.hold(0);
    heat(0);

    start("late").take(2);
    awaitTaken(FIRING, RESOLVED);
    assertThat(taken.getLast()).contains("\"alertname\":\"Hot\"", "/incidents/");
  }

  @Test
  void logOutage_isReportedByEachServer_andTheLastLeaderSendsRuleAlerts() throws Exception {
    first.take(1);
    first.lease.loseLog();
    second.lease.loseLog();
    heat(1);
    awaitTaken(FIRING, FIRING, FIRING);
    assertThat(taken).filteredOn(body -> body.contains("HeliographKafkaUnavailable")).hasSize(2);
    assertThat(first.receipts()).isZero();

    first.take(1);
    second.lease.hold(0);
    awaitTaken(FIRING, FIRING, FIRING, RESOLVED, RESOLVED);
    eventually(() -> assertThat(second.receipts()).isOne());
    assertThat(taken).filteredOn(body -> body.contains("\"Hot\"")).hasSize(1);
  }

  @Test
  void anomalyIncident_isNotifiedOnce_whicheverServerWroteIt() throws Exception {
    write("open", 0);
    first.take(1);
    awaitTaken(FIRING);
    eventually(() -> assertThat(second.receipts()).isOne());

    first.lease.hold(0);
    second.take(2);
    write("other", 0);
    awaitTaken(FIRING, FIRING);
    assertThat(taken.getLast()).contains("/incidents/other");
    eventually(() -> assertThat(first.receipts()).isEqualTo(2));

    second.lease.hold(0);
    write("open", InstantSource.system().millis());
    first.take(3);
    awaitTaken(FIRING, FIRING, RESOLVED);
  }

  @Test
  void mergeThatTheNextLeaderFinishes_resolvesBothAlertsOnlyWithTheFault() throws Exception {
    write("a", 0);
    write("b", 0);
    first.take(1);
    eventually(() -> assertThat(second.receipts()).isEqualTo(2));
    Incident merged =
        Incident.newBuilder()
            .setMergedInto("a")
            .setClosedUnixNano(InstantSource.system().millis() * NANOS_PER_MILLI)
            .build();
    var _ =
        first.incidents.change(
            TENANT, "b", "", known -> known.toBuilder().mergeIncident(merged).build());

    first.lease.hold(0);
    AlertingServer late = start("late");
    late.take(2);
    late.awaitEvaluation();

    late.awaitEvaluation();
    assertThat(statuses()).containsExactly(FIRING, FIRING);
    Incident closed = merged.toBuilder().clearMergedInto().build();
    var _ =
        late.incidents.change(
            TENANT, "a", "", known -> known.toBuilder().mergeIncident(closed).build());

    awaitTaken(FIRING, FIRING, RESOLVED, RESOLVED);
  }

  private void write(String id, long closedUnixMillis) throws InterruptedException {
    Incident incident =
        Incident.newBuilder()
            .setId(id)
            .setOpenedUnixNano(NANOS_PER_MILLI)
            .setClosedUnixNano(closedUnixMillis * NANOS_PER_MILLI)
            .build();
    var _ =
        first.incidents.change(
            TENANT, id, "", known -> known.toBuilder().setIncident(incident).build());
  }

  @Test
  void dashboardFile_isImportedOnlyByTheLeader() throws Exception {
    for (AlertingServer server : List.of(first, second)) {
      Path own = Files.createDirectory(directory.resolve(server.equals(first) ? "a" : "b"));
      Path file =
          Files.writeString(own.resolve("shop.json"), "{\"title\": \"" + own.getFileName() + "\"}");
      open.add(
          DashboardFiles.open(
              List.of(file.toString()),
              server.storage.documents(),
              server.documents.through(server.lease.log()),
              server.lease::isHeld));
    }
    second.take(1);
    DocumentKey key = new DocumentKey("dashboard", "shop", "");
    eventually(() ->
        assertThat(first.storage.documents().versions(TENANT, key))
            .extracting(DocumentVersion::title)
            .containsExactly("b"));
  }
}
