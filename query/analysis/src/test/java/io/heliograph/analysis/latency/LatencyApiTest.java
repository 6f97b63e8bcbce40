package io.heliograph.analysis.latency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.clock.ClockApi;
import io.heliograph.analysis.correlate.CorrelationApi;
import io.heliograph.analysis.host.HostApi;
import io.heliograph.api.v1.AnalyzeLatencyRequest;
import io.heliograph.api.v1.AnalyzeLatencyResponse;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.LatencyDistribution;
import io.heliograph.api.v1.LatencyHop;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.TailAttribute;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.feature.QueryFeature;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ticks lead to orders on a host whose clock is 40 µs behind. In the second half of the range, the
 * encoding of 3% of the orders, all for XPAR and with the buffer "new", takes 60 µs longer.
 */
class LatencyApiTest {

  private static final int TICKS = 6_000;
  private static final long TICK_NANOS = 10_000_000;
  private static final long HALF_NANOS = TICKS / 2 * TICK_NANOS;
  private static final long OFFSET = -40_000;
  private static final long OTHERS_NANOS = 2 * HALF_NANOS;

  @AutoClose private static ShardedFixture single;
  @AutoClose private static ShardedFixture sharded;

  private static SentSpans sent;

  @BeforeAll
  static void send(@TempDir java.nio.file.Path directory) {
    SplittableRandom random = new SplittableRandom(1);
    SentSpans spans = new SentSpans(random);
    for (int tick = 0; tick < TICKS; tick++) {
      addTick(spans, tick, random);
    }
    addOtherOperations(spans);
    sent = spans;
    single = AnalysisFixture.cluster(directory.resolve("single"), 1);
    sharded = AnalysisFixture.cluster(directory.resolve("sharded"), 3);
    spans.sendTo(single, 1);
    spans.sendTo(sharded, 3);
  }

  private static void addTick(SentSpans spans, int number, RandomGenerator random) {
    long start = number * TICK_NANOS + 137_531;
    long sent = start + 50_000 + random.nextInt(20_000) + (number == TICKS - 1 ? 9_000_000 : 0);
    boolean isSlow = number >= TICKS / 2 && number % 100 < 3;
    long encoded = sent + 6_000 + 2_000 + (isSlow ? 60_000 : 0);
    Span.Builder tick = spans.add(null, "feed", "tick", start, encoded + 9_000);
    tick.addAttributes(Telemetry.text("symbol", "S" + random.nextInt(12)));
    if (number % 10 == 5) {
      return;
    }
    Span.Builder client = spans.add(tick, "feed", "submit", sent, encoded + 8_000);
    Span.Builder server =
        spans.add(client, "gateway", "handle", sent + 6_000 + OFFSET, encoded + 2_000 + OFFSET);
    client.setKind(SpanKind.SPAN_KIND_CLIENT);
    server.setKind(SpanKind.SPAN_KIND_SERVER);
    spans
        .add(server, "gateway", "encode", sent + 6_000 + OFFSET, encoded + OFFSET)
        .addAttributes(Telemetry.text("buffer", isSlow || number % 4 == 0 ? "new" : "pooled"));
    spans
        .add(server, "gateway", "order", encoded + OFFSET, encoded + 1_000 + OFFSET)
        .addAttributes(Telemetry.text("venue", number % 100 < 15 ? "XPAR" : "XLON"));
  }

  private static void addOtherOperations(SentSpans spans) {
    for (int i = 0; i < 200; i++) {
      spans.add(null, "feed", "steady", OTHERS_NANOS, OTHERS_NANOS + 20_000 + i);
    }
    Span.Builder wide = spans.add(null, "feed", "wide", OTHERS_NANOS, OTHERS_NANOS + 100_000);
    for (int i = 0; i < 150; i++) {
      spans.add(wide, "feed", "step " + i, OTHERS_NANOS + 500L * i, OTHERS_NANOS + 501L * i);
    }
    Span.Builder orphan = spans.add(null, "feed", "orphan", OTHERS_NANOS, OTHERS_NANOS + 100);
    orphan.setParentSpanId(spans.newId());
    orphan.addEventsBuilder().setName("parsed").setTimeUnixNano(orphan.getStartTimeUnixNano() + 30);
    Span.Builder cycle = spans.add(orphan, "feed", "cycle", OTHERS_NANOS + 300, OTHERS_NANOS + 900);
    cycle.setParentSpanId(
        spans.add(cycle, "feed", "inner", OTHERS_NANOS + 350, OTHERS_NANOS + 400).getSpanId());
  }

  private static AnalyzeLatencyRequest.Builder tickToTrade() {
    return AnalyzeLatencyRequest.newBuilder()
        .setRange(SentSpans.range(HALF_NANOS, 2 * HALF_NANOS))
        .setFrom("start({ name = \"tick\" })")
        .setTo("start({ name = \"order\" })");
  }

  private static AnalyzeLatencyRequest.Builder others() {
    return AnalyzeLatencyRequest.newBuilder()
        .setRange(SentSpans.range(OTHERS_NANOS, OTHERS_NANOS + TICK_NANOS));
  }

  @Test
  void planted_tail_is_found_in_spite_of_an_outlier_and_a_clock_offset() {
    AnalyzeLatencyResponse response = SentSpans.analyze(single, tickToTrade().setExact(true));

    LatencyDistribution overall = response.getOverall();
    assertThat(response.getStatistics().getComplete()).isTrue();
    assertThat(overall.getCount()).isEqualTo(2_700);
    assertThat(response.getIncomplete().getCount()).isEqualTo(300);
    assertThat(overall.getHopsList())
        .extracting(LatencyHop::getName)
        .containsExactly("feed tick", "network from feed to gateway handle", "gateway encode");
    assertThat(overall.getTailHop()).isEqualTo(2);
    assertThat(overall.getTypical().getSampleCount()).isEqualTo(1_000);
    assertThat(overall.getHops(2).getTypical().getMeanNanos()).isEqualTo(2_000);
    assertThat(response.getTailAttributesList())
        .extracting(TailAttribute::getSpanName, TailAttribute::getCondition)
        .containsExactly(
            tuple("order", "span.venue = \"XPAR\""), tuple("encode", "span.buffer = \"new\""));
    assertThat(response.getFinding())
        .startsWith("The tail comes from gateway encode, which takes 59.9 µs instead of 2 µs,")
        .contains("mostly with span.venue = \"XPAR\".");
    assertThat(response.getCaveatsList()).anyMatch(text -> text.contains("lost in feed tick"));
    assertThat(overall.getPercentilesList())
        .allMatch(one -> one.getTooFew() == (one.getQuantile() > 0.9995));
  }

  @Test
  void hop_across_hosts_has_a_bound_that_contains_the_offset() {
    AnalyzeLatencyResponse response = SentSpans.analyze(single, tickToTrade());

    LatencyHop network = response.getOverall().getHops(1);
    ClockOffset offset = network.getClockOffsets(0);
    assertThat(network.getTypical().getMeanNanos()).isEqualTo(6_000 + OFFSET);
    assertThat(OFFSET).isBetween(offset.getMinNanos(), offset.getMaxNanos());
    assertThat(response.getOverall().getClockOffsetsList()).containsExactly(offset);
    assertThat(response.getOverall().getHops(2).getClockOffsetsList()).isEmpty();
    assertThat(response.getCaveatsList()).contains(offset.getSummary());
  }

  @Test
  void large_range_has_the_same_cause_and_a_bound_from_the_sampled_traces(
      @TempDir java.nio.file.Path directory) {
    List<QueryFeature> features =
        List.of(
            ClockApi.feature(), CorrelationApi.feature(), HostApi.feature(), LatencyApi.feature(0));
    try (var large = new ShardedFixture(directory, 2, AnalysisFixture.SETUP.with(_ -> features))) {
      sent.sendTo(large, 2);

      AnalyzeLatencyResponse response = SentSpans.analyze(large, tickToTrade());

      ClockOffset offset = response.getOverall().getClockOffsets(0);
      ClockOffset ofAll = SentSpans.analyze(single, tickToTrade()).getOverall().getClockOffsets(0);
      assertThat(OFFSET).isBetween(offset.getMinNanos(), offset.getMaxNanos());
      assertThat(offset.getCallCount()).isLessThan(ofAll.getCallCount());
      assertThat(response.getCaveatsList()).anyMatch(text -> text.contains("sampled traces"));
      assertThat(response.getTailAttributesList())
          .extracting(TailAttribute::getCondition)
          .containsExactly("span.venue = \"XPAR\"", "span.buffer = \"new\"");
    }
  }

  @Test
  void queries_list_what_the_figures_count() {
    AnalyzeLatencyResponse response =
        SentSpans.analyze(single, tickToTrade().setBy("span.venue").setEnvironment("live"));

    for (LatencyDistribution set : List.of(response.getOverall(), response.getGroups(1))) {
      assertThat(count(set.getQuery())).isPositive().isEqualTo(set.getCount());
      assertThat(count(set.getTypical().getQuery())).isEqualTo(set.getTypical().getCount());
      assertThat(count(set.getTail().getQuery())).isEqualTo(set.getTail().getCount());
      assertThat(count(set.getPercentilesList().getLast().getQuery())).isEqualTo(1);
    }
    assertThat(count(response.getIncomplete().getQuery())).isEqualTo(300);
    long slow = response.getOverall().getTail().getCount() - 1;
    assertThat(count(response.getTailAttributes(0).getQuery())).isEqualTo(slow);
    assertThat(count(response.getTailAttributes(1).getQuery())).isEqualTo(2 * slow);
  }

  private static long count(String query) {
    return (long)
        single
            .front()
            .stub(TraceServiceBlockingStub.class)
            .queryTraceMetrics(
                QueryTraceMetricsRequest.newBuilder()
                    .setQuery(query + " | count_over_time()")
                    .setRange(SentSpans.range(HALF_NANOS, 2 * HALF_NANOS - 1))
                    .build())
            .getSeries(0)
            .getValues(0);
  }

  @Test
  @Tag("slow")
  void comparisons_name_the_value_and_the_hop_and_are_equal_on_shards() {
    AnalyzeLatencyRequest.Builder request =
        tickToTrade()
            .setRange(SentSpans.range(HALF_NANOS, 2 * HALF_NANOS - TICK_NANOS))
            .setBy("span.venue")
            .setBaselineStartUnixNano(SentSpans.ZERO);

    AnalyzeLatencyResponse response = SentSpans.analyze(single, request);

    assertThat(response.getGroupsList())
        .extracting(group -> group.getName() + " " + group.getCount())
        .containsExactly("XLON 2279", "XPAR 420");
    assertThat(response.getFinding())
        .contains("the tail changed most in gateway encode, from 2 µs to 62 µs.")
        .containsPattern("highest p99 is .* for XPAR, and the lowest is .* for XLON");
    assertThat(SentSpans.analyze(sharded, request).toBuilder().clearStatistics().build())
        .isEqualTo(response.toBuilder().clearStatistics().build());
  }

  @Test
  void groups_are_limited_or_chosen() {
    AnalyzeLatencyRequest.Builder request = tickToTrade().setBy("span.symbol");

    assertThat(SentSpans.analyze(single, request).getCaveatsList())
        .contains("span.symbol has 12 values, of which the 8 most frequent are compared.");
    AnalyzeLatencyResponse chosen =
        SentSpans.analyze(single, request.addValues("S3").addValues("S99"));
    assertThat(chosen.getGroupsList())
        .extracting(LatencyDistribution::getName)
        .containsExactly("S3");
    assertThat(chosen.getGroups(0).getCount()).isEqualTo(count(chosen.getGroups(0).getQuery()));
    assertThat(chosen.getCaveatsList()).contains("No interval has the value S99.");
  }

  @Test
  void tail_without_a_planted_cause_names_no_value() {
    AnalyzeLatencyResponse response =
        SentSpans.analyze(single, tickToTrade().setRange(SentSpans.range(0, HALF_NANOS)));

    assertThat(response.getFinding()).startsWith("The tail comes from feed tick");
    assertThat(response.getTailAttributesList()).isEmpty();
  }

  @Test
  void intervals_within_the_error_of_an_estimate_get_exact_percentiles() {
    AnalyzeLatencyResponse response =
        SentSpans.analyze(single, others().setOperation("{ name = \"steady\" }"));

    assertThat(response.getOverall().getRelativeError()).isZero();
    assertThat(response.getOverall().getTail().getCount()).isEqualTo(21);
    assertThat(response.hasIncomplete()).isFalse();
    assertThat(response.getCaveatsList())
        .containsExactly("The tail begins at p90, because too few intervals lie above p99.");
  }

  @Test
  void hops_beyond_the_limits_are_combined() {
    AnalyzeLatencyResponse response =
        SentSpans.analyze(single, others().setOperation("{ name = \"wide\" }"));

    List<LatencyHop> hops = response.getOverall().getHopsList();
    assertThat(hops).hasSize(HopTable.ROWS_MAX);
    assertThat(hops.getLast().getKind()).isEqualTo(LatencyHop.Kind.KIND_OTHER);
    assertThat(hops.stream().mapToDouble(hop -> hop.getTail().getMeanNanos()).sum()).isEqualTo(1e5);
    assertThat(response.getCaveats(0)).startsWith("The tail has only 1 interval,");
  }

  @Test
  void path_from_an_event_crosses_a_missing_parent_and_a_cycle() {
    AnalyzeLatencyRequest.Builder request =
        others().setFrom("event({ }, \"parsed\")").setTo("end({ name = \"inner\" })");

    List<LatencyHop> hops = SentSpans.analyze(single, request).getOverall().getHopsList();

    assertThat(hops)
        .extracting(hop -> hop.getName() + ": " + hop.getTypical().getMeanNanos())
        .containsExactly(
            "feed orphan: 70.0",
            "wait between feed orphan and feed cycle: 200.0",
            "feed cycle: 50.0",
            "feed inner: 50.0");
    assertThat(hops.getFirst().getFrom().getTraceql())
        .isEqualTo("event({ resource.service.name = \"feed\" && name = \"orphan\" }, \"parsed\")");
  }

  @Test
  void other_environment_has_no_intervals() {
    assertThat(SentSpans.analyze(sharded, tickToTrade().setEnvironment("test")).getFinding())
        .isEqualTo("There are no intervals in the time range.");
  }

  @Test
  void invalid_request_names_the_field() {
    Map.of(
            "range: unbounded", tickToTrade().clearRange(),
            "operation: missing", others(),
            "operation: set together", tickToTrade().setOperation("{ }"),
            "to: missing", tickToTrade().clearTo(),
            "from: 1:1: parse error", tickToTrade().setFrom("{ name = \"tick\" }"),
            "filter: not a span filter", tickToTrade().setFilter("{ } | count() > 1"),
            "by: not a field", tickToTrade().setBy("name, kind"),
            "values: 1 given", tickToTrade().addValues("XPAR"),
            "tail_quantile: 99.0", tickToTrade().setTailQuantile(99),
            "baseline: unbounded", tickToTrade().setBaselineEndUnixNano(5))
        .forEach((message, request) ->
            assertThatThrownBy(() -> SentSpans.analyze(single, request))
                .hasMessageStartingWith("INVALID_ARGUMENT: " + message));
  }
}
