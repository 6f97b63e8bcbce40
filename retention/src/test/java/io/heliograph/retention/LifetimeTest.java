package io.heliograph.retention;

import static io.heliograph.query.QueryFixture.TENANT;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.AcceptDocumentLossRequest;
import io.heliograph.api.v1.KeepTraceRequest;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.ReleaseTraceRequest;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndex;
import io.heliograph.query.Telemetry;
import io.heliograph.storage.Retention;
import io.heliograph.storage.UnitSize;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rules combined with changed settings, size limits and unreadable documents. */
class LifetimeTest {

  private static final String AUDIT = "{service_name=\"audit\"}";
  private static final String CITING_TRACE_1 =
      "{\"incident\": {\"rootCause\": {\"suspects\": [{\"details\": [{\"traceIds\": [\"%s\"]}]}]}}}"
          .formatted(Items.traceId(1));

  @AutoClose private final RetentionCluster cluster;
  private final Path directory;

  LifetimeTest(@TempDir Path directory) {
    this.directory = directory;
    cluster = new RetentionCluster(directory, 1);
  }

  /** Sends an audit record and some others after it. Each has its own trace. */
  private void send(long auditId, int others) {
    long now = cluster.clock.unixNanos() - 1;
    cluster
        .servers()
        .send(
            0,
            Signal.TRACES,
            TENANT,
            Items.spans(List.of(Items.span(auditId, auditId, "a", now, false))));
    cluster
        .servers()
        .send(
            0,
            Signal.LOGS,
            TENANT,
            Telemetry.logs("audit", List.of(Items.record(auditId, auditId, now, false).build())));
    cluster
        .servers()
        .send(
            0,
            Signal.LOGS,
            TENANT,
            Telemetry.logs(
                "shop",
                LongStream.rangeClosed(auditId + 1, auditId + others)
                    .mapToObj(id -> Items.record(id, id, now, false).build())
                    .toList()));
    cluster.servers().tick();
  }

  private void sendMetrics() {
    Metric[] gauges =
        Stream.of("audit", "other")
            .map(name -> Telemetry.gauge(name, Telemetry.number(1)).toBuilder().clearUnit().build())
            .toArray(Metric[]::new);
    cluster
        .servers()
        .send(
            0,
            Signal.METRICS,
            TENANT,
            MetricsData.newBuilder().addResourceMetrics(Telemetry.metrics("shop", gauges)).build());
  }

  private List<String> metrics() {
    return MetricServiceGrpc.newBlockingStub(cluster.servers().front().channel())
        .listMetrics(ListMetricsRequest.getDefaultInstance())
        .getMetricsList()
        .stream()
        .map(it -> it.getName())
        .toList();
  }

  private void restart(Duration logRetention, long sizeBytes) {
    cluster.logRetention = new Retention(logRetention, sizeBytes);
    cluster.restart();
  }

  private long logBytes() {
    return cluster.servers().front().shards().local().logs().storageTotals(TENANT).sizeBytes();
  }

  private void passHours(int hours) throws InterruptedException {
    for (int i = 0; i < hours; i++) {
      cluster.pass(ofHours(1));
    }
  }

  /**
   * The stores have no extension, as after a rule that f3fa060 found no longer than the retention.
   */
  @Test
  void lowerRetention_rightAfterARule_keepsItsData_evenWithoutALeader()
      throws InterruptedException {
    restart(ofDays(30), 0);
    send(1, 1);
    sendMetrics();
    cluster.pass(ofDays(20));
    cluster.save("logs", "logs", AUDIT, "30d");
    cluster.save("metrics", "metrics", "audit", "30d");
    cluster.isLeader = false;
    cluster.metricRetention = new Retention(ofDays(7), 1 << 30);

    restart(ofDays(7), 0);
    passHours(4);
    assertThat(cluster.records()).hasSize(2);

    cluster.isLeader = true;
    passHours(4);
    assertThat(cluster.records()).containsExactly(1L);
    assertThat(metrics()).containsExactly("audit");
  }

  @Test
  void rule_noLongerThanTheRetention_isRecordedInTheStore() throws InterruptedException {
    cluster.save("audit", "logs", AUDIT, "3d");
    passHours(1);

    assertThat(
            cluster
                .servers()
                .front()
                .shards()
                .local()
                .logs()
                .thinningStatus(TENANT)
                .extensionNanos())
        .isEqualTo(RetentionCluster.LOGS.toNanos());
  }

  @Test
  void lowerRetention_doesNotShortenARule_toTheDefaultMaxPeriod() throws InterruptedException {
    cluster.maxPeriod = ofDays(5);
    cluster.limitsSavedRules = false;
    restart(ofDays(30), 0);
    cluster.save("audit", "logs", AUDIT, "30d");
    send(1, 1);
    cluster.pass(ofDays(10));

    restart(ofDays(1), 0);
    passHours(2);
    assertThat(cluster.records()).containsExactly(1L);

    cluster.limitsSavedRules = true;
    passHours(2);
    assertThat(cluster.records()).isEmpty();
  }

  @Test
  void gap_isReportedForTheLongestPeriod_evenAfterTheLastPartitionExpires()
      throws InterruptedException {
    cluster.save("audit", "logs", AUDIT, "30d");
    send(1, 1);
    cluster.pass(ofDays(20));
    long now = cluster.clock.unixNanos();
    cluster.servers().front().gap(now - 1, now);
    LogIndex logs = cluster.servers().front().shards().local().logs();

    cluster.pass(ofDays(11));
    assertThat(cluster.records()).isEmpty();
    assertThat(logs.gapWarnings(TimeRange.ALL)).hasSize(1);
    cluster.pass(ofDays(20));
    assertThat(logs.gapWarnings(TimeRange.ALL)).isEmpty();
  }

  @Test
  void ruleThatWasNeverReadable_stopsExpiry() throws InterruptedException {
    send(1, 1);
    cluster.saveUnchecked(RetentionDocuments.RULE, "audit", "{}");
    cluster.pass(ofDays(5));

    assertThat(cluster.records()).hasSize(2);
    assertThat(cluster.blockers()).singleElement().asString().contains("retention-rule/audit");
  }

  /** Restarts without the files of all document stores that have one of these suffixes. */
  private void lose(String... suffixes) {
    cluster.restart(() -> {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.toList()) {
          if (Stream.of(suffixes).anyMatch(file.toString()::endsWith)) {
            Files.delete(file);
          }
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  private void acceptLoss(boolean isForced) {
    String id = cluster.servers().front().documents().losses().getFirst().id();
    var _ =
        cluster
            .api()
            .acceptDocumentLoss(
                AcceptDocumentLossRequest.newBuilder().setId(id).setForce(isForced).build());
  }

  /** The leader has not recorded the rule in the stores, so only the loss protects the data. */
  @Test
  void lostFile_stopsExpiry_evenOfATenantWithoutKnownRules() throws InterruptedException {
    send(1, 1);
    cluster.save("audit", "logs", AUDIT, "30d");
    lose(".documents");
    cluster.pass(ofDays(10));
    assertThat(cluster.records()).hasSize(2);
    assertThat(cluster.blockers()).singleElement().asString().contains("accept-loss");

    cluster.save("audit", "logs", AUDIT, "30d");
    cluster.pass(ofDays(2));
    assertThat(cluster.records()).hasSize(2);

    acceptLoss(false);
    passHours(1);
    assertThat(cluster.records()).containsExactly(1L);
    assertThat(cluster.blockers()).isEmpty();
  }

  @Test
  void acceptedLoss_endsTheExtensionOfALostRule() throws InterruptedException {
    send(1, 1);
    cluster.save("audit", "logs", AUDIT, "30d");
    cluster.pass(ofDays(5));
    lose(".documents");
    cluster.intactReplicas = List.of("b");
    assertThatThrownBy(() -> acceptLoss(false)).hasMessageContaining("server b reports no loss");
    cluster.pass(ofDays(1));
    assertThat(cluster.records()).containsExactly(1L);

    acceptLoss(true);
    passHours(2);

    assertThat(cluster.records()).isEmpty();
    assertThat(cluster.blockers()).isEmpty();
  }

  @Test
  void extensionWithoutDocuments_isReported_andItsRemedyEndsIt() throws InterruptedException {
    send(1, 1);
    cluster.save("audit", "logs", AUDIT, "30d");
    cluster.pass(ofDays(5));
    lose(".documents", ".newest");
    cluster.pass(ofDays(1));
    assertThat(cluster.records()).containsExactly(1L);
    assertThat(cluster.blockers())
        .singleElement()
        .asString()
        .endsWith(Remedy.SAVE_FORGOTTEN_RULE.text());

    cluster.save("any", "logs", AUDIT, "1d");
    cluster.delete("any");
    passHours(2);

    assertThat(cluster.records()).isEmpty();
    assertThat(cluster.blockers()).isEmpty();
  }

  @Test
  void unreadableKeptTrace_canBeReleased() throws InterruptedException {
    String id = Items.traceId(1).toString();
    cluster.saveUnchecked(RetentionDocuments.KEPT_TRACE, id, "{\"title\": {}}");
    assertThat(cluster.blockers())
        .singleElement()
        .asString()
        .endsWith(Remedy.REPAIR_KEPT_TRACE.text());

    var _ = cluster.api().releaseTrace(ReleaseTraceRequest.newBuilder().setTraceId(id).build());
    cluster.pass(ofDays(2));

    assertThat(cluster.blockers()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"slo", "incident"})
  void unreadableReference_blocksThinning_untilItIsRepaired(String kind)
      throws InterruptedException {
    send(1, 1);
    cluster.save("audit", "logs", AUDIT, "30d");
    cluster.saveUnchecked(kind, "a", "{\"incident\": 1, \"title\": {}}");
    cluster.pass(ofDays(5));
    assertThat(cluster.records()).hasSize(2);
    assertThat(cluster.blockers()).singleElement().asString().contains(kind + "/a is unreadable");

    cluster.saveUnchecked(kind, "a", "{}");
    passHours(1);
    assertThat(cluster.records()).containsExactly(1L);
  }

  @Test
  void recordsOfACitedTrace_stayAsLongAsTheTrace_withoutAnyRule() throws InterruptedException {
    send(1, 1);
    cluster.save("incident", "a", CITING_TRACE_1);

    cluster.pass(RetentionCluster.TRACES.minusHours(1));
    assertThat(cluster.records()).containsExactly(1L);
    passHours(2);
    assertThat(cluster.records()).isEmpty();
  }

  @Test
  void sizeLimit_thinsEarly_andReportsBeforeItTakesKeptRecords() throws InterruptedException {
    cluster.save("audit", "logs", AUDIT, "30d");
    for (int i = 1; i <= 3; i++) {
      send(i * 10_000L, 1000);
      cluster.pass(i == 1 ? ofDays(4) : ofHours(7));
    }
    long limit = logBytes() * 3 / 4;

    restart(RetentionCluster.LOGS, limit);
    passHours(3);
    assertThat(logBytes()).isLessThanOrEqualTo(limit);
    assertThat(cluster.records()).hasSize(1003).contains(10_000L, 20_000L, 30_000L, 30_001L);
    assertThat(cluster.blockers()).isEmpty();

    restart(RetentionCluster.LOGS, 1);
    passHours(3);
    assertThat(cluster.records()).containsExactlyInAnyOrder(10_000L, 20_000L, 30_000L);
    assertThat(cluster.blockers()).singleElement().asString().contains("logs.max-size will drop");
  }

  @Test
  void sizeLimit_sparesAKeptTrace_inAnOpenPartition() throws InterruptedException {
    send(1, 10);
    var _ =
        cluster
            .api()
            .keepTrace(
                KeepTraceRequest.newBuilder().setTraceId(Items.traceId(1).toString()).build());

    restart(RetentionCluster.LOGS, 1);
    passHours(8);

    assertThat(cluster.records()).containsExactly(1L);
  }

  @Test
  void sizeLimit_thinsMetricsEarly() throws InterruptedException {
    cluster.save("audit", "metrics", "audit", "60d");
    sendMetrics();
    cluster.pass(ofDays(2));
    long sizeBytes =
        cluster.servers().front().shards().local().metrics().blockSizes(TENANT).stream()
            .mapToLong(UnitSize::sizeBytes)
            .sum();

    cluster.metricRetention = new Retention(ofDays(30), sizeBytes - 1);
    cluster.restart();
    passHours(4);

    assertThat(metrics()).containsExactly("audit");
    assertThat(cluster.decisions).hasSize(1);
    assertThat(cluster.blockers()).isEmpty();
  }
}
