package io.heliograph.bench.transfer;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.MeasuredProcess;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Copies the spans of one server to an empty one with the CLI, and compares query results. */
public record TransferBench(Path launcher, ServerCommandLine server, String format) {

  private static final String CLIENT_HEAP = "-Xmx64m";

  private static final List<String> QUERIES =
      List.of(
          "{} | count_over_time() by (resource.service.name, name, kind, status)",
          "{} | max_over_time(duration) by (name)",
          "{ kind = server } | quantile_over_time(duration, .99) by (resource.service.name)",
          "{ event:name != \"\" } | count_over_time() by (event:name)",
          "{ kind = server } >> { status = error } | count_over_time() by (name)");

  private record Cost(double seconds, double serverCpuSeconds) {}

  /**
   * @param source the directory of a server with spans
   * @param work an empty directory
   */
  public Section run(Path source, Path work) throws IOException, InterruptedException {
    Path files = work.resolve("export");
    Cost export;
    JsonNode manifest;
    List<Object> expected;
    try (ServerUnderTest from = ServerUnderTest.start(server, source)) {
      from.awaitCaughtUp();
      // The warm-up after a start takes more CPU than the export.
      from.process().awaitIdle();
      export = command(from, work, "export", "traces", files.toString(), "--format=" + format);
      manifest = new ObjectMapper().readTree(files.resolve("manifest.json").toFile());
      expected = results(from, manifest);
    }
    Cost load;
    try (ServerUnderTest to = ServerUnderTest.start(server, work.resolve("target"))) {
      load = command(to, work, "import", files.toString());
      if (!results(to, manifest).equals(expected)) {
        throw new IOException("the query results differ after the import");
      }
    }
    long spans = manifest.required("items").asLong();
    return new Section(
        "%,d spans, --format %s".formatted(spans, format),
        Stream.concat(figures("export", export, spans), figures("import", load, spans)).toList(),
        List.of(
            "The client runs with " + CLIENT_HEAP + ", on the same cores as the server.",
            "Times include the start of the client, checksums, counts and all indexing.",
            "The files take %d bytes per span.".formatted(DirectoryTree.sizeBytes(files) / spans),
            "%d TraceQL queries have the same results on both servers."
                .formatted(expected.size())));
  }

  private static Stream<Figure> figures(String subject, Cost cost, long spans) {
    return Stream.of(
        Figure.of(subject, "throughput", spans / cost.seconds, "spans/s").withTarget("100,000"),
        Figure.of(subject, "time", cost.seconds, "s"),
        Figure.of(subject, "server CPU", cost.serverCpuSeconds, "s"));
  }

  private Cost command(ServerUnderTest target, Path work, String... arguments)
      throws IOException, InterruptedException {
    // Unlike other variables, this one overrides the launcher's options.
    List<String> command = new ArrayList<>(List.of("env", "_JAVA_OPTIONS=" + CLIENT_HEAP));
    command.add(launcher.toString());
    command.addAll(List.of(arguments));
    command.add("--server=" + target.queryPort());
    CpuTime before = target.process().cpuTime();
    long startNanos = System.nanoTime();
    try (MeasuredProcess client =
        MeasuredProcess.start(command, work.resolve(arguments[0] + ".out"))) {
      var _ = client.awaitOutput();
    }
    return new Cost(
        (System.nanoTime() - startNanos) / 1e9,
        target.process().cpuTime().minus(before).nanos() / 1e9);
  }

  private static List<Object> results(ServerUnderTest target, JsonNode manifest)
      throws IOException {
    JsonNode files = manifest.required("files");
    TimeRange range =
        TimeRange.newBuilder()
            .setStartUnixNano(files.get(0).required("first_unix_nano").asLong())
            .setEndUnixNano(files.get(files.size() - 1).required("last_unix_nano").asLong() + 1)
            .build();
    List<Object> results = new ArrayList<>();
    try (HeliographClient client = target.client()) {
      for (String query : QUERIES) {
        var response =
            client.traceMetrics(
                QueryTraceMetricsRequest.newBuilder()
                    .setQuery(query)
                    .setRange(range)
                    .setStepNanos(Duration.ofMinutes(1).toNanos())
                    .build());
        if (response.getSeriesCount() == 0 || !response.getStatistics().getComplete()) {
          throw new IOException(query + ": empty or incomplete: " + response.getStatistics());
        }
        results.add(Set.copyOf(response.getSeriesList()));
      }
      SearchTracesRequest failed =
          SearchTracesRequest.newBuilder().setQuery("{ status = error }").setLimit(500).build();
      results.add(client.tracePages(failed).next().getTracesList());
    }
    return results;
  }
}
