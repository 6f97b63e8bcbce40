package io.heliograph.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Multiset;
import com.google.common.collect.TreeMultiset;
import com.google.protobuf.ByteString;
import com.linecorp.armeria.client.ClientFactory;
import com.linecorp.armeria.client.WebClient;
import com.linecorp.armeria.common.AggregatedHttpResponse;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.server.storage.Closeables;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.otlp.OtlpTruth;
import io.heliograph.testkit.otlp.OtlpValues;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Concurrent clients of several tenants get the same bytes as one client, over all protocols. */
@Timeout(600)
class ConcurrentResponsesIT {

  private static final List<String> TENANTS = List.of("ant", "bee", "cat");
  private static final List<String> PROTOCOLS = List.of("h1c", "h2c");
  private static final int CLIENTS = 12;
  private static final int GZIP_END_BYTES = 10;

  private static final List<String> PATHS =
      List.of(
          "/api/heliograph/v1/traces/$trace",
          "/api/heliograph/v1/traces/$trace/skeleton",
          "/tempo/api/traces/$trace",
          "/jaeger/api/traces/$trace",
          "/zipkin/api/v2/trace/$trace",
          "/loki/loki/api/v1/label/service_name/values?start=$from&end=$to",
          "/prometheus/api/v1/query_range?query=max(%7B__name__=~%22.%2B%22%7D)&start=$from&end=$to&step=15");

  /** A request, which returns the decoded response. */
  private record Query(String name, Callable<Object> call) {}

  private final long startUnixNanos = ServerIT.nowUnixNanos();
  private final Closeables open = new Closeables();
  private HeliographServer server;
  private ClientFactory connections;

  @BeforeEach
  void start(@TempDir Path directory) {
    // Span metrics would add series during the test.
    server =
        open.add(
            RunningServer.start(
                directory, Map.of("query.max-wait", "5m", "metrics.span-metrics", "false")));
    connections = open.add(ClientFactory.builder().build());
  }

  @AfterEach
  void stop() {
    open.close();
  }

  @Test
  void responsesOfAllApis_equalTheSerialOnes() throws Exception {
    List<Query> queries = new ArrayList<>();
    for (String tenant : TENANTS) {
      OtlpTruth truth =
          new OtlpTruth(Seeds.random("ConcurrentResponsesIT." + tenant), startUnixNanos);
      ServerClient client = open.add(ServerClient.of(server, tenant));
      var _ = client.send(truth.trace());
      client.send(truth.logs(20));
      client.send(truth.metrics(1));
      var _ = client.admin().flush(FlushRequest.getDefaultInstance());
      ByteString trace = truth.traceIds().getFirst();
      queries.add(new Query("gRPC trace of " + tenant, () -> client.trace(trace)));
      queries.add(
          new Query(
              "gRPC logs of " + tenant,
              () -> client.searchLogs(SearchLogsRequest.getDefaultInstance())));
      for (String path : PATHS) {
        queries.addAll(http(tenant, withValues(path, trace), "gzip"));
        queries.addAll(http(tenant, withValues(path, trace), "identity"));
      }
    }
    compare(serial(queries), Rounds.of(1_000, 50_000));
  }

  private String withValues(String path, ByteString trace) {
    long seconds = TimeUnit.NANOSECONDS.toSeconds(startUnixNanos);
    return path.replace("$trace", OtlpValues.hex(trace))
        .replace("$from", Long.toString(seconds - 600))
        .replace("$to", Long.toString(seconds + 600));
  }

  /**
   * A buffer that grows moves its bytes, while another thread may be sending a slice of them. For a
   * response of one chunk, that happens only if the end of the gzip stream does not fit: 1,020
   * compressed bytes and their end outgrow a buffer of 1,024. Few ordinary responses have such a
   * size, so these are made to have it.
   */
  @Test
  void responsesThatOutgrowTheEncodersBuffer_equalTheSerialOnes() throws Exception {
    List<Query> queries = new ArrayList<>();
    for (String tenant : TENANTS) {
      ServerClient client = open.add(ServerClient.of(server, tenant));
      for (int capacity : List.of(640, 1_024, 4_096)) {
        queries.addAll(http(tenant, pathAbove(client, tenant, capacity), "gzip"));
      }
    }
    Map<Query, Object> serial = serial(queries);
    int requests = Rounds.of(600, 20_000);
    try (SlowBufferGrowth growth = SlowBufferGrowth.install()) {
      compare(serial, requests);
      assertThat(growth.pauses()).as("buffers that grew").isGreaterThan(requests);
    }
  }

  /** Stores a span with a random name, and returns a path whose response just exceeds a size. */
  private String pathAbove(ServerClient client, String tenant, int compressedBytes) {
    SplittableRandom random = Seeds.random(tenant + compressedBytes);
    int length = compressedBytes / 2;
    while (true) {
      ByteString trace = bytes(random, 16);
      ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
      request
          .addResourceSpansBuilder()
          .addScopeSpansBuilder()
          .addSpansBuilder()
          .setTraceId(trace)
          .setSpanId(bytes(random, 8))
          .setName(OtlpValues.hex(bytes(random, length)))
          .setStartTimeUnixNano(startUnixNanos)
          .setEndTimeUnixNano(startUnixNanos + 1);
      var _ = client.send(request.build());
      assertThat(client.trace(trace)).isNotEmpty();
      String path = withValues("/tempo/api/traces/$trace", trace);
      AggregatedHttpResponse response = get("h2c", tenant, path, "gzip");
      assertThat(response.headers().get("content-encoding")).isEqualTo("gzip");
      int excess = response.content().length() - compressedBytes;
      if (excess > 0 && excess <= GZIP_END_BYTES) {
        return path;
      }
      length -= excess - GZIP_END_BYTES / 2;
    }
  }

  private static ByteString bytes(SplittableRandom random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  private List<Query> http(String tenant, String path, String encoding) {
    return PROTOCOLS.stream()
        .map(protocol ->
            new Query(
                "%s %s of %s: %s".formatted(protocol, encoding, tenant, path),
                () -> decoded(get(protocol, tenant, path, encoding))))
        .toList();
  }

  private AggregatedHttpResponse get(String protocol, String tenant, String path, String encoding) {
    AggregatedHttpResponse response =
        WebClient.builder(protocol + "://127.0.0.1:" + server.queryPort())
            .factory(connections)
            .responseTimeoutMillis(0)
            .writeTimeoutMillis(0)
            .build()
            .blocking()
            .prepare()
            .get(path)
            .disablePathParams()
            .header("x-scope-orgid", tenant)
            .header("accept-encoding", encoding)
            .execute();
    assertThat(response.status().code())
        .as(() -> path + ": " + response.contentUtf8())
        .isEqualTo(200);
    return response;
  }

  private static String decoded(AggregatedHttpResponse response) throws IOException {
    InputStream raw = response.content().toInputStream();
    try (InputStream body =
        response.headers().contains("content-encoding", "gzip") ? new GZIPInputStream(raw) : raw) {
      return QuestionClient.VOLATILE
          .matcher(new String(body.readAllBytes(), ISO_8859_1))
          .replaceAll("");
    }
  }

  private static Map<Query, Object> serial(List<Query> queries) throws Exception {
    Map<Query, Object> responses = new LinkedHashMap<>();
    for (Query query : queries) {
      responses.put(query, query.call.call());
    }
    return responses;
  }

  private static void compare(Map<Query, Object> serial, int requests) throws InterruptedException {
    List<Query> queries = List.copyOf(serial.keySet());
    List<Query> order =
        Seeds.random("ConcurrentResponsesIT")
            .ints(requests, 0, queries.size())
            .mapToObj(queries::get)
            .toList();
    Multiset<String> wrong = TreeMultiset.create();
    try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
      List<Future<Boolean>> results =
          clients.invokeAll(
              order.stream()
                  .<Callable<Boolean>>map(
                      query -> () -> query.call.call().equals(serial.get(query)))
                  .toList());
      for (int i = 0; i < requests; i++) {
        Future<Boolean> result = results.get(i);
        if (result.state() == Future.State.FAILED) {
          wrong.add(order.get(i).name + " failed: " + result.exceptionNow());
        } else if (!result.resultNow()) {
          wrong.add(order.get(i).name + " differs");
        }
      }
    }
    assertThat(wrong.entrySet())
        .as("%d of %d responses are wrong", wrong.size(), requests)
        .isEmpty();
  }
}
