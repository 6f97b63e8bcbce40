package io.heliograph.bench.growth;

import io.heliograph.bench.data.Requests;
import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.query.LogReadBench;
import io.heliograph.bench.query.MetricReadBench;
import io.heliograph.bench.query.ReadTimer;
import io.heliograph.bench.query.Samples;
import io.heliograph.bench.query.Samples.LogSample;
import io.heliograph.bench.query.Samples.SpanSample;
import io.heliograph.bench.query.TraceReadBench;
import io.heliograph.bench.result.Figure;
import io.heliograph.client.HeliographClient;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** The reads that are measured as a store grows. Confined to one thread. */
final class GrowthReads {

  /**
   * Matches no generated data and contains no required literal, so neither the index nor a
   * substring search can skip any body.
   */
  static final String REGEX = "\\d{5}[G-Z]\\d{5}[G-Z]";

  static final double WORD_SHARE = 0.01;

  private static final int WORDS = 10;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double BYTES_PER_MB = 1e6;

  private final Requests sent;
  private final int count;
  private final String subject;
  private final List<Figure> figures;
  private final ReadTimer timer;

  /**
   * @param sent all requests sent so far, from which samples are taken
   * @param count the number of reads of each kind
   */
  GrowthReads(Requests sent, int count, String subject, List<Figure> figures) {
    this.sent = sent;
    this.count = count;
    this.subject = subject;
    this.figures = figures;
    this.timer = new ReadTimer(subject, figures);
  }

  /**
   * Runs all reads for the signal.
   *
   * @param items the number of items sent
   */
  void all(HeliographClient client, MeasuredProcess server, long items) {
    switch (sent.signal()) {
      case TRACES -> traces(new TraceReadBench(client));
      case LOGS -> logs(new LogReadBench(client), server, items);
      case METRICS ->
          timer.time(
              "series by name and service",
              "",
              Samples.series(sent, count),
              new MetricReadBench(client)::series);
    }
  }

  private void traces(TraceReadBench reads) {
    List<SpanSample> spans = Samples.spans(sent, count);
    timer.time("trace by ID", "p99 < 5 ms", spans, reads::byId);
    Histogram mix = new Histogram(3);
    Map<String, Predicate<SpanSample>> searches = new LinkedHashMap<>();
    searches.put("service and name", reads::byServiceAndName);
    searches.put("service, name and tag", reads::byServiceNameAndTag);
    searches.put("service and tag", reads::byServiceAndTag);
    searches.put("rare value", reads::byIdentifier);
    searches.put("nonexistent value", reads::byUnknownValue);
    searches.put("service, tag not equal", reads::byServiceAndOtherTag);
    searches.put("service and minimum duration", reads::byServiceAndDuration);
    searches.forEach((name, read) -> mix.add(timer.time("search: " + name, "", spans, read)));
    timer.add("searches of these kinds, equal parts", "p99 < 50 ms", mix);
    // The first search reads all pages and caches the trace durations for later searches.
    timer.timeFirst("search: longest of a service, the first", spans, reads::longestOfService);
    timer.time("search: longest of a service", "< 300 ms", spans, reads::longestOfService);
    timer.time("count by service", "< 100 ms", spans, reads::countByService);
  }

  private void logs(LogReadBench reads, MeasuredProcess server, long items) {
    List<LogSample> records = Samples.logRecords(sent, count);
    BodyTexts texts = BodyTexts.of(sent);
    List<String> words = texts.words(WORD_SHARE, WORDS);
    timer.time("needle", "p99 < 100 ms", records, reads::needle);
    timer.time("records of a trace", "", records, reads::ofTrace);
    timer.time("newest 100 with a word", "< 20 ms", repeated(words), reads::newestWith);
    timer.time("count by service", "< 100 ms", records, reads::countByService);
    regex(reads, server, texts.bytesOfRecord() * items);
  }

  private List<String> repeated(List<String> words) {
    return IntStream.range(0, count).mapToObj(i -> words.get(i % words.size())).toList();
  }

  /** Runs the search twice and measures the second run, because the first warms up the JIT. */
  private void regex(LogReadBench reads, MeasuredProcess server, double textBytes) {
    boolean isComplete = reads.without(REGEX);
    CpuTime before = server.cpuTime();
    long startNanos = System.nanoTime();
    isComplete &= reads.without(REGEX);
    long elapsedNanos = System.nanoTime() - startNanos;
    long cpuNanos = server.cpuTime().minus(before).nanos();
    double seconds = isComplete ? elapsedNanos / NANOS_PER_SECOND : Double.NaN;
    double rate =
        isComplete ? textBytes / BYTES_PER_MB / (cpuNanos / NANOS_PER_SECOND) : Double.NaN;
    figures.add(Figure.of(subject, "regex over all bodies", seconds, "s"));
    figures.add(Figure.of(subject, "regex throughput per core", rate, "MB/s").withTarget(">= 300"));
  }

  /** Times the first reads after a restart, with a cold page cache. */
  void cold(HeliographClient client) {
    switch (sent.signal()) {
      case TRACES ->
          timer.timeCold(
              "trace by ID, cold", Samples.spans(sent, count), new TraceReadBench(client)::byId);
      case LOGS ->
          timer.timeCold(
              "needle, cold", Samples.logRecords(sent, count), new LogReadBench(client)::needle);
      case METRICS ->
          timer.timeCold(
              "series by name and service, cold",
              Samples.series(sent, count),
              new MetricReadBench(client)::series);
    }
  }
}
