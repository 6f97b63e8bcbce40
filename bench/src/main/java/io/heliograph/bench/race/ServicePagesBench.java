package io.heliograph.bench.race;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.bench.data.Otlpload;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import io.heliograph.ingestlog.Signal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Measures the load time of the overview pages for one range. Confined to one thread. */
public final class ServicePagesBench {

  private static final int SPANS_PER_TRACE = 30;

  /** The spans that are generated at once, which take about 1 GB until they are sent. */
  private static final long PART_SPANS = 2_000_000;

  private static final int HOSTS = 200;
  private static final int SAMPLES_PER_SERIES_AND_REQUEST = 20;

  /** Moves the range off the slices of the rollups, as "now" nearly always is. */
  private static final int UNALIGNED_SECONDS = 7;

  private final ServerCommandLine command;
  private final Path directory;
  private final Duration period;
  private final SecondRange data;
  private final List<Figure> figures = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /**
   * @param length the time range of the spans and of the pages, which ends now
   * @param period how long each page is loaded repeatedly
   */
  public ServicePagesBench(
      ServerCommandLine command, Path directory, Duration length, Duration period) {
    this.command = command;
    this.directory = directory;
    this.period = period;
    long now = Instant.now().getEpochSecond() / 10 * 10;
    this.data = new SecondRange(now - length.toSeconds(), now);
  }

  /** Starts a server, sends it about this many spans, and loads the pages. */
  public Section run(Otlpload otlpload, long seed, long spans)
      throws IOException, InterruptedException {
    try (ServerUnderTest server = ServerUnderTest.start(command, directory)) {
      createSlos(server);
      new Workload(otlpload, directory.resolve("requests"), seed)
          .sendMetrics(
              HOSTS,
              SAMPLES_PER_SERIES_AND_REQUEST,
              new SecondRange(data.last() - ServicePages.HOST_SECONDS, data.last()),
              List.of(Competitor.of(server, Signal.METRICS)));
      fill(server, otlpload, seed, spans);
      load(server, "first load after ingestion", Duration.ZERO);
      Competitor.of(server, Signal.TRACES).awaitIdle();
      load(server, "repeated", period);
      double stored = server.stopAndMeasure(Signal.TRACES);
      double percent = 100 * server.rollupBytes() / stored;
      notes.add(String.format(Locale.ROOT, "Rollups are %.1f %% of the trace store.", percent));
    }
    try (ServerUnderTest server = ServerUnderTest.start(command, directory)) {
      load(server, "first load after a restart", Duration.ZERO);
    }
    DirectoryTree.delete(directory);
    String title =
        String.format(Locale.ROOT, "About %,d spans in %d h", spans, data.length() / 3_600);
    return new Section(title, figures, notes);
  }

  private static void createSlos(ServerUnderTest server) {
    try (HeliographClient client = server.client()) {
      for (String service : ServicePages.SLO_SERVICES) {
        String json =
            """
            {"title": "%1$s", "service": "%1$s", "requests": {}, "targetPercent": 99.9}
            """
                .formatted(service);
        var _ =
            client.putDocument(
                PutDocumentRequest.newBuilder()
                    .setKey(DocumentKey.newBuilder().setKind("slo").setName(service))
                    .setJson(json)
                    .build());
      }
    }
  }

  /** Sends the spans in time order, and leaves the last ones in memory as live traffic does. */
  private void fill(ServerUnderTest server, Otlpload otlpload, long seed, long spans)
      throws IOException, InterruptedException {
    long parts = Math.ceilDiv(spans, PART_SPANS);
    for (long part = 0; part < parts; part++) {
      SecondRange range =
          new SecondRange(
              data.first() + data.length() * part / parts,
              data.first() + data.length() * (part + 1) / parts);
      new Workload(otlpload, directory.resolve("requests"), seed + part)
          .sendTraces(
              spans / parts / SPANS_PER_TRACE,
              range,
              List.of(Competitor.of(server, Signal.TRACES)));
    }
    server.awaitApplied(Signal.TRACES);
    server.awaitApplied(Signal.METRICS);
  }

  private void load(ServerUnderTest server, String when, Duration repeatFor)
      throws IOException, InterruptedException {
    SecondRange range =
        new SecondRange(data.first() + UNALIGNED_SECONDS, data.last() + UNALIGNED_SECONDS);
    ServicePages pages = new ServicePages(server.api(), range);
    for (Map.Entry<String, List<HttpQuery>> page : pages.requests().entrySet()) {
      measure(server, page.getKey(), page.getValue(), when, repeatFor);
    }
    String largest = new ObjectMapper().readTree(pages.errors().send()).at("/groups/0/id").asText();
    measure(server, "error group", List.of(pages.errorGroup(largest)), when, repeatFor);
  }

  /** A page that fails or is incomplete gets a note instead of a figure. */
  private void measure(
      ServerUnderTest server, String page, List<HttpQuery> requests, String when, Duration period)
      throws InterruptedException {
    Latencies latencies = new Latencies(Competitor.of(server, Signal.TRACES));
    try {
      latencies.record(requests, period);
      figures.add(Figure.of(when, page, latencies.medianMillis(), "ms").withTarget("≤ 1000 ms"));
    } catch (IOException e) {
      notes.add(page + ", " + when + ": " + e.getMessage());
    }
  }
}
