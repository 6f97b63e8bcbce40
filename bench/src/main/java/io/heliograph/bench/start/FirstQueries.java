package io.heliograph.bench.start;

import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.query.LogReadBench;
import io.heliograph.bench.query.MetricReadBench;
import io.heliograph.bench.query.Samples;
import io.heliograph.bench.query.Samples.LogSample;
import io.heliograph.bench.query.Samples.SeriesSample;
import io.heliograph.bench.query.Samples.SpanSample;
import io.heliograph.bench.query.TraceReadBench;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import io.heliograph.ingestlog.Signal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Compares the first query of each kind after startup with the queries that follow it. Confined to
 * one thread.
 */
final class FirstQueries {

  private static final int STARTS = 3;
  private static final int LATER_QUERIES = 10;
  private static final int SAMPLES = 50;
  private static final double NANOS_PER_MILLI = 1e6;

  private final List<SpanSample> spans;
  private final List<LogSample> records;
  private final List<SeriesSample> series;

  /**
   * @param data a data set that the server has fully ingested
   */
  FirstQueries(DataSet data) throws IOException {
    this.spans = Samples.spans(data.open(Signal.TRACES), SAMPLES);
    this.records = Samples.logRecords(data.open(Signal.LOGS), SAMPLES);
    this.series = Samples.series(data.open(Signal.METRICS), SAMPLES);
  }

  /** Warms up the driver against another server, so that its own startup cost is not measured. */
  void warmDriver(ServerUnderTest other) {
    queryAll(other, new LinkedHashMap<>(), new LinkedHashMap<>());
  }

  /**
   * @param directory the directory of a stopped server
   */
  Section measure(ServerCommandLine server, Path directory)
      throws IOException, InterruptedException {
    Map<String, List<Double>> first = new LinkedHashMap<>();
    Map<String, List<Double>> later = new LinkedHashMap<>();
    for (int start = 1; start <= STARTS; start++) {
      System.err.println("warm-up: first queries, start " + start + " of " + STARTS);
      try (ServerUnderTest running = ServerUnderTest.start(server, directory)) {
        queryAll(running, first, later);
      }
    }
    List<Figure> figures = new ArrayList<>();
    first.forEach((kind, millis) -> figures.add(Figure.of("first", kind, median(millis), "ms")));
    later.forEach((kind, millis) -> figures.add(Figure.of("next", kind, median(millis), "ms")));
    return new Section(
        "Queries after a restart",
        figures,
        List.of(
            "Medians of " + STARTS + " starts; next: of the " + LATER_QUERIES + " that follow.",
            "The queries run in this order, so the first one also opens the connection.",
            "The files are in the page cache."));
  }

  /** Adds the milliseconds of each query to the list of its kind. */
  private void queryAll(
      ServerUnderTest running, Map<String, List<Double>> first, Map<String, List<Double>> later) {
    try (HeliographClient client = running.client()) {
      Map<String, IntPredicate> kinds = kinds(client);
      for (int sample = 0; sample <= LATER_QUERIES; sample++) {
        for (Map.Entry<String, IntPredicate> kind : kinds.entrySet()) {
          long startNanos = System.nanoTime();
          if (!kind.getValue().test(sample)) {
            throw new IllegalStateException(
                kind.getKey() + ": the query did not find the data that was sent");
          }
          double millis = (System.nanoTime() - startNanos) / NANOS_PER_MILLI;
          (sample == 0 ? first : later)
              .computeIfAbsent(kind.getKey(), _ -> new ArrayList<>())
              .add(millis);
        }
      }
    }
  }

  /**
   * Returns the query kinds. Each queries the sample at an index and returns whether it was found.
   */
  private Map<String, IntPredicate> kinds(HeliographClient client) {
    TraceReadBench traces = new TraceReadBench(client);
    LogReadBench logs = new LogReadBench(client);
    MetricReadBench metrics = new MetricReadBench(client);
    Map<String, IntPredicate> kinds = new LinkedHashMap<>();
    kinds.put("trace by ID", sample -> traces.byId(pick(spans, sample)));
    kinds.put("search: service and tag", sample -> traces.byServiceAndTag(pick(spans, sample)));
    kinds.put("needle in logs", sample -> logs.needle(pick(records, sample)));
    kinds.put("series by name and service", sample -> metrics.series(pick(series, sample)));
    return kinds;
  }

  private static <T> T pick(List<T> samples, int number) {
    return samples.get(number % samples.size());
  }

  private static double median(List<Double> values) {
    return values.stream().sorted().toList().get(values.size() / 2);
  }
}
