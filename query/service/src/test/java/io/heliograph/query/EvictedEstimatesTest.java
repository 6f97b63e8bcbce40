package io.heliograph.query;

import static io.heliograph.api.v1.Accuracy.ACCURACY_ESTIMATE;
import static io.heliograph.query.QueryFixture.TENANT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.GetLogFacetsResponse;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogHistogramResponse;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.file.FileLinks;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.remote.MemoryObjects;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.TraceStoreConfig;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** First responses over 260 small partitions of each signal, all of them evicted. */
@Tag("slow")
class EvictedEstimatesTest {

  private static final int PARTITIONS = 260;
  private static final int ITEMS = 20;
  private static final long ALL_ITEMS = (long) PARTITIONS * ITEMS;
  private static final Duration STEP = Duration.ofHours(6);
  private static final TimeRange RANGE =
      TimeRange.newBuilder()
          .setStartUnixNano(Telemetry.START_UNIX_NANOS)
          .setEndUnixNano(Telemetry.START_UNIX_NANOS + PARTITIONS * STEP.toNanos())
          .build();

  private static final String COUNT = "{} | count_over_time()";
  private static final String PLOT =
      "{ span:parentID = nil } | count_over_time() by (bucket(traceDuration), trace:failed) > 0";

  private final FaultFileSystem files = FaultFileSystem.create();
  private final Path directory = files.path("/data");
  private final MemoryObjects objects = new MemoryObjects(files.path("/scratch"));
  private QueryFixture fixture = open();

  private QueryFixture open() {
    TraceStoreConfig spans = TraceStoreConfig.DEFAULT;
    LogIndexConfig logs = LogIndexConfig.DEFAULT;
    return new QueryFixture(
        directory,
        new QueryFixture.Setup(
                new TraceStoreConfig(spans.quietTime(), spans.pageSpans(), small(spans.pages())),
                new LogIndexConfig(logs.pageRows(), small(logs.pages())),
                Duration.ofMillis(20))
            .reading(objects));
  }

  private static PageStoreConfig small(PageStoreConfig pages) {
    return pages.keeping(new Retention(Duration.ofDays(365), 0), 10).sampling(1 << 15);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  /** One test, because the partitions take long to write. */
  @Test
  void firstResponse_downloadsNothing_orIsTruncatedIfThereIsNoSample() throws IOException {
    fill();
    checkEstimates();

    fixture.close();
    fixture = open();
    checkEstimates();

    // A restored server has only the stubs.
    fixture.close();
    FileLinks.deleteTree(directory.resolve("traces-samples"));
    FileLinks.deleteTree(directory.resolve("logs-samples"));
    fixture = open();
    checkTruncated();

    updateSamples();
    checkEstimates();
  }

  private void checkEstimates() {
    int reads = objects.reads();
    for (String query : List.of(PLOT, COUNT)) {
      QueryTraceMetricsResponse spans = spans(query);
      checkEstimate(spans.getStatistics(), total(spans));
    }
    GetLogHistogramResponse histogram = histogram();
    checkEstimate(histogram.getStatistics(), histogram.getTotal());
    GetLogFacetsResponse facets = facets();
    checkEstimate(facets.getStatistics(), facets.getTotal());
    assertThat(objects.reads()).isEqualTo(reads);
  }

  private static void checkEstimate(QueryStatistics statistics, long total) {
    assertThat(statistics.hasEstimate()).as("%s", statistics).isTrue();
    assertThat(total).isCloseTo(ALL_ITEMS, withinPercentage(10));
  }

  private void checkTruncated() {
    for (String query : List.of(PLOT, COUNT)) {
      slowDownloads();
      QueryTraceMetricsResponse spans = spans(query);
      assertThat(total(spans)).isEqualTo(coveredItems(spans.getStatistics()));
    }
    slowDownloads();
    GetLogHistogramResponse histogram = histogram();
    assertThat((long) ITEMS * histogram.getBucketsCount())
        .isPositive()
        .isEqualTo(coveredItems(histogram.getStatistics()));
    assertThat(histogram.getBucketsList())
        .allMatch(bucket -> bucket.getCountsList().contains((long) ITEMS));
    slowDownloads();
    assertThat(coveredItems(facets().getStatistics())).isLessThan(ALL_ITEMS);
  }

  /**
   * Lets 2.5 s pass during the next query, before it has all partitions. The clock jumps only once,
   * because the number of downloads that run ahead of the query varies.
   */
  private void slowDownloads() {
    AtomicInteger downloads = new AtomicInteger();
    objects.unavailableWhen(() -> {
      if (downloads.incrementAndGet() == PARTITIONS * 3 / 4) {
        fixture.passQueryTime(Duration.ofMillis(2_500));
      }
      return false;
    });
  }

  private static long coveredItems(QueryStatistics statistics) {
    assertThat(statistics.getComplete()).as("%s", statistics).isFalse();
    assertThat(statistics.hasEstimate()).isFalse();
    assertThat(statistics.getWarningsList()).singleElement().asString().contains("no sample");
    assertThat(Duration.ofNanos(statistics.getElapsedNanos())).isLessThan(Duration.ofSeconds(3));
    TimeRange covered = statistics.getCovered();
    return ITEMS * ((covered.getEndUnixNano() - covered.getStartUnixNano()) / STEP.toNanos());
  }

  private void fill() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    for (int partition = 0; partition < PARTITIONS; partition++) {
      long time = fixture.clock.unixNanos() + Duration.ofSeconds(1).toNanos();
      TracesData.Builder traces = TracesData.newBuilder();
      var spans =
          traces
              .addResourceSpansBuilder()
              .setResource(Telemetry.resource("shop"))
              .addScopeSpansBuilder();
      for (int item = 0; item < ITEMS; item++) {
        byte[] id = new byte[16];
        random.nextBytes(id);
        spans.addSpans(
            Span.newBuilder()
                .setTraceId(ByteString.copyFrom(id))
                .setSpanId(ByteString.copyFrom(id, 0, 8))
                .setName("order")
                .setStartTimeUnixNano(time)
                .setEndTimeUnixNano(time + 1_000_000));
      }
      fixture.send(Signal.TRACES, TENANT, traces.build());
      LogRecord record =
          LogRecord.newBuilder().setTimeUnixNano(time).setSeverityNumberValue(9).build();
      fixture.send(Signal.LOGS, TENANT, Telemetry.logs("shop", Collections.nCopies(ITEMS, record)));
      fixture.clock.advance(STEP);
      fixture.enqueue(
          new IngestFrame(
              FrameKind.TIME, "_time", fixture.clock.unixNanos(), 0, new byte[0], 0, 0, null));
      fixture.tick();
    }
    fixture.checkpoint();
    fixture.tick();
    updateSamples();
    LocalShard shard = fixture.shards().local();
    for (var store : List.of(shard.traces().consumer(), shard.logs().consumer())) {
      assertThat(store.store().sealedStore().sealed().size()).isEqualTo(PARTITIONS);
      objects.evictAll(store.store().sealedStore(), fixture::tick);
    }
  }

  private void updateSamples() throws IOException {
    fixture.shards().local().traces().rollups().updateAll(List.of());
    fixture.shards().local().logs().rollups().updateAll(List.of());
  }

  private QueryTraceMetricsResponse spans(String query) {
    return TraceServiceGrpc.newBlockingStub(fixture.channel())
        .queryTraceMetrics(
            QueryTraceMetricsRequest.newBuilder()
                .setQuery(query)
                .setRange(RANGE)
                .setStepNanos(STEP.toNanos())
                .setAccuracy(ACCURACY_ESTIMATE)
                .build());
  }

  private static long total(QueryTraceMetricsResponse response) {
    return response.getSeriesList().stream()
        .flatMap(series -> series.getValuesList().stream())
        .mapToLong(Math::round)
        .sum();
  }

  private GetLogHistogramResponse histogram() {
    return LogServiceGrpc.newBlockingStub(fixture.channel())
        .getLogHistogram(
            GetLogHistogramRequest.newBuilder()
                .setRange(RANGE)
                .setBuckets(PARTITIONS)
                .setAccuracy(ACCURACY_ESTIMATE)
                .build());
  }

  private GetLogFacetsResponse facets() {
    return LogServiceGrpc.newBlockingStub(fixture.channel())
        .getLogFacets(GetLogFacetsRequest.newBuilder().setRange(RANGE).build());
  }
}
