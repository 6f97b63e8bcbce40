package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.routing.SeriesAdmission;
import io.opentelemetry.proto.metrics.v1.Gauge;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** Which frames wait for the metric store. */
class SeriesAdmissionTest {
  private final RecordingLog recorded = new RecordingLog();
  private final FakeMetricStores stores = new FakeMetricStores();
  private int servers = 1;
  private final IngestLog log = new SeriesAdmission(stores, () -> servers).over(recorded);

  @Test
  void unappliedPoints_useTheRoom_untilTheStoreHasThem() {
    stores.room = FakeMetricStores.room(0, 1_000, 10);
    assertThat(log.append(points("a", 6))).isDone();
    assertThat(log.append(points("a", 4))).isDone();
    assertThat(log.append(points("b", 10))).isDone();
    stores.room = FakeMetricStores.room(1, 1_000, 10);
    assertThat(log.append(points("a", 6))).isDone();
    assertThat(log.append(points("a", 1))).isNotDone();

    assertThat(recorded.frames())
        .extracting(IngestFrame::isAdmitted)
        .containsExactly(true, true, true, true, false);
    assertThat(recorded.frames()).allMatch(IngestFrame::isValidOtlp);
  }

  @Test
  void sharedRoom_isLeftToOtherTenantsAndServers() {
    stores.room = FakeMetricStores.room(0, 200, 1_000);
    servers = 2;
    assertThat(log.append(points("a", 50))).isDone();
    assertThat(log.append(points("a", 50))).isNotDone();
    assertThat(log.append(points("b", 50))).isDone();
  }

  @Test
  void verdicts_ofAllFrames_areAddedUp() {
    stores.room = FakeMetricStores.room(0, 0, 0);
    CompletableFuture<AppendResult> result = new CompletableFuture<>();
    log.appendAll(List.of(points("a", 5), points("a", 5)), result::complete);
    stores.verdict.complete(new SeriesVerdict(3, 1, 0, 2, "full"));

    assertThat(((AppendResult.Appended) result.join()).verdict())
        .isEqualTo(new SeriesVerdict(6, 2, 0, 4, "full"));
  }

  @Test
  void frameWithoutAVerdict_isRetryable_andFreesItsRoom() {
    stores.room = FakeMetricStores.room(0, 1_000, 10);
    stores.verdict.completeExceptionally(new TimeoutException());

    assertThat(((AppendResult.Rejected) log.append(points("a", 11)).join()).reason())
        .isEqualTo(AppendResult.Reason.NO_VERDICT);
    assertThat(log.append(points("a", 10)).join()).isInstanceOf(AppendResult.Appended.class);
  }

  private static IngestFrame points(String tenant, int count) {
    NumberDataPoint point = NumberDataPoint.newBuilder().setTimeUnixNano(1).build();
    Gauge.Builder gauge = Gauge.newBuilder().addAllDataPoints(Collections.nCopies(count, point));
    MetricsData.Builder data = MetricsData.newBuilder();
    data.addResourceMetricsBuilder()
        .addScopeMetricsBuilder()
        .addMetrics(Metric.newBuilder().setName("m").setGauge(gauge));
    byte[] bytes = data.build().toByteArray();
    return new IngestFrame(
        Signal.METRICS, tenant, 1, IngestFrame.VALID_OTLP_PROTOBUF, bytes, 0, bytes.length);
  }
}
