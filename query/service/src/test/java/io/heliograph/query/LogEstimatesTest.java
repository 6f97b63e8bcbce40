package io.heliograph.query;

import static io.heliograph.api.v1.Accuracy.ACCURACY_ESTIMATE;
import static io.heliograph.api.v1.Accuracy.ACCURACY_REFINE;
import static io.heliograph.api.v1.Accuracy.ACCURACY_UNSPECIFIED;
import static io.heliograph.query.SampledLogs.DAY;
import static io.heliograph.query.SampledLogs.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.common.collect.Maps;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.ConfidenceIntervals;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogHistogramResponse;
import io.heliograph.api.v1.LogHistogramBucket;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.LogServiceGrpc.LogServiceBlockingStub;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Estimates of log histograms and LogQL metrics, compared with exact results, on one shard and on
 * three.
 */
@Tag("slow")
@ParameterizedClass
@ValueSource(ints = {1, 3})
class LogEstimatesTest {

  private static final int RECORDS = 60_000;
  private static final String TOOK = "{} | logfmt took | unwrap took [30m]";
  private static final String ERRORS =
      "sum(count_over_time({} | detected_level = \"error\" [30m]))";
  private static final String BY_SERVICE = "sum by (service_name) (count_over_time({}[30m]))";

  @SuppressWarnings("NullAway.Init") // Set before each number of shards.
  private static ShardedFixture cluster;

  @Parameter int shards;

  @BeforeParameterizedClassInvocation
  static void send(int shards, @TempDir Path directory) throws IOException {
    cluster =
        new ShardedFixture(
            Files.createDirectory(directory.resolve("of" + shards)),
            shards,
            SampledLogs.setup(10_000 / shards));
    SampledLogs.send(
        IntStream.range(0, shards).mapToObj(shard -> cluster.replica(shard, 0)).toList(),
        RECORDS,
        Seeds.random("LogEstimatesTest"));
  }

  @AfterParameterizedClassInvocation
  static void close() {
    cluster.close();
  }

  @AfterEach
  void stopClocks() {
    cluster.forEachServer(server -> server.nanosPerLook.set(0));
  }

  private static LogServiceBlockingStub logs() {
    return LogServiceGrpc.newBlockingStub(cluster.front().channel());
  }

  /** Leaves nothing in the cache, so that refinement has work to do. */
  private static LogServiceBlockingStub uncached() {
    return LogServiceGrpc.newBlockingStub(cluster.front().channel("cache-control", "no-cache"));
  }

  private static GetLogHistogramRequest histogram(String query, int buckets, Accuracy accuracy) {
    return GetLogHistogramRequest.newBuilder()
        .setRange(DAY)
        .setQuery(query)
        .setBuckets(buckets)
        .setAccuracy(accuracy)
        .build();
  }

  private static QueryLogsResponse metrics(
      LogServiceBlockingStub stub, String query, long stepSeconds, Accuracy accuracy) {
    return stub.queryLogs(
            QueryLogsRequest.newBuilder()
                .setRange(DAY)
                .setQuery(query)
                .setStepNanos(stepSeconds * SECOND)
                .setAccuracy(accuracy)
                .build())
        .next();
  }

  private static long total(LogHistogramBucket bucket) {
    return bucket.getCountsList().stream().mapToLong(Long::longValue).sum();
  }

  private static boolean contains(ConfidenceIntervals intervals, int index, double value) {
    return intervals.getLower(index) <= value && value <= intervals.getUpper(index);
  }

  private static Map<List<Object>, Double> points(QueryLogsResponse response) {
    Map<List<Object>, Double> points = new HashMap<>();
    for (QueriedSeries series : response.getMetrics().getSeriesList()) {
      for (int i = 0; i < series.getValuesCount(); i++) {
        points.put(List.of(series.getLabelsMap(), series.getTimesUnixNano(i)), series.getValues(i));
      }
    }
    return points;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "severity:error", "service:billing", "p1"})
  void histogram_intervalsContainTheExactCounts_andNoneInTheSampleIsNotZero(String query) {
    GetLogHistogramResponse exact =
        uncached().getLogHistogram(histogram(query, 400, ACCURACY_UNSPECIFIED));
    GetLogHistogramResponse found =
        logs().getLogHistogram(histogram(query, 400, ACCURACY_ESTIMATE));

    assertThat(exact.getStatistics().hasEstimate() || exact.hasConfidence()).isFalse();
    assertThat(found.getStatistics().getComplete()).isFalse();
    assertThat(found.getStatistics().getEstimate().getSampledItems()).isBetween(1L, RECORDS / 4L);
    assertThat(
            IntStream.range(0, 400)
                .filter(
                    i -> contains(found.getConfidence(), i, (double) total(exact.getBuckets(i))))
                .count())
        .isGreaterThanOrEqualTo(360);
    assertThat(found.getConfidence().getUpperList()).hasSize(400).allMatch(upper -> upper > 0);
    assertThat(found.getTotal()).isCloseTo(exact.getTotal(), withinPercentage(15));
    ConfidenceIntervals ofTotal = found.getTotalConfidence();
    assertThat(contains(ofTotal, 0, (double) found.getTotal())).isTrue();
    assertThat(ofTotal.getUpper(0) - ofTotal.getLower(0)).isBetween(1.0, 0.4 * exact.getTotal());
  }

  @Test
  void burstOfErrorsOf30Seconds_isVisibleInTheFirstEstimateOfADay() {
    GetLogHistogramResponse found = logs().getLogHistogram(histogram("", 900, ACCURACY_ESTIMATE));

    List<LogHistogramBucket> byErrors =
        found.getBucketsList().stream()
            .sorted(Comparator.comparingLong(bucket -> -bucket.getCounts(5)))
            .toList();
    assertThat(found.getStatistics().hasEstimate()).isTrue();
    assertThat(SampledLogs.BURST)
        .isBetween(byErrors.getFirst().getStartUnixNano(), byErrors.getFirst().getEndUnixNano());
    assertThat(byErrors.getFirst().getCounts(5)).isGreaterThan(2 * byErrors.get(1).getCounts(5));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        BY_SERVICE,
        ERRORS,
        "sum by (path) (rate({} | logfmt [30m])) * 60",
        "sum(sum by (service_name) (bytes_over_time({}[30m])))",
        "topk(2, sum by (service_name) (bytes_rate({}[30m])))",
        "sum(sum_over_time(" + TOOK + "))",
        "avg_over_time(" + TOOK + ") by (service_name)",
        "quantile_over_time(0.5,  " + TOOK + ") by (service_name)",
        ERRORS + " / sum(count_over_time({}[30m]))",
        "sum(count_over_time({}[30m])) - sum(count_over_time({}[30m] offset 1h))"
      })
  void logql_intervalsContainTheExactValues(String query) {
    Map<List<Object>, Double> exact =
        points(metrics(uncached(), query, 1_800, ACCURACY_UNSPECIFIED));
    QueryLogsResponse found = metrics(logs(), query, 1_800, ACCURACY_ESTIMATE);

    int covered = 0;
    int bounded = 0;
    for (QueriedSeries series : found.getMetrics().getSeriesList()) {
      for (int i = 0; i < series.getValuesCount(); i++) {
        Double value = exact.get(List.of(series.getLabelsMap(), series.getTimesUnixNano(i)));
        covered += value != null && contains(series.getConfidence(), i, value) ? 1 : 0;
        bounded += Double.isFinite(series.getConfidence().getUpper(i)) ? 1 : 0;
        assertThat(contains(series.getConfidence(), i, series.getValues(i))).isTrue();
      }
    }
    assertThat(found.getStatistics().hasEstimate()).isTrue();
    assertThat(Math.min(covered, points(found).size()))
        .isGreaterThanOrEqualTo(exact.size() * 9 / 10);
    if (query.contains("sum_over_time") || query.contains("avg_over_time")) {
      assertThat(bounded).as("one unseen value can outweigh all others").isZero();
    } else {
      assertThat(bounded).isGreaterThan(exact.size() / 3);
    }
  }

  @Test
  void logql_extremes_areBounds() {
    String maximum = "max(max_over_time(" + TOOK + "))";
    QueriedSeries exact =
        metrics(uncached(), maximum, 1_800, ACCURACY_UNSPECIFIED).getMetrics().getSeries(0);
    QueriedSeries found =
        metrics(logs(), maximum, 1_800, ACCURACY_ESTIMATE).getMetrics().getSeries(0);
    QueriedSeries tail =
        metrics(logs(), "quantile_over_time(0.9999, " + TOOK + ") by ()", 1_800, ACCURACY_ESTIMATE)
            .getMetrics()
            .getSeries(0);

    assertThat(IntStream.range(0, exact.getValuesCount()))
        .allMatch(i -> contains(found.getConfidence(), i, exact.getValues(i)));
    assertThat(found.getValuesList()).isNotEqualTo(exact.getValuesList());
    assertThat(tail.getConfidence().getUpperList()).containsOnly(Double.POSITIVE_INFINITY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "count(" + BY_SERVICE + ")",
        "avg(" + BY_SERVICE + ")",
        "bottomk(1, " + BY_SERVICE + ")",
        ERRORS + " or vector(0)",
        ERRORS + " > 30",
        "1 / (" + ERRORS + " - 25)",
        "absent_over_time({} |= \"took=900 \" [30m])",
        "last_over_time(" + TOOK + ") by ()",
        "sum(rate_counter(" + TOOK + "))",
        "sum(avg_over_time(" + TOOK + "))",
        "sum(count_over_time({} | logfmt | distinct took [30m]))"
      })
  void logql_withoutSoundBounds_isPending(String query) {
    QueryLogsResponse found = metrics(logs(), query, 1_800, ACCURACY_ESTIMATE);

    assertThat(found.getMetrics().getSeriesList()).isEmpty();
    assertThat(found.getMetrics().getInfosList())
        .singleElement()
        .asString()
        .contains("cannot be estimated");
    assertThat(found.getStatistics().getComplete()).isFalse();
    assertThat(found.getStatistics().hasEstimate()).isTrue();
  }

  /** Makes each round of refinement end after a part of the day. */
  private void slowDown() {
    cluster.forEachServer(server -> server.nanosPerLook.set(40_000L * shards));
  }

  @Test
  void refinedHistogram_hasExactBucketsNewestFirst_andEndsEqualToTheExactOne() {
    GetLogHistogramResponse exact =
        uncached().getLogHistogram(histogram("took", 100, ACCURACY_UNSPECIFIED));
    slowDown();

    int rounds = 0;
    GetLogHistogramResponse found =
        logs().getLogHistogram(histogram("took", 100, ACCURACY_ESTIMATE));
    for (; found.getStatistics().hasEstimate(); rounds++) {
      assertThat(found.getStatistics().getEstimate().getRefinable() && rounds < 100).isTrue();
      assertThat(found.getBucketsCount()).isEqualTo(100);
      for (int i = 0; i < 100; i++) {
        boolean isCovered =
            found.getBuckets(i).getStartUnixNano()
                >= found.getStatistics().getCovered().getStartUnixNano();
        assertThat(found.getConfidence().getLower(i) == found.getConfidence().getUpper(i))
            .isEqualTo(isCovered);
        assertThat(!isCovered || found.getBuckets(i).equals(exact.getBuckets(i))).isTrue();
      }
      found = logs().getLogHistogram(histogram("took", 100, ACCURACY_REFINE));
    }

    assertThat(rounds).isGreaterThan(1);
    assertThat(found.getStatistics().getComplete()).isTrue();
    assertThat(found.toBuilder().clearStatistics().build())
        .isEqualTo(exact.toBuilder().clearStatistics().build());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "sum by (path) (count_over_time({} | logfmt [20m])); 1200",
        "count(sum by (took) (count_over_time({} | logfmt [20m]))); 1200",
        "sum by (service_name) (bytes_over_time({}[24h])); 0"
      })
  void refinedLogql_hasExactStepsNewestFirst_andEndsEqualToTheExactResult(String query, long step) {
    QueryLogsResponse exact = metrics(uncached(), query, step, ACCURACY_UNSPECIFIED);
    slowDown();

    int rounds = 0;
    QueryLogsResponse found = metrics(logs(), query, step, ACCURACY_ESTIMATE);
    for (; found.getStatistics().hasEstimate(); rounds++) {
      QueryStatistics statistics = found.getStatistics();
      assertThat(statistics.getEstimate().getRefinable() && rounds < 100).isTrue();
      Predicate<List<Object>> isCovered =
          point -> step > 0 && (Long) point.get(1) >= statistics.getCovered().getStartUnixNano();
      assertThat(Maps.filterKeys(points(found), isCovered::test))
          .isEqualTo(Maps.filterKeys(points(exact), isCovered::test));
      assertThat(found.getMetrics().getSeriesList())
          .allMatch(series -> series.getConfidence().getUpperCount() == series.getValuesCount());
      found = metrics(logs(), query, step, ACCURACY_REFINE);
    }

    assertThat(rounds).isGreaterThan(1);
    assertThat(found.getStatistics().getComplete()).isTrue();
    assertThat(found.getMetrics().getSeriesList()).isEqualTo(exact.getMetrics().getSeriesList());
  }

  @Test
  void scope_hidesOtherServices_andTheSizeOfTheSample() {
    LogServiceBlockingStub scoped =
        LogServiceGrpc.newBlockingStub(
            cluster
                .front()
                .channel(
                    ServiceScope.HEADER,
                    ServiceScope.of(List.of("desk"), List.of("orders")).encode()));

    GetLogHistogramResponse counts = scoped.getLogHistogram(histogram("", 10, ACCURACY_ESTIMATE));
    QueryLogsResponse series = metrics(scoped, BY_SERVICE, 1_800, ACCURACY_ESTIMATE);

    assertThat(counts.getTotal()).isCloseTo(RECORDS * 18L / 100, withinPercentage(15));
    assertThat(series.getMetrics().getSeriesList())
        .singleElement()
        .matches(one ->
            one.containsLabels("service_name")
                && one.getLabelsOrThrow("service_name").equals("orders"));
    assertThat(List.of(counts.getStatistics(), series.getStatistics()))
        .allMatch(statistics ->
            statistics.hasEstimate() && statistics.getEstimate().getRepresentedItems() == 0);
  }
}
