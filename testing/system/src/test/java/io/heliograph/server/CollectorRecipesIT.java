package io.heliograph.server;

import static io.heliograph.server.ClusterFixture.TIMEOUT;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SpanMetrics;
import io.heliograph.kafkabrokers.ReservedPorts;
import io.heliograph.server.storage.Closeables;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the scripts for tail sampling and log files from the "Send data" page with a real Collector.
 * Only addresses and the log directory are replaced. {@link SendDataIT} tests their exporter with a
 * token and mTLS.
 */
@Timeout(300)
class CollectorRecipesIT {

  private static final Orders ORDERS = new Orders("gateway", 0, 20_000);
  private static final String STACK_TRACE =
      """

      java.lang.IllegalStateException: rejected at 2026-01-01T00:00:00Z
      \tat Ledger.post(Ledger.java:17)

      Caused by: java.io.IOException: überfüllt
      \t... 3 more\
      """;

  @TempDir Path directory;

  private final Closeables open = new Closeables();
  private final int port = ReservedPorts.next();
  private final Instant start = Instant.now().minusSeconds(600).truncatedTo(ChronoUnit.SECONDS);
  private final List<String> written = new ArrayList<>();

  @BeforeAll
  static void requireCollector() {
    var _ = CollectorProcess.program();
  }

  @AfterEach
  void close() {
    open.close();
  }

  @Test
  void tail_sampling_preserves_the_request_and_error_rates() throws Exception {
    SpanMetrics requests = sample(recipe("tail-sampling.sh"));

    assertThat(requests.getErrorCount()).isEqualTo(ORDERS.failedCount());
    assertThat(requests.getSpanCount()).isCloseTo(ORDERS.count(), withinPercentage(5));
    assertThat(requests.getStoredSpanCount()).isLessThan(ORDERS.count() / 8);
  }

  /** Fails once the Collector enables the gate by default; the recipe can then drop it. */
  @Test
  void tail_sampling_without_its_feature_gate_inflates_the_error_rate() throws Exception {
    SpanMetrics requests = sample(recipe("tail-sampling.sh").with("--feature-gates=$gate", ""));

    // 1.6% / (1.6% + a tenth of 98.4%)
    assertThat(100.0 * requests.getErrorCount() / requests.getSpanCount())
        .isCloseTo(14, withinPercentage(5));
  }

  private SpanMetrics sample(ShownConfiguration recipe) throws Exception {
    ServerClient server = startServer();
    int receiver = ReservedPorts.next();
    CollectorProcess collector =
        run(
            recipe
                .with("localhost:14317", "127.0.0.1:" + receiver)
                .with("localhost:14318", "127.0.0.1:0"));
    var _ = open.add(new ServerClient(receiver, 0, 0, "default")).send(ORDERS.spans());
    // The sampler then decides at once, instead of after 30 s.
    collector.stop();
    SpanMetrics requests =
        server
            .traces()
            .listServices(ListServicesRequest.newBuilder().setWithMetrics(true).build())
            .getServices(0)
            .getRequests();
    assertThat(extrapolatedCount(server)).isEqualTo((double) requests.getSpanCount());
    return requests;
  }

  private double extrapolatedCount(ServerClient server) {
    var request =
        QueryTraceMetricsRequest.newBuilder()
            .setQuery("{ } | count_over_time() with (extrapolate=true)");
    request
        .getRangeBuilder()
        .setStartUnixNano(ChronoUnit.NANOS.between(Instant.EPOCH, start))
        .setEndUnixNano(ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()));
    return server.traces().queryTraceMetrics(request.build()).getSeries(0).getValues(0);
  }

  @Test
  void log_records_arrive_once_despite_rotation_and_restarts() throws Exception {
    ServerClient server = startServer();
    write(5);
    Files.writeString(log("app.log.9.gz"), "not text\n");
    CollectorProcess collector = runLogFiles();
    awaitWritten(server);

    write(5);
    Files.move(log("app.log"), log("app.log.1"));
    write(5);
    awaitWritten(server);

    // As logrotate's copytruncate does.
    write(5);
    Files.copy(log("app.log"), log("app.log.2"));
    Files.writeString(log("app.log"), "");
    write(5);
    awaitWritten(server);

    collector.stop();
    write(5);
    Files.move(log("app.log"), log("app.log.3"));
    write(5);
    collector = runLogFiles();
    awaitWritten(server);
    collector.stop();

    assertRecordsAreThoseWritten(server);
  }

  @Test
  void unsent_log_records_survive_a_restart_of_the_collector() throws Exception {
    write(1);
    CollectorProcess collector = runLogFiles();
    collector.awaitOutput("Will retry");
    collector.stop();
    Files.delete(log("app.log"));

    ServerClient server = startServer();
    write(5);
    collector = runLogFiles();
    awaitWritten(server);
    collector.stop();

    assertRecordsAreThoseWritten(server);
  }

  private CollectorProcess runLogFiles() throws Exception {
    return run(recipe("log-files.sh").with("/var/log/hello", directory));
  }

  private Path log(String name) {
    return directory.resolve(name);
  }

  /** Appends records that are 1 ms apart. Those with an even number have a stack trace. */
  private void write(int count) throws IOException {
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < count; i++) {
      int number = written.size();
      String time =
          DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
              start.plusMillis(number).atOffset(ZoneOffset.ofHours(-(number % 3))));
      written.add(time + (number % 2 == 0 ? " ERROR failed" + STACK_TRACE : "  INFO [main] done"));
      text.append(written.getLast()).append('\n');
    }
    Files.writeString(log("app.log"), text, CREATE, APPEND);
  }

  private void awaitWritten(ServerClient server) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(bodies(records(server))).containsAll(written));
  }

  private void assertRecordsAreThoseWritten(ServerClient server) {
    List<LogEntry> records = records(server);
    assertThat(bodies(records)).isEqualTo(written);
    for (int number = 0; number < records.size(); number++) {
      LogEntry record = records.get(number);
      assertThat(Instant.EPOCH.plusNanos(record.getTimeUnixNano()))
          .isEqualTo(start.plusMillis(number));
      assertThat(record.getSeverityNumber())
          .isEqualTo(
              number % 2 == 0
                  ? SeverityNumber.SEVERITY_NUMBER_ERROR_VALUE
                  : SeverityNumber.SEVERITY_NUMBER_INFO_VALUE);
      assertThat(record.getAttributesList()).map(KeyValue::getKey).containsExactly("log.file.name");
    }
  }

  private static List<LogEntry> records(ServerClient server) {
    return server.searchLogs(
        SearchLogsRequest.newBuilder()
            .setQuery("service:hello")
            .setOrder(SearchLogsRequest.Order.ORDER_OLDEST)
            .build());
  }

  private static List<String> bodies(List<LogEntry> records) {
    return records.stream().map(record -> record.getBody().getStringValue()).toList();
  }

  private ServerClient startServer() {
    Map<String, String> settings = Map.of("otlp-grpc-address", "127.0.0.1:" + port);
    return open.add(
        ServerClient.of(open.add(RunningServer.start(directory.resolve("data"), settings))));
  }

  private ShownConfiguration recipe(String file) throws Exception {
    return ShownConfiguration.plain(file, port)
        .with(" --config", " --set=service.telemetry.metrics.level=none --config");
  }

  private CollectorProcess run(ShownConfiguration recipe) throws IOException {
    CollectorProcess collector = open.add(CollectorProcess.start(directory, recipe.text()));
    assertThat(collector.output()).doesNotContain("deprecated");
    return collector;
  }
}
