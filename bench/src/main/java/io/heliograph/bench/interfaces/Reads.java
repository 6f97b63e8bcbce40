package io.heliograph.bench.interfaces;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.Lists;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.bench.race.HttpQuery;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the reads of one result through every interface that has it, with gRPC first. Immutable.
 *
 * @param cli the words that start the CLI
 * @param start with {@code end}, the time range of all queries
 */
record Reads(
    ServerUnderTest server, HeliographClient client, List<String> cli, Instant start, Instant end) {

  private static final String OTLP_SPAN = "\"startTimeUnixNano\"";
  private static final String NATIVE_RECORD = "\"orderUnixNano\"";

  /** A number in an array. Timestamps and counts are strings. */
  private static final String NATIVE_SAMPLE = "[\\[,]-?\\d[\\d.E-]*(?=[,\\]])";

  /** The spans of a trace. */
  List<Read> trace(String id) {
    return List.of(
        Read.ofMessages(
            () -> Lists.newArrayList(client.trace(id)),
            part ->
                part.getResourceSpansList().stream()
                    .flatMap(resource -> resource.getScopeSpansList().stream())
                    .mapToLong(scope -> scope.getSpansCount())
                    .sum()),
        Read.ofText("native HTTP", get("/api/heliograph/v1/traces/" + id), OTLP_SPAN),
        Read.ofText("Tempo", get("/tempo/api/v2/traces/" + id), OTLP_SPAN),
        Read.ofText("Jaeger", get("/jaeger/api/traces/" + id), "\"operationName\""),
        Read.ofText("Zipkin", get("/zipkin/api/v2/trace/" + id), "\"traceId\""),
        Read.ofText("CLI", run("trace", id, "--output=otlp"), OTLP_SPAN));
  }

  /** The newest log records. */
  List<Read> logs(int limit) {
    SearchLogsRequest request =
        SearchLogsRequest.newBuilder()
            .setRange(TimeRanges.of(UnixNanos.of(start), UnixNanos.of(end)))
            .setLimit(limit)
            .build();
    return List.of(
        Read.ofMessages(
            () -> Lists.newArrayList(client.searchLogs(request)),
            part -> part.getBatch().getEntriesCount()),
        Read.ofText("native HTTP", post("LogService/SearchLogs", request), NATIVE_RECORD),
        Read.ofText(
            "Loki",
            get("/loki/loki" + queryRange("{service_name=~\".+\"}") + "&limit=" + limit),
            "\\[\"\\d{19}\","),
        Read.ofText(
            "CLI",
            run("logs", "--limit=" + limit, "--since=" + start, "--until=" + end, "--output=json"),
            NATIVE_RECORD));
  }

  /** The samples of a PromQL range query. */
  List<Read> samples(String query, Duration step) {
    QueryRequest request =
        QueryRequest.newBuilder()
            .setQuery(query)
            .setStartUnixNano(UnixNanos.of(start))
            .setEndUnixNano(UnixNanos.of(end))
            .setStepNanos(step.toNanos())
            .build();
    return List.of(
        Read.ofMessages(
            () -> List.of(client.metricService().query(request)),
            response ->
                response.getSeriesList().stream().mapToLong(one -> one.getValuesCount()).sum()),
        Read.ofText("native HTTP", post("MetricService/Query", request), NATIVE_SAMPLE),
        Read.ofText(
            "Prometheus",
            get("/prometheus" + queryRange(query) + "&step=" + step.toSeconds()),
            "\\[\\d{10}(\\.\\d+)?,\""),
        Read.ofText(
            "CLI",
            run(
                "metrics",
                query,
                "--step=" + step.toSeconds() + "s",
                "--since=" + start,
                "--until=" + end,
                "--output=json"),
            NATIVE_SAMPLE));
  }

  private String queryRange(String query) {
    return "/api/v1/query_range?start=%d&end=%d&query=%s"
        .formatted(start.getEpochSecond(), end.getEpochSecond(), URLEncoder.encode(query, UTF_8));
  }

  private Read.Call<byte[]> get(String path) {
    return new HttpQuery(server.queryPort() + path, "", false)::send;
  }

  private Read.Call<byte[]> post(String rpc, Message request) {
    return () ->
        new HttpQuery(server.api() + "/" + rpc, JsonFormat.printer().print(request), false).send();
  }

  private Read.Call<byte[]> run(String... arguments) {
    List<String> command = new ArrayList<>(cli);
    command.addAll(List.of(arguments));
    command.add("--server=" + server.queryPort());
    return () -> {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      byte[] output = process.getInputStream().readAllBytes();
      int status = process.waitFor();
      if (status != 0) {
        throw new IOException(
            "heliograph %s exited with status %d: %s"
                .formatted(arguments[0], status, new String(output, UTF_8)));
      }
      return output;
    };
  }
}
