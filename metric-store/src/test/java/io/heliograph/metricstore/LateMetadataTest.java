package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.metricstore.series.Series;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Remote write 1.0 sends a metric's type after its first samples, and to one server at a time. */
class LateMetadataTest {

  private static final String UNTYPED = "";

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(StoreHarness.CONFIG, () -> files.path("/a"));

  @BeforeEach
  void announceThisServer() {
    announce(1, true);
  }

  @Test
  void series_takesLateMetadata_butThatOfAnotherServiceDoesNot() {
    send("cart", 0, UNTYPED);
    send("shop", 0, UNTYPED);
    harness.store().checkpoint();
    send("shop", 0, "help");

    assertThat(stored(Filter.ALL)).containsExactly("GAUGE  1", "SUM help 2");
    assertThat(stored(ofType("sum"))).containsExactly("SUM help 2");
    assertThat(stored(ofType("gauge"))).containsExactly("GAUGE  1");
    assertThat(harness.store().activeSeries("a")).isEqualTo(2);
  }

  /** Servers with and without metadata take turns, among checkpoints, merges and restarts. */
  @Test
  void series_keepsItsFirstMetadata_andAllPoints() {
    SplittableRandom random = Seeds.random("LateMetadataTest");
    String[] helps = new String[40];
    int[] points = new int[helps.length];
    for (int step = 0; step < 200; step++) {
      int id = step < helps.length ? step : random.nextInt(helps.length);
      String help = List.of(UNTYPED, UNTYPED, UNTYPED, "one", "two").get(random.nextInt(5));
      send("service" + id % 2, id / 2, help);
      helps[id] = points[id]++ == 0 || helps[id].isEmpty() ? help : helps[id];
      if (step % 10 == 9) {
        harness.store().checkpoint();
      } else if (random.nextInt(30) == 0) {
        harness.restart();
      }
    }
    List<String> expected =
        IntStream.range(0, helps.length)
            .mapToObj(
                id -> (helps[id].isEmpty() ? "GAUGE " : "SUM ") + helps[id] + " " + points[id])
            .sorted()
            .toList();

    harness.restart();
    assertThat(stored(Filter.ALL)).isEqualTo(expected);
    harness.pass(Duration.ofHours(2));
    assertThat(stored(Filter.ALL)).isEqualTo(expected);
  }

  @Test
  void variants_staySeparate_underTheBasicRules() {
    announce(2, false);
    send("shop", 0, UNTYPED);
    harness.store().checkpoint();
    harness.restart();
    send("shop", 0, "help");
    assertThat(stored(Filter.ALL)).containsExactly("GAUGE  1", "SUM help 1");

    harness.pass(Duration.ofMinutes(6));
    announce(1, true);
    send("shop", 0, "help");
    send("shop", 0, "other");
    assertThat(stored(Filter.ALL)).containsExactly("GAUGE  2", "SUM help 2");
  }

  @Test
  void deletion_fixesTheMetadata_untilTheWindowEnds() {
    send("shop", 0, UNTYPED);
    harness.requestDeletion("a", ofType("gauge"), 0, Long.MAX_VALUE).join();
    harness.restart();
    send("shop", 0, "help");
    assertThat(stored(Filter.ALL)).containsExactly("GAUGE  1");

    harness.pass(Duration.ofHours(2));
    send("shop", 1, UNTYPED);
    send("shop", 1, "help");
    assertThat(stored(ofType("sum"))).containsExactly("SUM help 2");
  }

  @Test
  void deletedDescription_doesNotReturn_withTheSamplesOfACorrectedExporter() {
    send("shop", 0, "secret");
    Filter withSecret = Filter.equal(Field.intrinsic("description"), Value.of("secret"));
    harness.requestDeletion("a", withSecret, 0, Long.MAX_VALUE).join();
    send("shop", 0, "help");

    assertThat(stored(Filter.ALL)).containsExactly("SUM help 1");
  }

  @Test
  void otlpMetrics_withOneName_staySeparate() {
    NumberDataPoint point = Points.point(harness.clock.unixNanos(), 1);
    harness.send("a", Points.gauge("shop", "requests", point));
    harness.send("a", Points.counter("shop", "requests", point));

    harness.requireAll();
  }

  private void announce(long server, boolean isExtended) {
    harness.append(
        new CapacityAnnouncement(server, SeriesCapacity.UNLIMITED, isExtended)
            .frame(harness.clock.unixNanos()));
  }

  private void send(String service, int id, String help) {
    harness.clock.advance(Duration.ofSeconds(1));
    NumberDataPoint point =
        Points.point(harness.clock.unixNanos(), 1, RandomMetrics.text("id", "" + id));
    Metric.Builder metric =
        Metric.newBuilder()
            .setName("requests_total")
            .setDescription(help)
            .addMetadata(RandomMetrics.text("prometheus.series", "samples"))
            .addMetadata(
                RandomMetrics.text("prometheus.type", help.isEmpty() ? "unknown" : "counter"));
    if (help.isEmpty()) {
      metric.getGaugeBuilder().addDataPoints(point);
    } else {
      metric
          .getSumBuilder()
          .setIsMonotonic(true)
          .setAggregationTemporalityValue(2)
          .addDataPoints(point);
    }
    harness.append(harness.frame("a", Points.data(service, metric.build())));
  }

  private static Filter ofType(String type) {
    return Filter.equal(Field.intrinsic("type"), Value.of(type));
  }

  /** The type, description and number of points of each series, sorted. */
  private List<String> stored(Filter filter) {
    Map<Series, Integer> counts = new HashMap<>();
    harness
        .store()
        .readSeries(
            TenantScope.all("a"),
            new SeriesQuery(filter, 0, Long.MAX_VALUE, Integer.MAX_VALUE, false),
            StoreHarness.budget(),
            (series, points) -> counts.merge(series, points.size(), Integer::sum) > 0);
    return counts.keySet().stream()
        .map(it -> it.metric().type() + " " + it.metric().description() + " " + counts.get(it))
        .sorted()
        .toList();
  }
}
