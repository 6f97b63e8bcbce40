package io.heliograph.query;

import static io.heliograph.api.v1.Accuracy.ACCURACY_ESTIMATE;
import static io.heliograph.api.v1.Accuracy.ACCURACY_REFINE;
import static io.heliograph.api.v1.Accuracy.ACCURACY_UNSPECIFIED;
import static io.heliograph.query.DayOfTraces.LENGTH;
import static io.heliograph.query.DayOfTraces.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.common.collect.Maps;
import io.grpc.Channel;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceMetricSeries;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.cache.CachedTraceql;
import io.heliograph.query.cache.EstimatedSpans;
import io.heliograph.query.cache.Estimator;
import io.heliograph.query.cache.ResultCache;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.Attempt;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.testkit.Seeds;
import io.heliograph.tracestore.TraceStoreConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Estimates of a day of spans contain the exact values, and their refinement ends in them. */
@Tag("slow")
class EstimateRandomizedTest {

  private static final long STEP = Duration.ofMinutes(15).toNanos();
  private static final long MEMORY_BYTES = 256L << 20;

  /** A shard has about 100,000 spans. */
  private static final long TRACE_INTERVAL = Duration.ofSeconds(3).toNanos();

  private static final Estimator.Config ALWAYS = new Estimator.Config(Duration.ZERO, 16_000);

  private static final String PLOT =
      "{ span:parentID = nil } | count_over_time() by (bucket(traceDuration), trace:failed) > 0";

  /** It has about 25 sampled traces per step, where most series of the others have one or two. */
  private static final String RATE = "{ duration > 0 } | rate()";

  /** Most intervals of these are finite. */
  private static final List<String> BOUNDED =
      List.of(
          PLOT,
          RATE,
          "{} | count_over_time() by (name, resource.service.name)",
          "{ status = error } | count_over_time()",
          "{} | sum_over_time(duration) by (resource.service.name)",
          "{ name = \"root\" } | avg_over_time(duration)",
          "{} | histogram_over_time(duration)",
          "{ name = \"root\" } | quantile_over_time(duration, .5, .9)",
          "{ status = error } << { name = \"root\" } | count_over_time()",
          "{} | count_over_time() by (name) | topk(2)",
          "100 * ({ status = error } | rate()) / ({ duration > 0 } | rate())",
          "({ duration > 0 } | rate() by (name)) - ({ duration > 20ms } | rate() by (name))",
          "{} | interval(start({ name = \"root\" }), end({ name = \"child2\" })) | rate()");

  private static final List<String> UNBOUNDED =
      List.of(
          "{} | quantile_over_time(duration, .1, .5, .99) by (name)",
          "{} | max_over_time(duration) by (resource.service.name)",
          "{} | min_over_time(span.size)",
          "{} | sum_over_time(span.size)",
          "{} | avg_over_time(span.size) by (name)");

  @TempDir static Path directory;

  private static ShardedFixture cluster;

  @BeforeAll
  static void fill() throws IOException {
    PageStoreConfig pages = TraceStoreConfig.DEFAULT.pages().sampling(2_048);
    cluster =
        new ShardedFixture(
            directory,
            2,
            new QueryFixture.Setup(
                    new TraceStoreConfig(Duration.ofSeconds(5), 512, pages),
                    LogIndexConfig.DEFAULT,
                    Duration.ofSeconds(1))
                .estimating(ALWAYS));
    DayOfTraces day = new DayOfTraces(Seeds.random("EstimateRandomizedTest"));
    for (long from = START; from < START + LENGTH; from += STEP) {
      cluster.advance(Duration.ofNanos(STEP));
      for (int shard = 0; shard < 2; shard++) {
        cluster.send(
            shard,
            Signal.TRACES,
            QueryFixture.TENANT,
            day.traces(from + 1, TRACE_INTERVAL, (int) (STEP / TRACE_INTERVAL)));
      }
      cluster.tick();
    }
    cluster.checkpoint();
    for (int shard = 0; shard < 2; shard++) {
      cluster.replica(shard, 0).shards().local().traces().rollups().updateAll(List.of());
    }
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  @BeforeEach
  void reset() {
    cluster.map(ShardMap.ofCount(2));
    cluster.start(1);
    cluster.forEachServer(server -> server.nanosPerLook.set(0));
  }

  private static QueryTraceMetricsRequest.Builder request(
      String query, long step, Accuracy accuracy) {
    return QueryTraceMetricsRequest.newBuilder()
        .setQuery(query)
        .setRange(TimeRange.newBuilder().setStartUnixNano(START).setEndUnixNano(START + LENGTH))
        .setStepNanos(step)
        .setAccuracy(accuracy);
  }

  private static QueryTraceMetricsResponse send(
      Channel channel, QueryTraceMetricsRequest.Builder request) {
    return TraceServiceGrpc.newBlockingStub(channel).queryTraceMetrics(request.build());
  }

  private static QueryTraceMetricsResponse uncached(String query, long step, Accuracy accuracy) {
    return send(
        cluster.front().channel("cache-control", "no-cache"), request(query, step, accuracy));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void intervals_containTheExactValues(int shards) {
    cluster.map(ShardMap.ofCount(shards));
    SoftAssertions softly = new SoftAssertions();
    Coverage totals = new Coverage();
    for (String query : Stream.concat(BOUNDED.stream(), UNBOUNDED.stream()).toList()) {
      Coverage steps = new Coverage();
      QueryTraceMetricsResponse estimate = uncached(query, STEP, ACCURACY_ESTIMATE);
      QueryStatistics statistics = estimate.getStatistics();
      assertThat(statistics.getComplete()).as(query).isFalse();
      assertThat(statistics.getWarningsList()).as(query).isEmpty();
      assertThat(statistics.getEstimate().getSampledItems())
          .isBetween(1L, statistics.getEstimate().getRepresentedItems() / 3);
      steps.add(estimate, uncached(query, STEP, ACCURACY_UNSPECIFIED));
      totals.add(uncached(query, 0, ACCURACY_ESTIMATE), uncached(query, 0, ACCURACY_UNSPECIFIED));
      softly.assertThat(steps.intervals()).as(query).isGreaterThan(40);
      softly.assertThat(steps.share()).as("%s: %s", query, steps).isGreaterThan(0.9);
      if (BOUNDED.contains(query)) {
        softly
            .assertThat(steps.medianWidth())
            .as("%s: %s", query, steps)
            .isLessThan(query.equals(RATE) ? 2.5 : 15);
      }
    }
    softly.assertThat(totals.share()).as("totals: %s", totals).isGreaterThan(0.9);
    softly.assertAll();
  }

  @Test
  void tracesWithSeveralHomes_areCountedOnce() {
    ShardMap map = ShardMap.ofCount(2);
    Periods moved = Periods.of(List.of(0)).then(map.version(), List.of(1));
    cluster.map(new ShardMap(map.version() + 1, map.shards(), moved, map.logs(), map.points()));
    String query = "{ span:parentID = nil && traceDuration > 15ms } | count_over_time()";

    QueryTraceMetricsResponse estimate = uncached(query, 0, ACCURACY_ESTIMATE);

    assertThat(estimate.getStatistics().hasEstimate()).isTrue();
    assertThat(estimate.getSeries(0).getValues(0))
        .isCloseTo(
            uncached(query, 0, ACCURACY_UNSPECIFIED).getSeries(0).getValues(0),
            withinPercentage(15));
  }

  @Test
  void burstsOfErrors_areVisible_andStepsWithoutSampledSpans_haveNoValue() {
    String query = "{ statusMessage = \"burst\" } | count_over_time()";

    assertThat(uncached(query, STEP, ACCURACY_ESTIMATE).getSeries(0).getTimesUnixNanoList())
        .isEqualTo(
            DayOfTraces.BURSTS.stream().map(burst -> Math.ceilDiv(burst, STEP) * STEP).toList());
  }

  @Test
  void percentileOfTooFewTraces_isPending() {
    String query = "{} | quantile_over_time(duration, .5, .9999)";

    List<TraceMetricSeries> series = uncached(query, STEP, ACCURACY_ESTIMATE).getSeriesList();

    assertThat(series.getFirst().getValuesCount()).isEqualTo(96);
    assertThat(series.stream().skip(1).mapToInt(TraceMetricSeries::getValuesCount).sum())
        .isLessThan(80);
  }

  @Test
  void compare_hasWeightedCounts() {
    String query = "{} | compare({ status = error }, 2)";
    Map<Coverage.Point, Double> exact = Coverage.values(uncached(query, 0, ACCURACY_UNSPECIFIED));

    Map<Coverage.Point, Double> frequent =
        Maps.filterValues(
            Coverage.values(uncached(query, 0, ACCURACY_ESTIMATE)), count -> count > 20_000);

    assertThat(frequent).hasSizeGreaterThan(5);
    frequent.forEach((point, count) ->
        assertThat(count).isCloseTo(exact.getOrDefault(point, 0.0), withinPercentage(25)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void refinement_addsExactSteps_andEndsInTheExactResult(int shards) {
    cluster.map(ShardMap.ofCount(shards));
    List<QueryTraceMetricsRequest.Builder> requests =
        List.of(
            request(PLOT, STEP, ACCURACY_ESTIMATE),
            request(PLOT, 0, ACCURACY_ESTIMATE),
            request("{ duration > 20ms } | rate() by (name)", STEP, ACCURACY_ESTIMATE)
                .setExemplars(10),
            request("{} | quantile_over_time(duration, .5, .9) by (name)", STEP, ACCURACY_ESTIMATE),
            request("{} | avg_over_time(duration) by (name)", 0, ACCURACY_ESTIMATE),
            request(
                "({ duration > 20ms } | rate()) / ({ duration > 0 } | rate())",
                STEP,
                ACCURACY_ESTIMATE));
    for (QueryTraceMetricsRequest.Builder request : requests) {
      try (QueryService fresh =
          cluster
              .front()
              .open(new SearchBudget.Limits(QueryFixture.TIMEOUT, Long.MAX_VALUE, MEMORY_BYTES))) {
        checkRefinement(fresh.channel(), request);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refinement_withoutTimeForDistantSpans_isMarked_andNoExactQueryReusesIt(boolean hasSteps) {
    cluster.map(ShardMap.ofCount(1));
    cluster.forEachServer(server -> server.nanosPerLook.set(0));
    QueryTraceMetricsRequest.Builder request = request(PLOT, hasSteps ? STEP : 0, ACCURACY_REFINE);
    request.getRangeBuilder().setEndUnixNano(START + LENGTH * 2 / 3);
    // The clock stands still, so the limit on rows ends each round.
    var limits =
        new SearchBudget.Limits(Duration.ofMillis(1), Long.MAX_VALUE, 40_000, MEMORY_BYTES);
    try (QueryService hurried = cluster.front().open(limits)) {
      QueryTraceMetricsResponse first = send(hurried.channel(), request);
      assertThat(first.getStatistics().hasEstimate()).isTrue();
      for (int round = 0; round < 20 && first.getStatistics().hasEstimate(); round++) {
        first = send(hurried.channel(), request);
      }
      QueryTraceMetricsResponse again = send(hurried.channel(), request);
      request.getRangeBuilder().setStartUnixNano(START + STEP);
      QueryTraceMetricsResponse shorter = send(hurried.channel(), request);
      request.clearAccuracy();
      QueryTraceMetricsResponse restarted = send(hurried.channel(), request);
      QueryTraceMetricsResponse exact =
          send(cluster.front().channel("cache-control", "no-cache"), request);

      for (QueryTraceMetricsResponse marked : List.of(first, again, shorter)) {
        assertThat(marked.getStatistics().hasEstimate()).isFalse();
        assertThat(marked.getStatistics().getComplete()).isFalse();
        assertThat(marked.getStatistics().getWarningsList())
            .containsExactly(Attempt.WITHOUT_DISTANT_SPANS.text());
      }
      assertThat(again.getStatistics().getPagesDecoded()).isZero();
      assertThat(restarted.getStatistics().getWarningsList())
          .doesNotContain(Attempt.WITHOUT_DISTANT_SPANS.text());
      assertThat(restarted.getStatistics().getPagesDecoded()).isPositive();
      assertThat(shorter.getSeriesList()).isNotEmpty().isEqualTo(exact.getSeriesList());
    }
  }

  private static void checkRefinement(Channel channel, QueryTraceMetricsRequest.Builder request) {
    cluster.forEachServer(server -> server.nanosPerLook.set(0));
    QueryTraceMetricsResponse exact =
        send(cluster.front().channel("cache-control", "no-cache"), request.clone().clearAccuracy());
    // A round takes 10 ms. The plot reads the clock more often than the other queries.
    cluster.forEachServer(
        server -> server.nanosPerLook.set(request.getQuery().equals(PLOT) ? 8_000 : 50_000));
    QueryTraceMetricsResponse response = send(channel, request);
    int rounds = 0;
    for (; response.getStatistics().hasEstimate(); rounds++) {
      assertThat(response.getStatistics().getEstimate().getRefinable())
          .as(request.getQuery())
          .isTrue();
      assertThat(rounds).as(request.getQuery()).isLessThan(200);
      if (request.getStepNanos() > 0) {
        checkSteps(response, exact);
      }
      response = send(channel, request.setAccuracy(ACCURACY_REFINE));
    }
    assertThat(rounds).as(request.getQuery()).isGreaterThan(2);
    assertThat(response.getStatistics().getComplete()).isTrue();
    assertThat(response.getSeriesList()).as(request.getQuery()).isEqualTo(exact.getSeriesList());
  }

  /** Covered steps are exact and have no width, and an estimate is never zero. */
  private static void checkSteps(
      QueryTraceMetricsResponse response, QueryTraceMetricsResponse exact) {
    long from = response.getStatistics().getCovered().getStartUnixNano();
    assertThat(nonZeroAfter(from, response)).isEqualTo(nonZeroAfter(from, exact));
    for (TraceMetricSeries series : response.getSeriesList()) {
      for (int i = 0; i < series.getValuesCount(); i++) {
        if (series.getTimesUnixNano(i) > from) {
          assertThat(series.getConfidence().getLower(i)).isEqualTo(series.getValues(i));
          assertThat(series.getConfidence().getUpper(i)).isEqualTo(series.getValues(i));
        } else {
          assertThat(series.getValues(i))
              .isPositive()
              .isBetween(series.getConfidence().getLower(i), series.getConfidence().getUpper(i));
        }
      }
    }
  }

  private static Map<Coverage.Point, Double> nonZeroAfter(
      long time, QueryTraceMetricsResponse response) {
    return Map.copyOf(
        Maps.filterEntries(
            Coverage.values(response),
            point -> point.getKey().timeUnixNano() > time && point.getValue() != 0));
  }

  @Test
  void attributeListings_areEstimated() {
    var traces = TraceServiceGrpc.newBlockingStub(cluster.front().channel());
    for (var request :
        List.of(
            ListAttributeValuesRequest.newBuilder().setIntrinsic("name"),
            ListAttributeValuesRequest.newBuilder().setKey("service.name"))) {
      var exact = traces.listAttributeValues(request.build());
      var estimate = traces.listAttributeValues(request.setAccuracy(ACCURACY_ESTIMATE).build());

      assertThat(estimate.getStatistics().hasEstimate()).isTrue();
      assertThat(estimate.getStatistics().getEstimate().getRefinable()).isFalse();
      assertThat(estimate.getValues(0).getValue()).isEqualTo(exact.getValues(0).getValue());
      assertThat(estimate.getValues(0).getCount())
          .isCloseTo(exact.getValues(0).getCount(), withinPercentage(15));
    }
    var keys =
        traces.listAttributeKeys(
            ListAttributeKeysRequest.newBuilder().setAccuracy(ACCURACY_ESTIMATE).build());
    assertThat(keys.getStatistics().hasEstimate()).isTrue();
    assertThat(keys.getKeysList())
        .isEqualTo(
            traces.listAttributeKeys(ListAttributeKeysRequest.getDefaultInstance()).getKeysList());
  }

  @Test
  void scope_hidesOtherServices_andTheSizeOfTheSample() {
    ResultCache cache = new ResultCache(cluster.front().shards(), 0);
    var spans =
        new EstimatedSpans(
            new Estimator(cache, ALWAYS),
            new CachedTraceql(cache, cluster.front().shards()),
            cluster.front().shards());
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(MEMORY_BYTES), () -> 0)) {
      Call call =
          new Call(
              new TenantScope(
                  QueryFixture.TENANT, ServiceScope.of(List.of("billing"), List.of("pay"))),
              budget);
      for (String query :
          List.of("{} | rate() by (resource.service.name)", "{} | rate() by (rootServiceName)")) {
        QueryTraceMetricsResponse response =
            spans.metrics(call, request(query, 0, ACCURACY_ESTIMATE).build());

        assertThat(response.getSeriesList()).singleElement().asString().contains("pay");
        assertThat(response.getStatistics().hasEstimate()).isTrue();
        assertThat(response.getStatistics().getEstimate().getSerializedSize()).isZero();
      }
    }
  }

  @Test
  void rulesAndSlos_areExact_whateverTheRequestSays() {
    String query = "{ duration > 0 } | count_over_time() with (sample=true)";
    List<TraceMetricSeries> exact = uncached(query, STEP, ACCURACY_UNSPECIFIED).getSeriesList();
    CachedTraceql ofRules =
        new AlertQueries(cluster.front().shards(), cluster.front().clock).cachedTraceql(0);

    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(MEMORY_BYTES), () -> 0)) {
      Call call = new Call(TenantScope.all(QueryFixture.TENANT), budget);
      assertThat(
              ofRules
                  .execute(call, request(query, STEP, ACCURACY_ESTIMATE).build())
                  .getSeriesList())
          .isEqualTo(exact);
    }
    assertThat(exact.getFirst().hasConfidence()).isFalse();
  }
}
