package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.retry.JoinedRequests;
import io.heliograph.ingestlog.retry.RequestDigests;
import io.heliograph.storage.Retention;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests of data points that arrive again with the same digest. */
class RepeatedRequestsTest {

  private static final String TENANT = "tenant";
  private static final long NOW = UnixNanos.of(StoreHarness.START);

  /** Allows one series per metric. */
  private static final MetricStoreConfig CONFIG =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(400), 1L << 40),
          Duration.ofMinutes(1),
          1L << 20,
          100,
          1,
          2,
          Duration.ofHours(1),
          1L << 20);

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness = new StoreHarness(CONFIG, () -> files.path("/metrics"));

  @AfterEach
  void close() {
    harness.store().close();
  }

  @Test
  void valueThatIsCorrectedBack_wins_alsoWithinAJoinedFrame() {
    List.of(price(10), price(99), price(10)).forEach(harness::append);
    assertThat(values()).containsExactly(10.0);

    harness.append(JoinedRequests.join(List.of(price(11), price(99))));
    assertThat(values()).containsExactly(99.0);
    harness.append(JoinedRequests.join(List.of(price(10), price(12))));
    assertThat(values()).containsExactly(12.0);
  }

  @Test
  void retry_addsNoPoint() {
    IngestFrame request =
        request(
            Points.deltas(
                "shop",
                "orders",
                List.of(
                    Points.point(NOW, 1),
                    Points.withExemplar(Points.point(NOW + 1, 2), new byte[16]))));

    List.of(request, request).forEach(harness::append);

    assertThat(values()).containsExactly(1.0, 2.0);
    assertThat(harness.store().statistics(TENANT).headPoints()).isEqualTo(2);
  }

  @Test
  void retry_ofAPointInAnOverflowSeries_countsOnce_alsoWhenItsSeriesHasRoom() {
    List.of(orders("a", 1), orders("b", 20), orders("b", 20)).forEach(harness::append);
    assertThat(values()).containsExactlyInAnyOrder(1.0, 20.0);

    // The next generation has no series yet.
    harness.append(orders("b", 20).receivedAt(NOW + Duration.ofHours(3).toNanos()));
    assertThat(values()).containsExactlyInAnyOrder(1.0, 20.0);
  }

  @Test
  void correction_isUndone_althoughOtherSeriesOverflow() {
    List.of(orders("a", 10), orders("b", 20), orders("a", 99), orders("a", 10))
        .forEach(harness::append);

    assertThat(values()).containsExactlyInAnyOrder(10.0, 20.0);
  }

  private IngestFrame price(double value) {
    return request(Points.gauge("shop", "price", Points.point(NOW, value)));
  }

  private IngestFrame orders(String desk, double count) {
    return request(
        Points.deltas(
            "shop",
            "orders",
            List.of(
                Points.point(NOW, count, OtlpValues.attribute("desk", OtlpValues.text(desk))))));
  }

  private IngestFrame request(MetricsData data) {
    return RequestDigests.stamp(harness.frame(TENANT, data), 0);
  }

  private List<Double> values() {
    return StoreHarness.read(harness.store(), TENANT, StoreHarness.everything()).values().stream()
        .flatMap(points -> points.values().stream())
        .map(RepeatedRequestsTest::value)
        .toList();
  }

  private static double value(ByteString point) {
    try {
      return NumberDataPoint.parseFrom(point).getAsDouble();
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }
}
