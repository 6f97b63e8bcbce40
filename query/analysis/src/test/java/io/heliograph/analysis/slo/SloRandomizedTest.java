package io.heliograph.analysis.slo;

import static io.heliograph.query.Telemetry.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.slo.ReferenceBudget.Event;
import io.heliograph.analysis.slo.objective.BurnRules;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.CorrelationServiceGrpc.CorrelationServiceBlockingStub;
import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.PreviewSloRequest;
import io.heliograph.api.v1.PreviewSloResponse;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloAlertStatus;
import io.heliograph.api.v1.SloBurn;
import io.heliograph.api.v1.SloPoint;
import io.heliograph.api.v1.SloRatio;
import io.heliograph.api.v1.SloReport;
import io.heliograph.api.v1.SloRequests;
import io.heliograph.api.v1.SloServiceGrpc.SloServiceBlockingStub;
import io.heliograph.api.v1.SloSlices;
import io.heliograph.api.v1.SloSpans;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.api.v1.SloWindow;
import io.heliograph.api.v1.SpanSet;
import io.heliograph.api.v1.SpanSets;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.promql.syntax.Durations;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.Sum;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares budgets, burn rates and alerts with {@link ReferenceBudget}. Times are Unix millis. */
class SloRandomizedTest {

  private static final long START = Telemetry.START.toEpochMilli();
  private static final long MINUTE = 60_000;
  private static final long STEP = 5 * MINUTE;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;
  private static final long TRACE_RETENTION = 2 * DAY;
  private static final long NANOS = 1_000_000;

  /** No ratio of small counts has a burn rate that equals a threshold. */
  private static final double TARGET = 98.7131;

  /** The time zone of the fixture's tenants. */
  private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

  @TempDir Path directory;

  private final SplittableRandom random = Seeds.random("SloRandomizedTest");
  private final List<Request> requests = new ArrayList<>();

  /**
   * @param time the end of the span metrics' interval that has the span
   */
  private record Request(
      long time, String operation, boolean isCounted, boolean failed, long millis, int weight) {}

  @Test
  @Tag("slow")
  void sampled_requests_with_gaps_on_three_shards_agree_with_the_reference() {
    long end = START + Rounds.of(11, 29) * DAY;
    try (ShardedFixture shards = AnalysisFixture.cluster(directory, 3)) {
      sendRequests(shards, end);
      QueryFixture server = shards.front();
      Slo availability = slo().setRequests(SloRequests.getDefaultInstance()).build();
      ReferenceBudget failures = reference(_ -> true, Request::failed);
      Slo latency =
          slo()
              .setRequests(
                  SloRequests.newBuilder()
                      .setOperation("pay")
                      .setLatencyThresholdNanos(256 * NANOS))
              .setWindow(SloWindow.newBuilder().setDuration("7d"))
              .build();
      ReferenceBudget slow =
          reference(request -> request.operation.equals("pay"), request -> request.millis > 256);
      Slo weekly =
          availability.toBuilder()
              .setWindow(SloWindow.newBuilder().setDuration("1w").setCalendar(true))
              .build();
      Slo quarter =
          availability.toBuilder().setWindow(SloWindow.newBuilder().setDuration("90d")).build();

      for (int round = 0; round < Rounds.of(2, 20); round++) {
        long at = round == 0 ? end : end - random.nextLong((end - START) / 2);
        compare(server, availability, failures, time -> time - 30 * DAY, at);
        compare(server, latency, slow, time -> time - 7 * DAY, at);
        compare(server, weekly, failures, SloRandomizedTest::monday, at);
      }
      compare(server, quarter, failures, time -> time - 90 * DAY, end - 7 * MINUTE - 1);
      for (double goodPercent : new double[] {0, 75}) {
        Slo sliced =
            availability.toBuilder()
                .setWindow(SloWindow.newBuilder().setDuration("7d"))
                .setSlices(SloSlices.newBuilder().setDuration("2m").setTargetPercent(goodPercent))
                .build();
        ReferenceBudget slices = failures.inSlices(Duration.ofMinutes(2), goodPercent);
        compare(server, sliced, slices, time -> time - 7 * DAY, end - random.nextLong(DAY));
      }
      compareAlerts(server, availability, failures, end - 10 * DAY, end);
      compareAlerts(server, latency, slow, end - 10 * DAY, end);
      compareSpans(server, latency, end);
    }
  }

  @Test
  void counters_with_resets_and_gaps_agree_with_the_reference() {
    long end = START + 2 * DAY;
    try (QueryFixture server = AnalysisFixture.server(directory)) {
      server.clock.advance(Duration.ofMillis(end - START));
      List<Event> events = new ArrayList<>();
      sendCounters(server, "with-start-times", true, end, events);
      sendCounters(server, "scraped", false, end, events);
      server.tick();
      ReferenceBudget reference = new ReferenceBudget(events, TARGET);

      for (SloRatio.Builder ratio :
          List.of(
              SloRatio.newBuilder().setBad("orders_total{code='500'}").setTotal("orders_total"),
              SloRatio.newBuilder()
                  .setGood("sum(orders_total) - sum(orders_total{code='500'} or vector(0))")
                  .setTotal("sum by (job) (orders_total)"),
              SloRatio.newBuilder()
                  .setGood("sum(rate(orders_total{code!='500'}[{{.window}}]))")
                  .setTotal("sum(increase(orders_total[$__rate_interval]))"))) {
        Slo slo = slo().setRatio(ratio).setWindow(SloWindow.newBuilder().setDuration("1d")).build();
        for (int round = 0; round < Rounds.of(2, 20); round++) {
          compare(server, slo, reference, time -> time - DAY, end - random.nextLong(DAY));
        }
      }
    }
  }

  private static Slo.Builder slo() {
    return Slo.newBuilder()
        .setTitle("Shop")
        .setService("shop")
        .setEnvironment("production")
        .setTargetPercent(TARGET);
  }

  private static long monday(long time) {
    return Instant.ofEpochMilli(time - 1)
        .atZone(BERLIN)
        .toLocalDate()
        .with(TemporalAdjusters.previousOrSame(DayOfWeek.MONDAY))
        .atStartOfDay(BERLIN)
        .toInstant()
        .toEpochMilli();
  }

  private ReferenceBudget reference(Predicate<Request> isSelected, Predicate<Request> isBad) {
    return new ReferenceBudget(
        requests.stream()
            .filter(request -> request.isCounted && isSelected.test(request))
            .map(one -> new Event(one.time, isBad.test(one) ? one.weight : 0, one.weight))
            .toList(),
        TARGET);
  }

  /** Sends batches of requests, with outages and with gaps of hours. */
  private void sendRequests(ShardedFixture shards, long end) {
    long now = START;
    int outage = 0;
    for (long time = START + 3_000; time < end - MINUTE; time += pause(outage > 0)) {
      outage = outage > 0 ? outage - 1 : random.nextInt(15) == 0 ? 6 : 0;
      shards.advance(Duration.ofMillis(time - now));
      now = time;
      TracesData.Builder batch = TracesData.newBuilder();
      for (int i = random.nextInt(1, 8); i > 0; i--) {
        addRequest(batch, time, outage > 0 ? 0.5 : 0.002);
      }
      QueryFixture shard = shards.replica(random.nextInt(3), 0);
      if (time < end - TRACE_RETENTION) {
        shard.sendExpired(batch.build());
      } else {
        shard.sendCounted(batch.build());
      }
    }
    shards.advance(Duration.ofMillis(end - now));
    shards.forEachServer(server -> server.sendCounted(TracesData.getDefaultInstance()));
    shards.tick();
  }

  private long pause(boolean isOutage) {
    int steps = isOutage ? 40 : random.nextInt(60) == 0 ? 8_000 : 600;
    return 10_000L * random.nextInt(1, steps);
  }

  private void addRequest(TracesData.Builder batch, long time, double badShare) {
    // One in three differs from the SLO's requests in its service, environment or kind.
    int other = random.nextInt(9);
    int sampling = random.nextInt(3);
    Request request =
        new Request(
            time + 7_000,
            random.nextBoolean() ? "pay" : "browse",
            other > 2,
            random.nextDouble() < badShare,
            random.nextDouble() < badShare ? random.nextInt(257, 900) : random.nextInt(250, 257),
            1 << sampling);
    requests.add(request);
    batch
        .addResourceSpansBuilder()
        .setResource(
            Resource.newBuilder()
                .addAttributes(text("service.name", other == 0 ? "search" : "shop"))
                .addAttributes(text("deployment.environment", other == 1 ? "test" : "production")))
        .addScopeSpansBuilder()
        .addSpansBuilder()
        .setTraceId(Telemetry.traceId(requests.size()))
        .setSpanId(ByteString.fromHex(Telemetry.spanIdText(requests.size(), 1)))
        .setTraceState(List.of("", "ot=th:8", "ot=th:c").get(sampling))
        .setName(request.operation)
        .setKind(
            other == 2
                ? Span.SpanKind.SPAN_KIND_CLIENT
                : other == 3 ? Span.SpanKind.SPAN_KIND_CONSUMER : Span.SpanKind.SPAN_KIND_SERVER)
        .setStartTimeUnixNano((time - request.millis) * NANOS)
        .setEndTimeUnixNano(time * NANOS)
        .setStatus(
            Status.newBuilder()
                .setCode(
                    request.failed
                        ? Status.StatusCode.STATUS_CODE_ERROR
                        : Status.StatusCode.STATUS_CODE_UNSET));
  }

  /**
   * Sends a process's counters, which it exports once per minute. Exports are lost for up to 50
   * minutes, and the process restarts after up to 3 hours. Without start times, a restart is only
   * visible as a decrease, so the first scrape has zeros.
   */
  private void sendCounters(
      QueryFixture server, String instance, boolean hasStartTimes, long end, List<Event> events) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    long time = START + random.nextLong(MINUTE);
    while (time < end) {
      long started = time - 30_000;
      long good = 0;
      long bad = 0;
      for (int left = random.nextInt(1, 200); left > 0 && time < end; left--) {
        boolean isEmpty = !hasStartTimes && time == started + 30_000;
        long newGood = isEmpty ? 0 : random.nextInt(100);
        long newBad = isEmpty || random.nextInt(3) > 0 ? 0 : random.nextInt(8);
        events.add(new Event(time, (double) newBad, (double) newGood + newBad));
        good += newGood;
        bad += newBad;
        addPoint(sum, "200", hasStartTimes ? started : 0, time, good);
        addPoint(sum, "500", hasStartTimes ? started : 0, time, bad);
        time += MINUTE * (random.nextInt(30) == 0 ? random.nextInt(2, 50) : 1);
      }
      time += random.nextBoolean() ? 0 : random.nextLong(3 * HOUR);
    }
    Metric orders = Metric.newBuilder().setName("orders").setSum(sum).build();
    server.send(
        Signal.METRICS,
        QueryFixture.TENANT,
        MetricsData.newBuilder().addResourceMetrics(Telemetry.metrics(instance, orders)).build());
  }

  private static void addPoint(Sum.Builder sum, String code, long start, long time, long value) {
    sum.addDataPointsBuilder()
        .addAttributes(text("code", code))
        .setStartTimeUnixNano(start * NANOS)
        .setTimeUnixNano(time * NANOS)
        .setAsInt(value);
  }

  private static SloReport preview(QueryFixture server, Slo slo, long start, long end) {
    PreviewSloResponse response =
        server
            .stub(SloServiceBlockingStub.class)
            .previewSlo(
                PreviewSloRequest.newBuilder().setSlo(slo).setRange(range(start, end)).build());
    assertThat(response.getStatistics().getWarningsList()).isEmpty();
    return response.getReport();
  }

  private static TimeRange range(long start, long end) {
    return TimeRange.newBuilder()
        .setStartUnixNano(start * NANOS)
        .setEndUnixNano(end * NANOS)
        .build();
  }

  private static void compare(
      QueryFixture server, Slo slo, ReferenceBudget expected, LongUnaryOperator window, long end) {
    SloReport report = preview(server, slo, 0, end);
    SloStatus status = report.getStatus();
    long start = window.applyAsLong(end);

    assertThat(status.getWindow().getStartUnixNano()).isEqualTo(start * NANOS);
    same(true, status.getTotalCount(), expected.total(start, end));
    same(true, status.getBadCount(), expected.bad(start, end));
    same(
        status.hasBudgetRemaining(),
        status.getBudgetRemaining(),
        1 - expected.burnRate(start, end));
    same(status.hasBurnRate(), status.getBurnRate(), expected.burnRate(end - HOUR, end));
    assertThat(status.getAlertsList()).hasSizeGreaterThanOrEqualTo(2);
    for (SloAlertStatus alert : status.getAlertsList()) {
      long longMillis = Durations.millis(alert.getAlert().getLongWindow()).orElseThrow();
      same(
          alert.hasLongBurnRate(),
          alert.getLongBurnRate(),
          expected.burnRate(end - longMillis, end));
      same(
          alert.hasShortBurnRate(),
          alert.getShortBurnRate(),
          expected.burnRate(end - longMillis / 12, end));
    }
    assertThat(report.getHistoryList()).hasSizeBetween(1, 500);
    assertThat(report.getHistoryList().getLast().getTimeUnixNano()).isEqualTo(end * NANOS);
    long previous = 0;
    for (SloPoint point : report.getHistoryList()) {
      long time = point.getTimeUnixNano() / NANOS;
      same(
          point.hasBudgetRemaining(),
          point.getBudgetRemaining(),
          1 - expected.burnRate(window.applyAsLong(time), time));
      if (previous != 0) {
        same(point.hasBurnRate(), point.getBurnRate(), expected.burnRate(previous, time));
      }
      previous = time;
    }
    for (SloBurn burn : report.getBurnsList()) {
      TimeRange range = burn.getRange();
      same(
          true,
          burn.getBadCount(),
          expected.bad(range.getStartUnixNano() / NANOS, range.getEndUnixNano() / NANOS));
    }
  }

  private static void same(boolean isPresent, double actual, double expected) {
    assertThat(isPresent)
        .as("has a value where %s is expected", expected)
        .isNotEqualTo(Double.isNaN(expected));
    if (isPresent) {
      assertThat(actual).isCloseTo(expected, within(1e-8));
    }
  }

  /** The rules' PromQL and the simulated firings hold at exactly the reference's times. */
  private static void compareAlerts(
      QueryFixture server, Slo slo, ReferenceBudget reference, long start, long end) {
    SloReport report = preview(server, slo, start, end);
    BurnRules.of(Objective.of(slo), "shop", QueryFixture.TENANT)
        .forEach((severity, rule) -> {
          List<Long> expected =
              steps(start + STEP, end)
                  .filter(time -> reference.alerts(severity, time))
                  .boxed()
                  .toList();
          QueryRequest query =
              QueryRequest.newBuilder()
                  .setQuery(rule.getExpression())
                  .setStartUnixNano((start + STEP) * NANOS)
                  .setEndUnixNano((end - 1) * NANOS)
                  .setStepNanos(STEP * NANOS)
                  .build();

          assertThat(expected).isNotEmpty();
          assertThat(server.stub(MetricServiceBlockingStub.class).query(query).getSeriesList())
              .flatMap(series ->
                  series.getTimesUnixNanoList().stream().map(time -> time / NANOS).toList())
              .isEqualTo(expected);
          assertThat(report.getFiringsList())
              .filteredOn(firing -> firing.getSeverity().equals(severity))
              .flatMap(firing ->
                  steps(
                          firing.getRange().getStartUnixNano() / NANOS,
                          firing.getRange().getEndUnixNano() / NANOS)
                      .boxed()
                      .toList())
              .isEqualTo(expected);
        });
  }

  private static LongStream steps(long first, long before) {
    return LongStream.iterate(first, time -> time < before, time -> time + STEP);
  }

  /** The queries for Explain select exactly the stored spans of the bad and the good events. */
  private void compareSpans(QueryFixture server, Slo latency, long end) {
    long start = end - TRACE_RETENTION;
    List<Request> payments =
        requests.stream()
            .filter(one -> one.isCounted && one.operation.equals("pay") && one.time > start)
            .toList();

    ExplainResponse explained = explain(server, latency, start, end);

    long slow = payments.stream().filter(one -> one.millis > 256).count();
    assertThat(explained.getSelectionCount()).isEqualTo(slow);
    assertThat(explained.getBaselineCount()).isEqualTo(payments.size() - slow);
  }

  private static ExplainResponse explain(QueryFixture server, Slo slo, long start, long end) {
    SloSpans queries = preview(server, slo, start, end).getSpans();
    SpanSet.Builder spans = SpanSet.newBuilder().setRange(range(start, end));
    SpanSets sets =
        SpanSets.newBuilder()
            .setSelection(spans.setQuery(queries.getBadQuery()).build())
            .setBaseline(spans.setQuery(queries.getGoodQuery()).build())
            .build();
    return server
        .stub(CorrelationServiceBlockingStub.class)
        .explain(ExplainRequest.newBuilder().setSpans(sets).build());
  }
}
