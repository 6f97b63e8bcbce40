package io.heliograph.metricstore;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogConsumerContractTest;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.Retention;
import io.heliograph.storage.filter.Filter;
import io.heliograph.testkit.VirtualClock;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

class MetricStoreContractTest extends LogConsumerContractTest {

  static final List<String> TENANTS = List.of("one", "two", "three");

  /**
   * @param maxSeries the series limit of a tenant, and of each of its metrics
   */
  private static MetricStoreConfig config(int maxSeries) {
    return new MetricStoreConfig(
        new Retention(Duration.ofDays(30), 1L << 40),
        Duration.ofSeconds(20),
        2_000,
        maxSeries,
        maxSeries,
        4,
        Duration.ofHours(1),
        1L << 20);
  }

  int maxSeries() {
    return 8;
  }

  @Override
  protected OpenStore open(Path directory, VirtualClock clock) {
    MetricStore store = MetricStore.open(config(maxSeries()), directory, clock, Runnable::run);
    return new OpenStore() {
      @Override
      public LogConsumer consumer() {
        return store.consumer();
      }

      @Override
      public Object content() {
        return TENANTS.stream().collect(toMap(identity(), this::content));
      }

      private Object content(String tenant) {
        PointModel returned = new PointModel();
        SeriesReadResult answer =
            StoreHarness.read(store, tenant, StoreHarness.everything(), returned);
        assertThat(answer.seriesRead()).isEqualTo(returned.series().size());
        return returned.series();
      }

      @Override
      public List<String> missing(long startUnixNanos, long endUnixNanos) {
        SeriesQuery query = new SeriesQuery(Filter.ALL, startUnixNanos, endUnixNanos, 1, false);
        return Warning.texts(
            store
                .readSeries(
                    TenantScope.all(TENANTS.getFirst()),
                    query,
                    StoreHarness.budget(),
                    (series, points) -> true)
                .statistics()
                .warnings());
      }

      @Override
      public void close() {
        store.close();
      }
    };
  }

  /** Deltas for more series than the limits allow: the rejected points must also match. */
  @Override
  protected IngestFrame frame(long number, long receivedUnixNanos) {
    MetricsData data =
        number % 2 == 0
            ? Points.gauge(
                "service-" + number % 10, "m", Points.point(receivedUnixNanos, (double) number))
            : Points.deltas(
                "a",
                "requests",
                Stream.of(number, number + 1)
                    .map(user ->
                        Points.point(receivedUnixNanos, user, RandomMetrics.integer("user", user)))
                    .toList());
    byte[] payload = data.toByteArray();
    return new IngestFrame(
        Signal.METRICS,
        TENANTS.get((int) (number % TENANTS.size())),
        receivedUnixNanos,
        IngestFrame.OTLP_PROTOBUF,
        payload,
        0,
        payload.length);
  }
}
