package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.time.UnixNanos;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.metricstore.manifest.SeriesBudget;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.storage.Retention;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** History that arrives within minutes, and the record of the points that limits still drop. */
class BackfillTest {

  private static final String TENANT = "tenant";
  private static final long HOUR = Duration.ofHours(1).toNanos();
  private static final long DAY = 24 * HOUR;
  private static final int MANY = 1_000_000;

  private final FaultFileSystem files = FaultFileSystem.create();
  private final long now = UnixNanos.of(StoreHarness.START);

  private StoreHarness open(int ofTenant, int ofMetric) {
    return new StoreHarness(config(ofTenant, ofMetric), () -> files.path("/metrics"));
  }

  private static MetricStoreConfig config(int ofTenant, int ofMetric) {
    return new MetricStoreConfig(
        new Retention(Duration.ofDays(400), 1L << 40),
        Duration.ofMinutes(1),
        1L << 20,
        ofTenant,
        ofMetric,
        2,
        Duration.ofHours(1),
        1L << 20);
  }

  /** One point for each of the pods {@code [from, to)}. */
  private static MetricsData pods(String metric, long time, int from, int to) {
    return Points.gauge(
        "shop",
        metric,
        IntStream.range(from, to)
            .mapToObj(pod -> Points.point(time, pod, RandomMetrics.integer("pod", pod)))
            .toArray(NumberDataPoint[]::new));
  }

  private static List<String> warnings(StoreHarness harness, String metric, long start, long end) {
    Filter name = Filter.equal(Field.intrinsic("name"), Value.of(metric));
    SeriesQuery query = new SeriesQuery(name, start, end, Integer.MAX_VALUE, false);
    return Warning.texts(
        StoreHarness.read(harness.store(), TENANT, query, new PointModel())
            .statistics()
            .warnings());
  }

  /** 800 series pass a limit of 100, while 40 live series and another tenant keep their room. */
  @ParameterizedTest
  @CsvSource({"100, 1000000, 1000000", "1000000, 100, 1000000", "1000000, 1000000, 120"})
  @Tag("slow")
  void churn_withinTheLimitAtAnyTime_isStoredBesideLiveSeries(int tenant, int metric, int server) {
    StoreHarness harness = open(tenant, metric);
    harness.append(
        new CapacityAnnouncement(SeriesBudget.SINGLE_SERVER, new SeriesCapacity(server, server))
            .frame(now));
    int mostSeries = 0;
    for (int window = 0; window < 80; window++) {
      long time = now - 7 * DAY + window * 2L * HOUR;
      harness.send(TENANT, pods("up", time, 100 + 10 * window, 110 + 10 * window));
      harness.send(TENANT, pods("up", now + window, 0, 40));
      harness.send("other", pods("up", now + window, 0, 1 + window / 8));
      mostSeries = Math.max(mostSeries, harness.store().activeSeries(TENANT));
      if (window % 7 == 0) {
        harness.restart();
      }
    }

    harness.requireAll();
    assertThat(warnings(harness, "up", 0, Long.MAX_VALUE)).isEmpty();
    assertThat(mostSeries).isBetween(50, 100);
    assertThat(new ManifestFile(files.path("/metrics")).read().blocks())
        .as("ended generations are sealed at once, which frees their memory")
        .filteredOn(block -> block.tenant().equals(TENANT) && block.generation() != 0)
        .allMatch(increment -> increment.frames().isOpen());
  }

  @Test
  @Tag("slow")
  void year_sentSeriesBySeries_isSealedIntoOneBlockPerDay() {
    StoreHarness harness = open(MANY, MANY);
    for (int pod = 0; pod < 3; pod++) {
      int number = pod;
      harness.send(
          TENANT,
          Points.gauge(
              "shop",
              "up",
              IntStream.range(100 * pod, 365)
                  .mapToObj(day ->
                      Points.point(now - (2 + day) * DAY, day, RandomMetrics.integer("p", number)))
                  .toArray(NumberDataPoint[]::new)));
    }
    harness.pass(Duration.ofHours(2));
    harness.store().checkpoint();

    assertThat(harness.store().blockSizes(TENANT)).hasSize(365);
    harness.requireAll();
  }

  @Test
  void explosion_ofAnExporterWithAWrongClock_staysLimited() {
    StoreHarness harness = open(100, MANY);
    for (int request = 0; request < 30; request++) {
      long time = now - 5 * HOUR + Duration.ofMinutes(request).toNanos();
      harness.send(TENANT, pods("up", time, 10 * request, 10 * request + 10));
    }

    assertThat(harness.store().droppedPoints(TENANT)).containsEntry("series_limit", 200L);
  }

  @Test
  void droppedPoints_warnForTheirMetricAndTimes_untilTheyExpire() throws IOException {
    StoreHarness harness = open(MANY, 5);
    harness.send(TENANT, pods("up", now - HOUR, 0, 5));
    harness.send(TENANT, pods("up", now, 0, 6));
    harness.send(TENANT, pods("other", now, 0, 5));
    harness.store().checkpoint();
    harness.restart();

    assertThat(warnings(harness, "up", now, now + 1))
        .containsExactly(
            "cardinality limit reached: points of new series of up were dropped, so series may be"
                + " missing");
    assertThat(warnings(harness, "up", 0, now)).isEmpty();
    assertThat(warnings(harness, "up", now + 1, Long.MAX_VALUE)).isEmpty();
    assertThat(warnings(harness, "other", 0, Long.MAX_VALUE)).isEmpty();
    assertThat(HexFormat.of().formatHex(Files.readAllBytes(files.path("/metrics/manifest"))))
        .startsWith("48474d4d0e000000")
        .contains(
            "00260674656e616e7400010275700131050000000000000100508b83329098180108f05c78909818");

    harness.pass(Duration.ofDays(401));
    harness.pass(Duration.ofHours(2));
    assertThat(warnings(harness, "up", 0, Long.MAX_VALUE)).isEmpty();
  }

  @Test
  void history_ofManyMetricsAndTimes_staysSmallAndMissesNone() throws IOException {
    StoreHarness harness = open(1, 1);
    harness.send(TENANT, pods("first", now, 0, 1));
    for (int i = 0; i < 1_500; i++) {
      harness.send(TENANT, pods("metric" + i, now, 0, 1));
      harness.send(TENANT, pods("up", now - i * HOUR, 0, 1));
    }
    harness.store().checkpoint();

    assertThat(Files.size(files.path("/metrics/manifest"))).isLessThan(60_000);
    assertThat(warnings(harness, "metric1499", now, now + 1))
        .singleElement()
        .asString()
        .contains("some");
    for (int i = 0; i < 1_500; i += 37) {
      assertThat(warnings(harness, "up", now - i * HOUR, now - i * HOUR + 1)).isNotEmpty();
    }
  }

  @Test
  void request_sentAgainAfterTheLimitWasRaised_isNotSkippedAsARetry() {
    StoreHarness harness = open(MANY, 5);
    IngestFrame request =
        harness.frame(TENANT, pods("up", now, 0, 8)).withRequestId(new UUID(1, 2));
    harness.append(request);
    harness.store().close();

    try (MetricStore raised =
        StoreHarness.recovered(
            config(MANY, 8), files.path("/metrics"), harness.clock, List.of(request, request))) {
      assertThat(StoreHarness.read(raised, TENANT, StoreHarness.everything())).hasSize(8);
    }
  }
}
