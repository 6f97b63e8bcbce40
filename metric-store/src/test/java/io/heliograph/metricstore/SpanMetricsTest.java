package io.heliograph.metricstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.metricstore.read.SelectedSeries;
import io.heliograph.metricstore.read.SeriesScan;
import io.heliograph.metricstore.series.OtlpBytes;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.span.LatencyThresholds;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.wire.trace.SqlDriverStep;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.trace.v1.Span;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the metrics that the store derives from the spans in its log. */
class SpanMetricsTest {

  private static final String TENANT = "tenant";
  private static final Duration MILLI = Duration.ofMillis(1);

  private final FaultFileSystem files = FaultFileSystem.create();
  private final StoreHarness harness =
      new StoreHarness(MetricStoreConfig.DEFAULT, () -> files.path("/metrics"));

  /** The start of the first step. */
  private final long start = harness.clock.unixNanos();

  private static long seconds(double count) {
    return Math.round(count * 1e9);
  }

  private void send(Span.Builder... spans) {
    harness.append(Spans.frame(TENANT, harness.clock.unixNanos(), Spans.of("cart", "1.2", spans)));
  }

  /**
   * Every point, except those of {@link DetectionFeaturesTest}, as "name{labels} @second value", in
   * order.
   */
  private List<String> points() {
    TreeMap<String, String> points = new TreeMap<>();
    harness
        .store()
        .readSeries(
            TenantScope.all(TENANT),
            StoreHarness.everything(),
            StoreHarness.budget(),
            (series, of) -> {
              Metric metric =
                  StoreHarness.parse(OtlpSeriesWriter.metricsData(series, of))
                      .getResourceMetrics(0)
                      .getScopeMetrics(0)
                      .getMetrics(0);
              for (NumberDataPoint point : metric.getSum().getDataPointsList()) {
                String value =
                    point.hasAsInt()
                        ? "" + point.getAsInt()
                        : String.format("%.3f", point.getAsDouble());
                put(points, metric, point.getAttributesList(), point.getTimeUnixNano(), value);
              }
              for (HistogramDataPoint point : metric.getHistogram().getDataPointsList()) {
                String value = String.format("%d in %.3f s", point.getCount(), point.getSum());
                put(points, metric, point.getAttributesList(), point.getTimeUnixNano(), value);
              }
              return true;
            });
    return points.entrySet().stream()
        .filter(e -> !e.getKey().matches(".*_(instance|client|network)_log_duration.*"))
        .map(e -> e.getKey() + " " + e.getValue())
        .toList();
  }

  private void put(
      Map<String, String> into, Metric metric, List<KeyValue> attributes, long time, String value) {
    StringBuilder text = new StringBuilder(metric.getName()).append('{');
    attributes.forEach(each ->
        text.append(each.getKey())
            .append('=')
            .append(each.getValue().getStringValue())
            .append(' '));
    into.put(text + "} @" + (time - start) / 1_000_000_000, value);
  }

  @Test
  void spans_areCountedAgain_asSoonAsAClockThatWasAheadIsCorrected() {
    for (Duration error :
        List.of(Duration.ofMinutes(2), Duration.ofMinutes(10), Duration.ofDays(3))) {
      send(Spans.span("before", harness.clock.unixNanos(), MILLI));
      harness.clock.jump(error);
      harness.pass(Duration.ofSeconds(20));
      harness.clock.jump(error.negated());
      harness.pass(Duration.ZERO);
      send(Spans.span("after", harness.clock.unixNanos(), MILLI));
      harness.pass(Duration.ofSeconds(40));
      assertThat(harness.store().spanStepsEnd(TENANT))
          .isEqualTo(harness.clock.unixNanos() - seconds(10));
    }

    assertThat(points())
        .filteredOn(point -> point.startsWith("traces_spanmetrics_calls"))
        .map(point -> point.replaceAll(".*span_name=(\\w+).*}", "$1"))
        .containsExactlyInAnyOrder(
            "before @10 1",
            "after @30 1",
            "before @70 1",
            "after @90 1",
            "before @130 1",
            "after @150 1");
  }

  @Test
  void spansOfAGoSqlDriver_areOneCallWithoutErrors() {
    long id = 1;
    for (String name :
        List.of("conn.reset_session", "conn.query", "conn.prepare", "stmt.query", "rows")) {
      Span.Builder span =
          Spans.span("sql." + name, start, MILLI)
              .setKind(Span.SpanKind.SPAN_KIND_CLIENT)
              .setSpanId(ByteString.fromHex("%016x".formatted(id++)));
      span.addAttributesBuilder()
          .setKey("db.system.name")
          .getValueBuilder()
          .setStringValue("mysql");
      if (name.equals("conn.query")) {
        span.getStatusBuilder().setCodeValue(2);
        span.addEventsBuilder()
            .addAttributesBuilder()
            .setKey("exception.message")
            .getValueBuilder()
            .setStringValue(SqlDriverStep.SKIP_MESSAGE);
      }
      send(span);
    }
    harness.pass(Duration.ofSeconds(60));

    assertThat(points())
        .noneMatch(point -> point.contains("STATUS_CODE_ERROR"))
        .filteredOn(point -> point.matches("traces_service_graph_request(_total)?[{].*"))
        .singleElement()
        .asString()
        .endsWith(" 1");
  }

  @Test
  void thresholds_divideTheirBucket_acrossRestarts() {
    harness.append(
        new LatencyThresholds(TENANT, Map.of("shop", List.of(300_000_000L)))
            .frame(harness.clock.unixNanos()));
    restart();
    for (int millis : List.of(256, 257, 300, 301, 513)) {
      send("shop", Spans.span("GET /", start, MILLI.multipliedBy(millis)));
      send("other", Spans.span("GET /", start, MILLI.multipliedBy(millis)));
      restart();
    }
    harness.pass(Duration.ofSeconds(30));

    assertThat(points())
        .filteredOn(point -> point.startsWith("traces_spanmetrics_threshold_calls"))
        .map(point -> point.replaceAll(".*service=(\\w+).*exceeded=(\\w+).*}", "$1 $2"))
        .containsExactly("shop false @10 2", "shop true @10 1");
  }

  @Test
  void name_thatIsLong_isCutBeforeACharacter() {
    String kept = "x".repeat(1_023);
    send(
        Spans.span(kept + "\u00e4" + "y".repeat(100_000), start, MILLI),
        Spans.span(kept + "\u00f6", start, MILLI));
    harness.pass(Duration.ofSeconds(30));
    assertThat(points())
        .filteredOn(point -> point.startsWith("traces_spanmetrics_calls"))
        .singleElement()
        .asString()
        .endsWith("span_name=" + kept + " status_code=STATUS_CODE_UNSET } @10 2");
  }

  @Test
  void spans_ofAClosedStep_areCountedByOperationStatusAndVersion() {
    harness.clock.advance(Duration.ofSeconds(9));
    send(
        Spans.span("GET /", start + seconds(1), MILLI.multipliedBy(100)),
        Spans.failed(Spans.span("GET /", start + seconds(9), MILLI.multipliedBy(10))),
        Spans.span("GET /", start + seconds(2), MILLI.multipliedBy(10)));
    assertThat(points()).isEmpty();
    harness.pass(Duration.ofSeconds(10));
    assertThat(points()).as("19 s").isEmpty();
    assertThat(harness.store().spanStepsEnd(TENANT)).isEqualTo(start);
    harness.pass(Duration.ofSeconds(1));
    String operation = "service=cart span_kind=SPAN_KIND_SERVER span_name=GET / ";
    assertThat(points())
        .containsExactly(
            "traces_spanmetrics_calls{" + operation + "status_code=STATUS_CODE_ERROR } @10 1",
            "traces_spanmetrics_calls{" + operation + "status_code=STATUS_CODE_UNSET } @10 2",
            "traces_spanmetrics_latency{"
                + operation
                + "status_code=STATUS_CODE_ERROR } @10 1 in 0.010 s",
            "traces_spanmetrics_latency{"
                + operation
                + "status_code=STATUS_CODE_UNSET } @10 2 in 0.110 s",
            // ln 100 + 2 ln 10
            "traces_spanmetrics_log_duration{" + operation + "} @10 9.210",
            "traces_spanmetrics_versions{service=cart service_version=1.2 } @10 3");
    assertThat(harness.store().spanStepsEnd(TENANT)).isEqualTo(start + seconds(10));
  }

  @Test
  void sampledSpans_countByTheirThreshold() {
    send(
        Spans.span("a", start, MILLI).setTraceState("ot=th:f333"),
        Spans.span("a", start, MILLI).setTraceState("vendor=1, ot=rv:1;th:8"),
        Spans.span("a", start, MILLI).setTraceState("ot=th:0"),
        Spans.span("a", start, MILLI).setTraceState("ot=th:xyz"));
    harness.pass(Duration.ofSeconds(30));
    assertThat(points().getFirst()).endsWith(" 24");
  }

  @Test
  void history_sentFaster_hasStepsOfItsOwnTime() {
    long begin = start - Duration.ofDays(1).toNanos();
    for (int minute = 0; minute < 5; minute++) {
      long end = begin + Duration.ofMinutes(minute).toNanos();
      send(Spans.span("a", end, MILLI), Spans.span("a", end + seconds(31), MILLI));
    }
    // The last one isn't closed yet.
    assertThat(points().stream().filter(point -> point.startsWith("traces_spanmetrics_calls")))
        .hasSize(9);
    assertThat(harness.store().spanStepsEnd(TENANT))
        .isEqualTo(begin + Duration.ofMinutes(4).toNanos() + seconds(20));
  }

  @Test
  void lateSpans_areAddedToTheirOwnStep_onceInAnyState() {
    send(Spans.span("a", start, MILLI));
    harness.pass(Duration.ofHours(3));
    send(Spans.span("a", start + 1, MILLI), Spans.span("a", start - seconds(90_000), MILLI));
    harness.pass(Duration.ofSeconds(10));
    send(Spans.span("a", start + 2, MILLI));
    restart();
    send(Spans.span("a", start + 3, MILLI));
    harness.store().consumer().rollBack();
    harness.replay();

    for (Duration wait : List.of(Duration.ofSeconds(10), Duration.ofDays(2))) {
      harness.pass(wait);
      harness.store().checkpoint();
      assertThat(points())
          .filteredOn(point -> point.matches("traces_spanmetrics_(calls|latency)[{].*"))
          .map(point -> point.replaceAll(".*} ", ""))
          .containsExactly("@-89990 1", "@10 4", "@-89990 1 in 0.001 s", "@10 4 in 0.004 s");
    }
    assertThat(harness.store().statistics().rejectedPoints()).isEmpty();
  }

  @Test
  void lateSpans_ofThousandsOfSteps_allCount() {
    send(Spans.span("now", start, MILLI));
    send(
        IntStream.range(0, 2_100)
            .mapToObj(i -> Spans.span("old", start - seconds(600 + 10 * i), MILLI))
            .toArray(Span.Builder[]::new));
    restart();
    harness.pass(Duration.ofSeconds(30));

    assertThat(totals("traces_spanmetrics_calls{").values()).containsExactly(1L, 2_100L);
  }

  /** The calls of each step as anomaly detection reads them, by the second of its end. */
  private Map<Long, Long> scoredCalls() {
    return scored("_calls");
  }

  private Map<Long, Long> scored(String nameSuffix) {
    Map<Long, Long> calls = new TreeMap<>();
    try (SeriesScan scan =
        harness
            .store()
            .scanSeries(TenantScope.all(TENANT), 0, Long.MAX_VALUE, StoreHarness.budget())) {
      scan.readForDetection();
      try (SeriesScan.Reader reader = scan.reader()) {
        for (SelectedSeries series : scan.select(Filter.ALL)) {
          SeriesPoints of = reader.readWhole(series);
          for (int i = 0;
              i < of.size() && series.parts().metricMessage().name().endsWith(nameSuffix);
              i++) {
            calls.merge(
                (of.timeUnixNanos(i) - start) / seconds(1), Math.round(of.value(i)), Long::sum);
          }
        }
      }
    }
    return calls;
  }

  /** Sends a span for each second in {@code [from, to)}. */
  private void sendEachSecond(int from, int to) {
    send(
        IntStream.range(from, to)
            .mapToObj(second -> Spans.span("a", start + seconds(second), MILLI))
            .toArray(Span.Builder[]::new));
  }

  @Test
  void backlog_fillsItsOwnSteps_andChangesNothingThatDetectionReads() {
    harness.pass(Duration.ofSeconds(10));
    sendEachSecond(0, 10);
    harness.pass(Duration.ofMinutes(2));
    sendEachSecond(10, 70);
    restart();
    harness.pass(Duration.ofSeconds(10));
    sendEachSecond(70, 140);
    harness.pass(Duration.ofSeconds(30));

    assertThat(points())
        .filteredOn(point -> point.startsWith("traces_spanmetrics_calls{"))
        .hasSize(14)
        .allMatch(point -> point.endsWith(" 10"));
    assertThat(scoredCalls()).isEqualTo(Map.of(10L, 10L, 130L, 10L, 140L, 10L));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 60, 180})
  void steadilyLateSpans_reachDetectionAtTheirRate(int exportSeconds) {
    send("punctual", Spans.span("a", start, MILLI));
    harness.pass(Duration.ofSeconds(exportSeconds + 40));
    for (int from = 0; from < 4 * exportSeconds; from += exportSeconds) {
      sendEachSecond(from, from + exportSeconds);
      restart();
      harness.pass(Duration.ofSeconds(exportSeconds));
    }

    assertThat(Lists.reverse(List.copyOf(scoredCalls().values())).subList(0, 3))
        .containsOnly((long) exportSeconds);
  }

  @Test
  void copiesOfLateSpans_areSeenOnlyByDetection_andAreDeletedWithTheirOriginals() {
    send(Spans.span("a", start, MILLI));
    harness.pass(Duration.ofSeconds(100));
    sendEachSecond(60, 70);

    for (Duration wait : List.of(Duration.ofSeconds(30), Duration.ofDays(2))) {
      harness.pass(wait);
      harness.store().checkpoint();
      assertThat(scoredCalls()).isEqualTo(Map.of(10L, 1L, 100L, 10L));
      assertThat(points())
          .filteredOn(point -> point.matches("traces_.*_calls[{].*"))
          .map(point -> point.replaceAll(".*} ", ""))
          .containsExactly("@10 1", "@70 10");
      assertThat(
              harness
                  .store()
                  .listMetrics(
                      TenantScope.all(TENANT), "calls", 0, Long.MAX_VALUE, StoreHarness.budget())
                  .metrics())
          .map(MetricList.Entry::seriesCount)
          .containsExactly(1L);
    }
    Filter calls = Filter.equal(Field.intrinsic("name"), Value.of("traces_spanmetrics_calls"));
    var _ = harness.requestDeletion(TENANT, calls, 0, Long.MAX_VALUE);
    assertThat(scoredCalls()).isEmpty();
  }

  @Test
  void spansBeyondTheRetention_areReportedOnce_afterARestartAndARollBack() {
    harness.pass(Duration.ofMinutes(10));
    long now = harness.clock.unixNanos();
    long expired = now - Duration.ofDays(400).toNanos();
    send(Spans.span("a", now, MILLI));
    send(Spans.span("checkpointed", expired - 1, MILLI));
    harness.store().checkpoint();
    send(Spans.span("replayed", expired, MILLI));
    Omission both = new Omission("late_span", "cart", 2, expired - 1, expired);

    harness.restart();
    assertThat(harness.store().omissions(TENANT)).containsExactly(both);

    harness.store().consumer().rollBack();
    harness.replay();
    assertThat(harness.store().omissions(TENANT)).containsExactly(both);
  }

  @Test
  void slowestSpan_isAnExemplar() {
    Span slow = Spans.span("slow", start + 1, MILLI.multipliedBy(50)).setName("a").build();
    send(Spans.span("a", start, MILLI), slow.toBuilder(), Spans.span("a", start + 2, MILLI));
    harness.pass(Duration.ofSeconds(30));
    List<ExemplarList.Entry> found =
        harness
            .store()
            .listExemplars(
                TenantScope.all(TENANT),
                new ExemplarQuery(
                    Filter.ALL,
                    new OtlpBytes(slow.getTraceId().toByteArray()),
                    0,
                    Long.MAX_VALUE,
                    10),
                StoreHarness.budget())
            .exemplars();
    assertThat(found).hasSize(1);
  }

  @Test
  @Tag("slow")
  void unboundedNames_overflow_onlyInTheirService() {
    Span.Builder[] spans = new Span.Builder[10_100];
    for (int i = 0; i < spans.length; i++) {
      spans[i] = Spans.span("GET /" + i, start, MILLI);
    }
    send(spans);
    send("payments", Spans.span("POST /refund", start, MILLI));
    harness.pass(Duration.ofSeconds(30));
    List<String> calls =
        points().stream().filter(point -> point.startsWith("traces_spanmetrics_calls")).toList();
    assertThat(calls)
        .hasSize(10_002)
        .anyMatch(point -> point.matches(".*overflow.*service=cart.*span_name=.other.* 100"))
        .anyMatch(point -> point.matches(".*service=payments.*span_name=POST /refund.* 1"));
  }

  @Test
  void fractionalWeights_areNotLost_inStepsWithOneSpan() {
    for (int step = 0; step < 90; step++) {
      send(Spans.span("a", harness.clock.unixNanos(), MILLI).setTraceState("ot=th:4"));
      harness.pass(Duration.ofSeconds(10));
    }
    harness.pass(Duration.ofSeconds(30));
    assertThat(totals("traces_spanmetrics_calls{").values())
        .singleElement()
        .satisfies(total -> assertThat(total).isBetween(118L, 122L));
  }

  /** The sum of each matching series' points, by its labels. */
  private Map<String, Long> totals(String prefix) {
    Map<String, Long> totals = new TreeMap<>();
    for (String point : points()) {
      if (point.startsWith(prefix)) {
        totals.merge(
            point.substring(prefix.length(), point.indexOf(" }")),
            Long.parseLong(point.substring(point.lastIndexOf(' ') + 1)),
            Long::sum);
      }
    }
    return totals;
  }

  /** Lets all waiting spans expire, and returns the calls of each edge. */
  private Map<String, Long> edges() {
    passSteps(5);
    return totals("traces_service_graph_request{");
  }

  private void passSteps(int count) {
    for (int i = 0; i < count; i++) {
      harness.pass(Duration.ofSeconds(10));
    }
  }

  /** Runs two exports some steps apart, with a restart between them. */
  private void exportApart(int steps, boolean isReversed, Runnable first, Runnable second) {
    (isReversed ? second : first).run();
    passSteps(steps);
    restart();
    (isReversed ? first : second).run();
    passSteps(5);
    harness.store().checkpoint();
  }

  /** The points of a metric that are not zero, without some of their labels. */
  private List<String> nonZero(String metric) {
    return points().stream()
        .filter(point -> point.startsWith(metric + "{") && !point.matches(".*@\\d+ 0( .*)?"))
        .map(point ->
            point.replaceAll(".*[{]|span_kind=\\w+ |span_name=\\w+ |status_code=STATUS_CODE_", ""))
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"3, false", "3, true", "60, false", "60, true"})
  void spansOfACall_arePaired_minutesApart(int steps, boolean isServerFirst) {
    Span.SpanKind client = Span.SpanKind.SPAN_KIND_CLIENT;
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    exportApart(
        steps,
        isServerFirst,
        () ->
            send(
                "shop",
                named(client, 10, 1, "server.address", "a"),
                part(client, 20, 1, start),
                part(server, 30, 0, start)),
        () ->
            send(
                "cart",
                Spans.failed(part(server, 11, 10, start)),
                part(server, 21, 20, start),
                part(server, 31, 30, start)));

    assertThat(nonZero("traces_service_graph_request"))
        .containsExactly("client=shop server=cart } @10 3");
    assertThat(nonZero("traces_service_graph_request_failed"))
        .containsExactly("client=shop server=cart } @10 1");
    assertThat(nonZero("traces_service_graph_request_server_seconds"))
        .containsExactly("client=shop server=cart } @10 3 in 0.003 s");
  }

  @ParameterizedTest
  @CsvSource({
    "0, false, 0",
    "0, true, 0",
    "3, false, 0",
    "3, true, 0",
    "60, false, 0x300",
    "60, true, 0x300",
    "3, false, 0x100",
    "3, true, 0x100"
  })
  void requestWithTwoServerSpans_countsOnce(int steps, boolean isInnerFirst, int innerFlags) {
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    exportApart(
        steps,
        isInnerFirst,
        () -> send(part(server, 10, 0, start)),
        () -> send(Spans.failed(part(server, 11, 10, start).setFlags(innerFlags))));

    assertThat(nonZero("traces_spanmetrics_calls"))
        .containsExactlyInAnyOrder(
            "service=cart UNSET } @10 1", "service=cart span_role=nested ERROR } @10 1");
    assertThat(nonZero("traces_spanmetrics_latency"))
        .containsExactlyInAnyOrder(
            "service=cart UNSET } @10 1 in 0.001 s",
            "service=cart span_role=nested ERROR } @10 1 in 0.001 s");
  }

  /**
   * The root's service calls the cart, which has two server spans and calls the stock and a
   * database. A restart follows each export.
   */
  @ParameterizedTest
  @CsvSource({"0, 0123", "0, 3210", "3, 0123", "3, 3210", "3, 2301", "14, 1230"})
  void weightOfTheRoot_holdsForItsTrace_inAnyOrder(int steps, String order) {
    Span.SpanKind client = Span.SpanKind.SPAN_KIND_CLIENT;
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    Span.Builder root =
        part(server, 1, 0, start)
            .addAttributes(RandomMetrics.text("sampler.type", "probabilistic"))
            .addAttributes(RandomMetrics.text("sampler.param", "0.1"));
    List<Runnable> exports =
        List.of(
            () -> send("shop", root, part(client, 2, 1, start)),
            () ->
                send("cart", part(server, 3, 2, start), named(client, 5, 4, "server.address", "a")),
            () ->
                send("cart", part(server, 4, 3, start), named(client, 7, 4, "db.system", "redis")),
            () -> send("stock", Spans.failed(part(server, 6, 5, start))));
    for (int i = 0; i < order.length(); i++) {
      exports.get(order.charAt(i) - '0').run();
      passSteps(steps);
      restart();
    }
    passSteps(5);

    assertThat(nonZero("traces_spanmetrics_calls"))
        .containsExactlyInAnyOrder(
            "service=shop UNSET } @10 10",
            "service=shop UNSET } @10 10",
            "service=cart UNSET } @10 10",
            "service=cart span_role=nested UNSET } @10 10",
            "service=cart UNSET } @10 20",
            "service=stock ERROR } @10 10");
    assertThat(nonZero("traces_service_graph_request"))
        .containsExactlyInAnyOrder(
            "client=shop server=cart } @10 10",
            "client=cart server=stock } @10 10",
            "client=cart connection_type=database server=redis } @10 10");
  }

  @ParameterizedTest
  @CsvSource({"1, 012", "1, 201", "1, 021", "4, 012", "4, 201", "4, 021", "4, 102", "4, 210"})
  void traceWithTwoRoots_hasTheWeightOfTheHeavier_inAnyOrder(String lighter, String order) {
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    Span.Builder query = named(Span.SpanKind.SPAN_KIND_CLIENT, 3, 1, "db.system", "redis");
    List<Runnable> exports =
        List.of(
            () -> send("light", named(server, 1, 0, "SampleRate", lighter)),
            () -> send("heavy", named(server, 2, 0, "SampleRate", "10")),
            () -> send("cart", query));
    for (int i = 0; i < order.length(); i++) {
      exports.get(order.charAt(i) - '0').run();
      passSteps(3);
      restart();
    }
    passSteps(5);

    assertThat(nonZero("traces_spanmetrics_calls"))
        .containsExactlyInAnyOrder(
            "service=light UNSET } @10 " + lighter,
            "service=heavy UNSET } @10 10",
            "service=cart UNSET } @10 10");
    assertThat(nonZero("traces_service_graph_request"))
        .containsExactlyInAnyOrder(
            "client=light server=cart } @10 10",
            "client=cart connection_type=database server=redis } @10 10");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void samplingSums_reachOnlyDetection_alsoFromALateRoot(int steps) {
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    send("cart", part(server, 2, 1, start));
    passSteps(steps);
    send("shop", named(server, 1, 0, "SampleRate", "10"));
    restart();
    passSteps(5);

    assertThat(scored("_omitted").values()).containsExactly(2 * 9L);
    assertThat(points()).noneMatch(point -> point.contains("omi"));
  }

  @Test
  void samplingSums_behindATailSampler_haveOnlyTheSampledSpans() {
    send(Spans.failed(Spans.span("a", start, MILLI)));
    restart();
    send(Spans.span("a", start, MILLI).setTraceState("ot=th:f"));
    passSteps(5);

    assertThat(scored("_omitted")).isEqualTo(Map.of(10L, 15L));
    assertThat(scored("_omission_chances")).isEqualTo(Map.of(10L, 1L));
  }

  @Test
  void ownThresholdOrRate_isNotMultipliedByTheSameOneOfTheRoot() {
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    send("all", part(server, 2, 1, start).setTraceState("ot=th:0"));
    send("tail", part(server, 3, 1, start).setTraceState("ot=th:e"));
    send("stated", named(server, 4, 1, "SampleRate", "80"));
    send("shop", named(server, 1, 0, "SampleRate", "10").setTraceState("ot=th:e"));
    passSteps(5);

    assertThat(nonZero("traces_spanmetrics_calls"))
        .containsExactlyInAnyOrder(
            "service=shop UNSET } @10 80",
            "service=all UNSET } @10 10",
            "service=tail UNSET } @10 80",
            "service=stated UNSET } @10 80");
  }

  private Span.Builder named(Span.SpanKind kind, long id, long parent, String key, String peer) {
    return part(kind, id, parent, start).addAttributes(RandomMetrics.text(key, peer));
  }

  private void restart() {
    harness.store().checkpoint();
    harness.store().close();
    harness.restart();
  }

  @Test
  void firstSpansOfATenant_waitAsLongAsOthers() {
    harness.pass(Duration.ofSeconds(9));
    send("cart", part(Span.SpanKind.SPAN_KIND_SERVER, 11, 10, start + seconds(8)));
    harness.pass(Duration.ofSeconds(4));
    send("shop", part(Span.SpanKind.SPAN_KIND_CLIENT, 10, 0, start + seconds(8)));
    assertThat(edges()).containsExactly(Map.entry("client=shop server=cart", 1L));
  }

  @Test
  void manyCalls_inOneInterval_areAllPaired() {
    int count = 45_000;
    Span.Builder[] clients = new Span.Builder[count];
    Span.Builder[] servers = new Span.Builder[count];
    for (int i = 0; i < count; i++) {
      clients[i] = part(Span.SpanKind.SPAN_KIND_CLIENT, 10 + 2L * i, 0, start);
      servers[i] = part(Span.SpanKind.SPAN_KIND_SERVER, 11 + 2L * i, 10 + 2L * i, start);
    }
    send("cart", servers);
    send("shop", clients);
    assertThat(edges()).containsExactly(Map.entry("client=shop server=cart", 45_000L));
  }

  @Test
  void client_whoseServerSpanIsMissing_callsTheServiceKnownForItsAddress() {
    Span.SpanKind client = Span.SpanKind.SPAN_KIND_CLIENT;
    send(
        "shop",
        named(client, 10, 1, "server.address", "a"),
        named(client, 20, 1, "server.address", "a"));
    send("cart", part(Span.SpanKind.SPAN_KIND_SERVER, 11, 10, start));
    restart();
    assertThat(edges()).containsExactly(Map.entry("client=shop server=cart", 2L));
  }

  @Test
  void callWithoutAClientSpan_isAnEdge_whicheverSpanComesFirst() {
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    // A tenant's first export starts its clock, which ends an interval.
    send("shop", part(server, 1, 0, start));
    harness.pass(Duration.ofSeconds(1));
    send("shop", part(server, 10, 0, start));
    send("cart", part(server, 21, 20, start), part(server, 22, 21, start));
    harness.pass(Duration.ofSeconds(10));
    restart();
    send("cart", part(Span.SpanKind.SPAN_KIND_INTERNAL, 11, 10, start));
    send("shop", part(Span.SpanKind.SPAN_KIND_INTERNAL, 20, 10, start));
    assertThat(edges()).containsExactly(Map.entry("client=shop server=cart", 2L));
    assertThat(harness.store().statistics().rejectedPoints()).isEmpty();
  }

  @Test
  void callWithoutAClientSpan_hasTheEnvironmentOfItsCaller() {
    Span.SpanKind server = Span.SpanKind.SPAN_KIND_SERVER;
    var cart = Spans.of("cart", "", part(server, 11, 10, start)).toBuilder();
    cart.getResourceBuilder()
        .addAttributes(RandomMetrics.text("deployment.environment.name", "test"));
    harness.append(
        Spans.frame(
            TENANT,
            harness.clock.unixNanos(),
            cart.build(),
            Spans.of("shop", "", part(server, 10, 0, start))));
    assertThat(edges()).containsExactly(Map.entry("client=shop server=cart", 1L));
  }

  @Test
  void serverSpanWithTheIdOfItsClientSpan_isOneCall() {
    harness.append(
        Spans.frame(
            TENANT,
            harness.clock.unixNanos(),
            Spans.of(
                "shop",
                "",
                part(Span.SpanKind.SPAN_KIND_SERVER, 1, 0, start),
                named(Span.SpanKind.SPAN_KIND_CLIENT, 10, 1, "peer.service", "cart")),
            Spans.of(
                "cart",
                "",
                part(Span.SpanKind.SPAN_KIND_SERVER, 10, 1, start),
                part(Span.SpanKind.SPAN_KIND_INTERNAL, 11, 10, start))));
    assertThat(edges()).containsExactly(Map.entry("client=shop server=cart", 1L));
  }

  @Test
  void serverSpanWithTheIdOfItsClientSpan_isOneCall_ifItsChildArrivesFirst() {
    send("cart", part(Span.SpanKind.SPAN_KIND_INTERNAL, 11, 10, start));
    send(
        "shop",
        part(Span.SpanKind.SPAN_KIND_SERVER, 1, 0, start),
        part(Span.SpanKind.SPAN_KIND_CLIENT, 10, 1, start));
    send("cart", part(Span.SpanKind.SPAN_KIND_SERVER, 10, 1, start));
    send("cart", part(Span.SpanKind.SPAN_KIND_INTERNAL, 12, 10, start));
    assertThat(edges()).containsExactly(Map.entry("client=shop server=cart", 1L));
  }

  @Test
  void serviceThatIsDown_keepsItsCalls_untilItHasBeenSilentForAWeek() {
    send("cart", part(Span.SpanKind.SPAN_KIND_SERVER, 1, 0, start));
    restart();
    for (int hours : List.of(167, 2)) {
      for (int hour = 0; hour < hours; hour++) {
        harness.pass(Duration.ofHours(1));
        send("shop", part(Span.SpanKind.SPAN_KIND_SERVER, 2, 0, harness.clock.unixNanos()));
      }
      send(
          "shop",
          part(Span.SpanKind.SPAN_KIND_CLIENT, hours + 10, 2, harness.clock.unixNanos())
              .addAttributes(RandomMetrics.text("server.address", "cart.shop.svc")));
      var _ = edges();
    }
    assertThat(edges())
        .isEqualTo(
            Map.of(
                "client=shop server=cart", 1L,
                "client=shop connection_type=virtual_node server=cart.shop.svc", 1L));
  }

  @Test
  void eachConsumer_isACall_beforeOrAfterItsProducer() {
    String queue = "messaging.destination";
    send("audit", named(Span.SpanKind.SPAN_KIND_CONSUMER, 11, 10, queue, "orders"));
    send("billing", named(Span.SpanKind.SPAN_KIND_CONSUMER, 12, 10, queue, "orders"));
    send("shop", named(Span.SpanKind.SPAN_KIND_PRODUCER, 10, 1, queue, "orders"));
    restart();
    send("mail", named(Span.SpanKind.SPAN_KIND_CONSUMER, 13, 10, queue, "orders"));
    assertThat(edges())
        .isEqualTo(
            Map.of(
                "client=shop connection_type=messaging_system server=audit", 1L,
                "client=shop connection_type=messaging_system server=billing", 1L,
                "client=shop connection_type=messaging_system server=mail", 1L));
  }

  @Test
  void queueNamedLikeItsProducer_countsPairedAndUnpairedConsumers() {
    String queue = "messaging.destination";
    send("orders", named(Span.SpanKind.SPAN_KIND_PRODUCER, 10, 1, queue, "orders"));
    send("worker", named(Span.SpanKind.SPAN_KIND_CONSUMER, 11, 10, queue, "orders"));
    send("worker", named(Span.SpanKind.SPAN_KIND_CONSUMER, 21, 0, queue, "orders"));
    assertThat(edges())
        .containsExactly(
            Map.entry("client=orders connection_type=messaging_system server=worker", 2L));
  }

  @Test
  void nestedClients_areOneCall_alsoInSeparateRequests() {
    Span.SpanKind client = Span.SpanKind.SPAN_KIND_CLIENT;
    send("cart", part(Span.SpanKind.SPAN_KIND_SERVER, 12, 11, start));
    send("shop", named(client, 11, 10, "server.address", "cart.internal"));
    send("shop", named(client, 21, 20, "server.address", "search.internal"));
    restart();
    send("shop", named(client, 10, 1, "server.address", "cart.internal"));
    send("shop", named(client, 20, 1, "db.system", "elasticsearch"));
    send("shop", named(client, 30, 1, "db.system", "h2"), named(client, 31, 30, "db.system", "h2"));
    assertThat(edges())
        .isEqualTo(
            Map.of(
                "client=shop server=cart", 1L,
                "client=shop connection_type=database server=elasticsearch", 1L,
                "client=shop connection_type=database server=h2", 1L));
  }

  @Test
  void roles_areKeptByARestart_andFallbackSpansJoinTheirSeries() {
    int local = 0x100;
    int remote = 0x300;
    send(part(Span.SpanKind.SPAN_KIND_SERVER, 12, 11, start).setFlags(local));
    send("risk", part(Span.SpanKind.SPAN_KIND_INTERNAL, 21, 20, start).setFlags(remote));
    send("alone", part(Span.SpanKind.SPAN_KIND_SERVER, 31, 30, start).setFlags(local));
    harness.store().checkpoint();
    harness.store().close();
    harness.restart();
    send(
        part(Span.SpanKind.SPAN_KIND_SERVER, 11, 10, start).setFlags(local),
        part(Span.SpanKind.SPAN_KIND_SERVER, 10, 0, start));
    send("risk", part(Span.SpanKind.SPAN_KIND_INTERNAL, 22, 0, start));
    harness.pass(Duration.ofSeconds(30));

    assertThat(points())
        .filteredOn(point -> point.startsWith("traces_spanmetrics_latency{"))
        .map(
            point -> point.replaceAll(".*\\{|span_kind=\\w+ span_name=call |status_code.*@10 ", ""))
        .containsExactlyInAnyOrder(
            "service=alone 1 in 0.001 s",
            "service=cart 1 in 0.001 s",
            "service=cart span_role=nested 2 in 0.002 s",
            "service=risk span_role=request 2 in 0.002 s");
  }

  @Test
  void batches_countTheirMessages_alsoAfterARestart() {
    for (var kind : List.of(Span.SpanKind.SPAN_KIND_PRODUCER, Span.SpanKind.SPAN_KIND_CONSUMER)) {
      Span.Builder batch =
          part(kind, 10 + kind.getNumber(), 0, start)
              .addAttributes(RandomMetrics.text("messaging.destination.name", "orders"));
      batch
          .addAttributesBuilder()
          .setKey("messaging.batch.message_count")
          .getValueBuilder()
          .setIntValue(100);
      send("mail", batch);
    }
    harness.store().checkpoint();
    harness.store().close();
    harness.restart();
    for (int i = 0; i < 5; i++) {
      harness.pass(Duration.ofSeconds(10));
    }

    assertThat(points())
        .map(point -> point.replaceAll("traces_|service=mail |span_name.*_UNSET | @\\d+", ""))
        .contains(
            "spanmetrics_latency{span_kind=SPAN_KIND_CONSUMER } 100 in 0.001 s",
            "spanmetrics_batched_messages{span_kind=SPAN_KIND_CONSUMER } 99",
            "service_graph_request{client=mail connection_type=messaging_system server=orders } 100",
            "service_graph_request{client=orders connection_type=messaging_system server=mail } 100");
  }

  @Test
  void childrenOfAServerSpanThatSharesItsId_areNoRequests() {
    harness.append(
        Spans.frame(
            TENANT,
            harness.clock.unixNanos(),
            Spans.of("shop", "", part(Span.SpanKind.SPAN_KIND_CLIENT, 10, 0, start)),
            Spans.of(
                "cart",
                "",
                part(Span.SpanKind.SPAN_KIND_INTERNAL, 11, 10, start),
                part(Span.SpanKind.SPAN_KIND_SERVER, 10, 0, start))));
    harness.pass(Duration.ofSeconds(30));

    assertThat(points()).isNotEmpty().noneMatch(point -> point.contains("span_role"));
  }

  @Test
  void openSteps_areKeptByARestart() {
    send(Spans.span("a", start, MILLI));
    harness.store().checkpoint();
    long checkpointed = harness.store().consumer().checkpointedOffset(0);
    send(Spans.span("a", start + 1, MILLI));
    harness.store().close();
    harness.restart();
    assertThat(checkpointed).isEqualTo(1);
    harness.pass(Duration.ofSeconds(30));
    assertThat(points().getFirst()).endsWith(" 2");
    assertThat(harness.store().spanStepsEnd(TENANT)).isEqualTo(start + seconds(20));
  }

  /** A span of a trace that both ends of a call are in. */
  private static Span.Builder part(Span.SpanKind kind, long id, long parent, long end) {
    return Spans.span("call", end, MILLI)
        .setKind(kind)
        .setTraceId(ByteString.copyFrom(Spans.id(1, 2)))
        .setSpanId(ByteString.copyFrom(Spans.id(id)))
        .setParentSpanId(parent == 0 ? ByteString.EMPTY : ByteString.copyFrom(Spans.id(parent)));
  }

  private void send(String service, Span.Builder... spans) {
    harness.append(Spans.frame(TENANT, harness.clock.unixNanos(), Spans.of(service, "", spans)));
  }

  private List<String> calls() {
    return points().stream()
        .filter(point -> point.startsWith("traces_service_graph_request"))
        .map(point -> point.substring("traces_service_graph_request".length()))
        .toList();
  }

  @Test
  void clientAndServerSpans_areACall_whicheverComesFirst() {
    send("cart", Spans.failed(part(Span.SpanKind.SPAN_KIND_SERVER, 11, 10, start)));
    send(
        "shop",
        part(Span.SpanKind.SPAN_KIND_CLIENT, 10, 1, start + 1),
        part(Span.SpanKind.SPAN_KIND_CLIENT, 20, 1, start + 2));
    harness.store().checkpoint();
    harness.store().close();
    harness.restart();
    send("cart", part(Span.SpanKind.SPAN_KIND_SERVER, 21, 20, start));
    harness.pass(Duration.ofSeconds(30));
    assertThat(calls())
        .containsExactly(
            "_client_seconds{client=shop server=cart } @10 2 in 0.002 s",
            "_failed{client=shop server=cart } @10 1",
            "_server_seconds{client=shop server=cart } @10 2 in 0.002 s",
            "{client=shop server=cart } @10 2");
    assertThat(harness.store().statistics().rejectedPoints()).isEmpty();
  }

  @Test
  void calls_ofASenderWhoseClockIsAhead_countInTheStepOfTheirArrival() {
    long tomorrow = start + Duration.ofDays(1).toNanos();
    send("cart", part(Span.SpanKind.SPAN_KIND_SERVER, 11, 10, start));
    send(
        "shop",
        part(Span.SpanKind.SPAN_KIND_CLIENT, 10, 1, tomorrow),
        part(Span.SpanKind.SPAN_KIND_CLIENT, 20, 1, tomorrow + seconds(60))
            .addAttributes(RandomMetrics.text("db.system", "h2")));
    harness.pass(Duration.ofSeconds(30));
    assertThat(calls())
        .filteredOn(call -> call.startsWith("{"))
        .containsExactlyInAnyOrder(
            "{client=shop server=cart } @10 1",
            "{client=shop connection_type=database server=h2 } @10 1");
  }

  @Test
  void callsOfWhichOneEndIsKnown_countIfItNamesTheOther() {
    send(
        "shop",
        part(Span.SpanKind.SPAN_KIND_CLIENT, 10, 1, start)
            .addAttributes(RandomMetrics.text("db.system", "postgresql"))
            .addAttributes(RandomMetrics.text("server.address", "10.0.0.1")),
        part(Span.SpanKind.SPAN_KIND_CLIENT, 11, 1, start)
            .addAttributes(RandomMetrics.text("server.address", "api.example.com")),
        part(Span.SpanKind.SPAN_KIND_PRODUCER, 12, 1, start)
            .addAttributes(RandomMetrics.text("messaging.destination.name", "orders")),
        part(Span.SpanKind.SPAN_KIND_CLIENT, 13, 1, start));
    send(
        "mail",
        part(Span.SpanKind.SPAN_KIND_CONSUMER, 14, 0, start)
            .addAttributes(RandomMetrics.text("messaging.destination.name", "orders")),
        part(Span.SpanKind.SPAN_KIND_SERVER, 15, 99, start));
    for (int i = 0; i < 5; i++) {
      harness.pass(Duration.ofSeconds(10));
    }
    assertThat(calls())
        .filteredOn(call -> call.startsWith("{"))
        .map(call -> call.replaceAll("@[0-9]+", "@"))
        .containsExactlyInAnyOrder(
            "{client=shop connection_type=database server=10.0.0.1 } @ 1",
            "{client=shop connection_type=virtual_node server=api.example.com } @ 1",
            "{client=shop connection_type=messaging_system server=orders } @ 1",
            "{client=orders connection_type=messaging_system server=mail } @ 1");
    assertThat(harness.store().statistics().rejectedPoints()).isEmpty();
    passSteps(70);
    assertThat(harness.store().statistics().rejectedPoints()).containsEntry("unpaired_call", 2L);
  }
}
