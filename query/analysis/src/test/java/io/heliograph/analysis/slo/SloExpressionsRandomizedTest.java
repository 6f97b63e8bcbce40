package io.heliograph.analysis.slo;

import static io.heliograph.query.Telemetry.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.MetricServiceGrpc.MetricServiceBlockingStub;
import io.heliograph.api.v1.PreviewSloRequest;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloRatio;
import io.heliograph.api.v1.SloServiceGrpc.SloServiceBlockingStub;
import io.heliograph.api.v1.SloStatus;
import io.heliograph.api.v1.SloWindow;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.metrics.v1.Sum;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Writes random expressions for known sets of events. Each SLO must agree with a plain count of
 * these events, or be rejected, or have a notice. Times are Unix milliseconds.
 */
class SloExpressionsRandomizedTest {

  private static final long START = Telemetry.START.toEpochMilli();
  private static final long MINUTE = 60_000;
  private static final long NANOS = 1_000_000;
  private static final Duration WINDOW = Duration.ofHours(3);
  private static final long END = START + 300 * MINUTE;
  private static final List<String> CODES = List.of("200", "500", "503");

  /** The series of "lazy" appear with the start time of their process, as those of SDKs do. */
  private static final List<String> JOBS = List.of("steady", "restarting", "brief", "lazy");

  /** Ways to write the same events. */
  private static final List<String> NEUTRAL =
      List.of(
          "sum(%s)",
          "sum by (job) (%s)",
          "sum without (code) (%s)",
          "(%s) or vector(0)",
          "(%s) or on () vector(1)",
          "((%s) > 0) or vector(1)",
          "(%1$s) or 0 * (%1$s)",
          "clamp_min(%s, 0.001)",
          "(%s) + 0.001",
          "-(-(%s))",
          "label_replace(%s, 'team', 'a', 'job', '.*')");

  /** Ways that look the same on some data. */
  private static final List<String> RISKY =
      List.of(
          "max(%s)",
          "avg by (job) (%s)",
          "(%s) * 60",
          "(%s) > 3",
          "ceil(%s)",
          "clamp_max(%s, 50)",
          "(%s) - 1",
          "topk(1, %s)",
          "(%s) and on () minute() < 30",
          "(%s) unless on (job) orders_total{code='503'}",
          "vector(0) or (%s)",
          "(%1$s) / (%1$s)");

  private enum Outcome {
    EXACT,
    FLAGGED,
    REJECTED
  }

  private record Event(long time, String job, String code, long count) {}

  @TempDir Path directory;

  private final SplittableRandom random = Seeds.random("SloExpressionsRandomizedTest");
  private final List<Event> events = new ArrayList<>();

  @Test
  @Tag("slow")
  void expressions_agree_with_a_plain_count_or_are_rejected_or_flagged() {
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    int rounds = Rounds.of(200, 5_000);
    try (QueryFixture server = AnalysisFixture.server(directory)) {
      server.clock.advance(Duration.ofMillis(END - START));
      JOBS.forEach(job -> send(server, job));
      server.tick();
      for (int round = 0; round < rounds; round++) {
        outcomes.merge(compare(server), 1, Integer::sum);
      }
    }
    assertThat(outcomes).containsOnlyKeys(Outcome.values());
    assertThat(outcomes.get(Outcome.EXACT)).as("%s", outcomes).isGreaterThan(rounds / 5);
  }

  private Outcome compare(QueryFixture server) {
    List<String> jobs =
        random.nextBoolean() ? List.of(pick(JOBS)) : JOBS.subList(0, random.nextInt(2, 5));
    List<String> bad = pick(List.of(List.of("500"), List.of("503"), List.of("500", "503")));
    String counter =
        pick(List.of("%s", "rate(%s[5m])", "increase(%s[{{.window}}])", "irate(%s[1m])"));
    SloRatio.Builder ratio = SloRatio.newBuilder().setTotal(expression(counter, jobs, CODES, 2));
    if (random.nextBoolean()) {
      ratio.setBad(expression(counter, jobs, bad, 2));
    } else {
      ratio.setGood(expression(counter, jobs, without(CODES, bad), 2));
    }
    Slo slo =
        Slo.newBuilder()
            .setTitle("Orders")
            .setTargetPercent(99)
            .setRatio(ratio)
            .setWindow(SloWindow.newBuilder().setDuration("3h"))
            .build();
    long end = END - random.nextLong(100 * MINUTE);
    SloStatus status;
    try {
      status = preview(server, slo, end);
    } catch (StatusRuntimeException e) {
      assertThat(e.getStatus().getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
      return Outcome.REJECTED;
    }
    // A selector without series is counted exactly, although it has a notice.
    if (status.getUncertain()
        || !status.getNoticesList().stream().allMatch(one -> one.contains("matches no series"))) {
      assertThat(status.getNoticesList()).isNotEmpty();
      return Outcome.FLAGGED;
    }
    double total = count(end, event -> jobs.contains(event.job));
    double failed = count(end, event -> jobs.contains(event.job) && bad.contains(event.code));
    assertThat(List.of(status.getBadCount(), status.getTotalCount()))
        .as("%s at %d", ratio, end)
        .containsExactly(failed, total);
    if (total > 0) {
      assertThat(ruleValue(server, slo, end))
          .as("burn rate of %s at %d", ratio, end)
          .isCloseTo(100 * failed / total, Offset.offset(1e-9));
    }
    return Outcome.EXACT;
  }

  private double count(long end, Predicate<Event> isSelected) {
    return events.stream()
        .filter(event -> event.time > end - WINDOW.toMillis() && event.time <= end)
        .filter(isSelected)
        .mapToDouble(Event::count)
        .sum();
  }

  /** An expression that is meant to count the events of these jobs and codes. */
  private String expression(String counter, List<String> jobs, List<String> codes, int depth) {
    int choice = depth == 0 ? 0 : random.nextInt(20);
    List<String> others = without(CODES, codes);
    if (choice < 4) {
      return counter.formatted(
          "orders_total{job=~'%s'%s}"
              .formatted(
                  String.join("|", jobs),
                  others.isEmpty() ? "" : ",code=~'" + String.join("|", codes) + "'"));
    }
    if (choice < 9 && !others.isEmpty()) {
      return pick(List.of(
              "sum(%s) - sum(%s)", "sum by (job) (%s) - sum by (job) (%s)", "(%s) - (%s)"))
          .formatted(
              expression(counter, jobs, CODES, depth - 1),
              expression(counter, jobs, others, depth - 1));
    }
    if (choice < 12 && codes.size() > 1) {
      return pick(List.of(
              "sum(%s) + sum(%s)", "sum(%s) + sum(%s)", "(%s) + (%s)", "sum(%s) or sum(%s)"))
          .formatted(
              expression(counter, jobs, codes.subList(0, 1), depth - 1),
              expression(counter, jobs, codes.subList(1, codes.size()), depth - 1));
    }
    return pick(choice < 18 ? NEUTRAL : RISKY)
        .formatted(expression(counter, jobs, codes, depth - 1));
  }

  private static List<String> without(List<String> all, List<String> some) {
    return all.stream().filter(one -> !some.contains(one)).toList();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** A process exports a series from its first event on, and loses all series when it restarts. */
  private void send(QueryFixture server, String job) {
    Sum.Builder sum =
        Sum.newBuilder()
            .setIsMonotonic(true)
            .setAggregationTemporality(AggregationTemporality.AGGREGATION_TEMPORALITY_CUMULATIVE);
    boolean isBrief = job.equals("brief");
    long[] values = new long[CODES.size()];
    long[] starts = new long[CODES.size()];
    long first = START + (isBrief ? 150 * MINUTE : 0) + random.nextLong(MINUTE);
    for (long time = first; time < (isBrief ? first + 40 * MINUTE : END); time += MINUTE) {
      if (job.equals("restarting") && random.nextInt(40) == 0) {
        Arrays.fill(values, 0);
        time += random.nextInt(3) * 20L * MINUTE;
        continue;
      }
      for (int code = 0; code < CODES.size(); code++) {
        boolean isQuiet = job.equals("lazy") && time < START + 150 * MINUTE;
        boolean occurs = code == 0 || (!isQuiet && random.nextInt(code == 1 ? 15 : 120) == 0);
        long count = occurs ? random.nextInt(1, code == 0 ? 100 : 9) : 0;
        if (values[code] == 0) {
          starts[code] = (job.equals("lazy") ? first : time) - MINUTE / 2;
        }
        values[code] += count;
        events.add(new Event(time, job, CODES.get(code), count));
        if (values[code] > 0) {
          sum.addDataPointsBuilder()
              .addAttributes(text("code", CODES.get(code)))
              .setStartTimeUnixNano(starts[code] * NANOS)
              .setTimeUnixNano(time * NANOS)
              .setAsInt(values[code]);
        }
      }
    }
    Metric orders = Metric.newBuilder().setName("orders").setSum(sum).build();
    server.send(
        Signal.METRICS,
        QueryFixture.TENANT,
        MetricsData.newBuilder().addResourceMetrics(Telemetry.metrics(job, orders)).build());
  }

  private static SloStatus preview(QueryFixture server, Slo slo, long end) {
    TimeRange range = TimeRange.newBuilder().setEndUnixNano(end * NANOS).build();
    return server
        .stub(SloServiceBlockingStub.class)
        .previewSlo(PreviewSloRequest.newBuilder().setSlo(slo).setRange(range).build())
        .getReport()
        .getStatus();
  }

  /** Rules count a whole range at once. */
  private static double ruleValue(QueryFixture server, Slo slo, long end) {
    QueryRequest query =
        QueryRequest.newBuilder()
            .setQuery(Objective.of(slo).burnRateQuery(WINDOW))
            .setStartUnixNano(end * NANOS)
            .build();
    return server.stub(MetricServiceBlockingStub.class).query(query).getSeries(0).getValues(0);
  }
}
