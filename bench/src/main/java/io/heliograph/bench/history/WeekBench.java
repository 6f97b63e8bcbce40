package io.heliograph.bench.history;

import static com.google.common.base.Preconditions.checkState;
import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.math.Quantiles;
import io.grpc.Channel;
import io.heliograph.analysis.Analyses;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.GetLogHistogramRequest;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.DataSetSize;
import io.heliograph.bench.data.History;
import io.heliograph.bench.data.RequestFile;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.store.PageStoreConsumer;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.Rollups;
import io.heliograph.tracestore.TraceStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the queries of the UI's pages over a week that has as many partitions as at the planned
 * load, all of them small and evicted. Confined to one thread.
 */
public final class WeekBench {

  private static final DataSetSize PARTITION = new DataSetSize(3, 300, 20, 1);
  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration STEP = Duration.ofHours(6);
  private static final int ROUNDS = 3;
  private static final double SLOW_MILLIS = 10_000;
  private static final int UPDATES = 20;
  private static final String TARGET = "< 3 s";
  private static final String PLOT =
      "{ span:parentID = nil } | count_over_time() by (bucket(traceDuration), trace:failed) > 0";

  private record Query(String name, Function<Channel, QueryStatistics> call) {}

  private final Path work;
  private final long seed;
  private final int minutes;
  private final Instant end = Instant.now().truncatedTo(ChronoUnit.HOURS);
  private final List<Figure> queries = new ArrayList<>();
  private final List<Figure> background = new ArrayList<>();

  /**
   * @param work an empty directory
   * @param minutes the length of the history, a multiple of 60
   */
  public WeekBench(Path work, long seed, int minutes) {
    this.work = work;
    this.seed = seed;
    this.minutes = minutes;
  }

  public List<Section> run() throws IOException, InterruptedException {
    try (Archived archived = new Archived(work)) {
      System.err.println("history: making a week");
      int spanRequests =
          make(
              archived,
              Signal.TRACES,
              1,
              path -> ArchivedApi.openSpans(path, RemoteObjects.NONE).consumer());
      int logRequests =
          make(
              archived,
              Signal.LOGS,
              5,
              path -> ArchivedApi.openLogs(path, RemoteObjects.NONE).consumer());
      System.err.println("history: building its rollups");
      try (ArchivedApi api = new ArchivedApi(archived, false, work)) {
        Archived.seal(api.traces().consumer(), spanRequests, UnixNanos.of(end));
        Archived.seal(api.logs().consumer(), logRequests, UnixNanos.of(end));
        update("spans", api.traces().rollups(), Analyses.spanRollups());
        update("log records", api.logs().rollups(), Analyses.logRollups());
        commit(api.traces(), spanRequests);
      }
      System.err.println("history: querying it");
      measure(archived, "merged", queries(true));
      try (Stream<Path> files = Files.walk(work.resolve("stubs"))) {
        for (Path file :
            files.filter(path -> path.toString().matches(".*/merged-(day|hour)-\\d+")).toList()) {
          Files.delete(file);
        }
      }
      measure(archived, "without merged rollups", queries(false));
    }
    return List.of(
        new Section(
            String.format(
                Locale.ROOT,
                "%,d evicted partitions of spans, and a fifth as many of log records",
                minutes),
            queries,
            List.of(
                SimulatedNetwork.NOTE,
                "A partition has 3 traces or 300 log records of one second, and its rollups are in the page cache.",
                "The first query has a cold block cache. Again is the median of three more, without the result cache.")),
        new Section(
            "Updating their rollups",
            background,
            List.of(
                "The rollups are built from the objects, without the network. A server updates them every second.")));
  }

  /** Adds a partition for every so many minutes, and returns the number of requests. */
  private int make(
      Archived archived, Signal signal, int every, Function<Path, PageStoreConsumer<?>> stores)
      throws IOException, InterruptedException {
    Duration interval = MINUTE.multipliedBy(every);
    RequestFile pass = pass(signal, end.minus(interval).plusSeconds(5));
    History history = new History(pass, minutes / every, interval);
    new SmallPartitions(
            history,
            pass.size(),
            UnixNanos.of(end.minus(interval).plusSeconds(30)),
            interval,
            stores)
        .addTo(archived);
    return history.size();
  }

  /** Every partition repeats these requests, so those of spans must have an exception. */
  private RequestFile pass(Signal signal, Instant start) throws IOException {
    for (long next = seed; ; next++) {
      RequestFile pass =
          DataSet.makeSecond(
              work.resolve("data-" + start.getEpochSecond() + "-" + next),
              signal,
              PARTITION,
              next,
              start);
      if (signal != Signal.TRACES
          || IntStream.range(0, pass.size())
              .anyMatch(index ->
                  new String(pass.request(index), ISO_8859_1).contains("exception.type"))) {
        return pass;
      }
    }
  }

  private void update(String subject, Rollups rollups, List<RollupKind<?>> kinds)
      throws IOException {
    long startNanos = cpuNanos();
    rollups.updateAll(kinds);
    background.add(
        Figure.of(subject, "building and merging", (cpuNanos() - startNanos) / 1e9, "CPU s"));
    startNanos = cpuNanos();
    for (int update = 0; update < UPDATES; update++) {
      var _ = rollups.update(kinds);
    }
    background.add(
        Figure.of(
            subject,
            "an update without changes",
            (cpuNanos() - startNanos) / 1e6 / UPDATES,
            "CPU ms"));
  }

  /** Each commit joins its calls, and writes the manifest of all partitions. */
  private void commit(TraceStore traces, int offset) throws IOException {
    History spans =
        new History(pass(Signal.TRACES, end.plusSeconds(5)), offset + UPDATES, Duration.ZERO);
    long nanos = 0;
    for (int index = offset; index < offset + UPDATES; index++) {
      Archived.apply(traces.consumer(), spans, index, UnixNanos.of(end.plusSeconds(30)));
      traces.consumer().checkpoint();
      traces.consumer().tick(0, index + 1L);
      long startNanos = cpuNanos();
      var _ = traces.rollups().update(Analyses.spanRollups());
      nanos += cpuNanos() - startNanos;
    }
    background.add(Figure.of("spans", "an update after a commit", nanos / 1e6 / UPDATES, "CPU ms"));
  }

  private static long cpuNanos() {
    return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
  }

  private void measure(Archived archived, String subject, List<Query> all) throws IOException {
    try (ArchivedApi api = new ArchivedApi(archived, true, work)) {
      for (Query query : all) {
        long readsBefore = archived.reads();
        double first = millis(query, api);
        queries.add(Figure.of(subject, query.name + ", first", first, "ms").withTarget(TARGET));
        queries.add(
            Figure.of(
                subject,
                query.name + ", requests",
                (double) (archived.reads() - readsBefore),
                "requests"));
        List<Double> again =
            Stream.generate(() -> millis(query, api))
                .limit(first < SLOW_MILLIS ? ROUNDS : 0)
                .toList();
        if (!again.isEmpty()) {
          queries.add(
              Figure.of(subject, query.name + ", again", Quantiles.median().compute(again), "ms"));
        }
      }
    }
  }

  private static double millis(Query query, ArchivedApi api) {
    long startNanos = System.nanoTime();
    QueryStatistics statistics = query.call.apply(api.channel());
    // A query that reaches the time limit is a result, which misses the target.
    checkState(
        statistics.getComplete()
            || statistics.hasEstimate()
            || statistics.getElapsedNanos() >= ArchivedApi.TIMEOUT.toNanos(),
        "incomplete response for %s: %s",
        query.name,
        statistics.getWarningsList());
    return (System.nanoTime() - startNanos) / 1e6;
  }

  private List<Query> queries(boolean withEstimates) {
    Instant start = end.minus(MINUTE.multipliedBy(minutes));
    TimeRange week = range(start);
    List<Query> all = new ArrayList<>();
    all.add(services("Home and Services, a week in steps of 6 h", week, STEP));
    all.add(
        services(
            "Services, a day in steps of 5 min",
            range(end.minus(Duration.ofDays(1))),
            Duration.ofMinutes(5)));
    all.add(graph("map, a week", week));
    all.add(
        graph("map, a week that starts at minute 7", range(start.plus(MINUTE.multipliedBy(7)))));
    all.add(
        new Query(
            "Errors, a week",
            channel -> {
              ListErrorGroupsResponse errors =
                  ErrorServiceGrpc.newBlockingStub(channel)
                      .listErrorGroups(
                          ListErrorGroupsRequest.newBuilder()
                              .setRange(week)
                              .setWithRising(true)
                              .build());
              checkState(errors.getGroupsCount() > 0, "no error groups");
              return errors.getStatistics();
            }));
    int buckets = Math.toIntExact(Math.ceilDiv(minutes, STEP.toMinutes()));
    all.add(
        new Query(
            "log patterns, a week",
            channel ->
                LogServiceGrpc.newBlockingStub(channel)
                    .getLogPatterns(
                        GetLogPatternsRequest.newBuilder()
                            .setRange(week)
                            .setBuckets(buckets)
                            .build())
                    .getStatistics()));
    if (withEstimates) {
      all.add(estimate("TraceQL estimate, a week", "{ duration > 1ms } | rate() by (name)", week));
      all.add(estimate("Traces plot estimate, a week", PLOT, week));
      all.add(
          new Query(
              "log histogram estimate, a week",
              channel ->
                  LogServiceGrpc.newBlockingStub(channel)
                      .getLogHistogram(
                          GetLogHistogramRequest.newBuilder()
                              .setRange(week)
                              .setBuckets(minutes / 60)
                              .setAccuracy(Accuracy.ACCURACY_ESTIMATE)
                              .build())
                      .getStatistics()));
    }
    return all;
  }

  private static Query services(String name, TimeRange range, Duration step) {
    ListServicesRequest request =
        ListServicesRequest.newBuilder()
            .setRange(range)
            .setWithMetrics(true)
            .setStepNanos(step.toNanos())
            .build();
    return new Query(
        name,
        channel -> TraceServiceGrpc.newBlockingStub(channel).listServices(request).getStatistics());
  }

  private static Query estimate(String name, String traceql, TimeRange range) {
    QueryTraceMetricsRequest request =
        QueryTraceMetricsRequest.newBuilder()
            .setQuery(traceql)
            .setRange(range)
            .setStepNanos(HOUR.toNanos())
            .setAccuracy(Accuracy.ACCURACY_ESTIMATE)
            .build();
    return new Query(
        name,
        channel ->
            TraceServiceGrpc.newBlockingStub(channel).queryTraceMetrics(request).getStatistics());
  }

  private static Query graph(String name, TimeRange range) {
    GetServiceGraphRequest request =
        GetServiceGraphRequest.newBuilder().setRange(range).setWithNodes(true).build();
    return new Query(
        name,
        channel ->
            TraceServiceGrpc.newBlockingStub(channel).getServiceGraph(request).getStatistics());
  }

  private TimeRange range(Instant start) {
    return TimeRange.newBuilder()
        .setStartUnixNano(UnixNanos.of(start))
        .setEndUnixNano(UnixNanos.of(end))
        .build();
  }
}
