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
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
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
          "/tempo/api/v2/traces/$trace",
          "/jaeger/api/traces/$trace",
          "/zipkin/api/v2/trace/$trace",
          "/loki/loki/api/v1/label/service_name/values?start=$from&end=$to",
          "/prometheus/api/v1/query_range?query=sum(%7B__name__=~%22.%2B%22%7D)&start=$from&end=$to&step=15");

  /** A request, which returns the decoded response. */
  private record Query(String name, Callable<Object> call) {}

  private final long startUnixNanos = ServerIT.nowUnixNanos();
  private final Closeables open = new Closeables();
  private HeliographServer server;
  private ClientFactory connections;

  @BeforeEach
  void start(@TempDir Path directory) {
    server = open.add(RunningServer.start(directory, Map.of("query.max-wait", "5m")));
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
    compare(queries, Rounds.of(1_000, 50_000));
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
      for (int capacity : List.of(256, 512, 640, 1_024, 2_048, 4_096)) {
        queries.addAll(http(tenant, pathWithSize(tenant, capacity + GZIP_END_BYTES / 2), "gzip"));
      }
    }
    compare(queries, Rounds.of(3_000, 50_000));
  }

  /** Returns a PromQL query for a random string, whose compressed response has about this size. */
  private String pathWithSize(String tenant, int compressedBytes) {
    byte[] random = new byte[compressedBytes];
    Seeds.random(tenant + compressedBytes).nextBytes(random);
    String text = Base64.getUrlEncoder().encodeToString(random);
    IntFunction<String> path =
        length ->
            "/prometheus/api/v1/query?time=1&query=%22"
                + "a".repeat(1_024)
                + text.substring(0, length)
                + "%22";
    int low = 0;
    int high = text.length();
    while (low < high) {
      int length = (low + high) / 2;
      if (get("h2c", tenant, path.apply(length), "gzip").content().length() < compressedBytes) {
        low = length + 1;
      } else {
        high = length;
      }
    }
    assertThat(get("h2c", tenant, path.apply(low), "gzip").content().length())
        .isBetween(compressedBytes, compressedBytes + GZIP_END_BYTES / 2);
    return path.apply(low);
  }

  private List<Query> http(String tenant, String path, String encoding) {
    return PROTOCOLS.stream()
        .map(protocol ->
            new Query(
                "%s %s of %s: %.50s (%d characters)"
                    .formatted(protocol, encoding, tenant, path, path.length()),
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

  private static void compare(List<Query> queries, int requests) throws Exception {
    Map<Query, Object> serial = new HashMap<>();
    for (Query query : queries) {
      serial.put(query, query.call.call());
    }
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
