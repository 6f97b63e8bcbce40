package io.heliograph.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.heliograph.query.BossLoop;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the RPC and request that each short form produces. */
@Timeout(60)
class ApiPathsTest {

  private static final String TRACE = "0af7651916cd43dd8448eb211c80319c";

  /** Method and request of the calls made. */
  private static final BlockingQueue<String> CALLS = new LinkedBlockingQueue<>();

  private static Server server;

  /** Records calls and fails them. */
  private static final class NotingChannel extends Channel {

    @Override
    public <ReqT, RespT> ClientCall<ReqT, RespT> newCall(
        MethodDescriptor<ReqT, RespT> method, CallOptions options) {
      return new ClientCall<>() {
        private Listener<RespT> listener = new Listener<>() {};

        @Override
        public void start(Listener<RespT> responses, Metadata headers) {
          listener = responses;
        }

        @Override
        public void sendMessage(ReqT message) {
          CALLS.add(
              method.getBareMethodName()
                  + " "
                  + TextFormat.printer().emittingSingleLine(true).printToString((Message) message));
        }

        @Override
        public void halfClose() {
          listener.onClose(Status.NOT_FOUND.withDescription("noted"), new Metadata());
        }

        @Override
        public void request(int count) {}

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {}
      };
    }

    @Override
    public String authority() {
      return "noted";
    }
  }

  @BeforeAll
  static void start() {
    ServerBuilder builder =
        Server.builder()
            .bossGroupFactory(BossLoop::start)
            .http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    new ApiPaths(new NotingChannel()).install(builder);
    server = builder.build();
    server.start().join();
  }

  @AfterAll
  static void stop() {
    server.stop().join();
  }

  private static HttpResponse<String> get(String path) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      URI uri =
          URI.create("http://127.0.0.1:" + server.activeLocalPort() + "/api/heliograph/v1" + path);
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /traces/T/critical-path                       | GetCriticalPath trace_id: "T"
          /traces/T/comparison?other=U                  | CompareTraces trace_id: "T" other_trace_id: "U"
          /traces/T/comparison                          | CompareTraces trace_id: "T"
          /traces/T/comparison?query=%7B%7D&start=1&end=2&limit=3 | CompareTraces trace_id: "T" cohort { query: "{}" range { start_unix_nano: 1 end_unix_nano: 2 } limit: 3 }
          /traces/T/unusual                             | RankSpans trace_id: "T"
          /traces/T/unusual?span_id=a&span_id=b&end=2&limit=3 | RankSpans trace_id: "T" span_ids: "a" span_ids: "b" range { end_unix_nano: 2 } limit: 3
          /logs/0-12-3/correlated?before=1&after=2      | CorrelateLogRecord id: "0-12-3" before: 1 after: 2
          /metrics/correlated?selector=up&start=1&end=2&limit=3 | CorrelateSeries selector: "up" range { start_unix_nano: 1 end_unix_nano: 2 } limit: 3
          /changes?service=S&operation=O&start=1&end=2&limit=3&without_logs=true | GetChanges service: "S" operation: "O" range { start_unix_nano: 1 end_unix_nano: 2 } limit: 3 without_logs: true
          /changes?without_root_cause=true              | GetChanges without_root_cause: true
          /root-cause?service=S&operation=O&environment=E&start=1&end=2&limit=3 | FindRootCause service: "S" operation: "O" environment: "E" range { start_unix_nano: 1 end_unix_nano: 2 } limit: 3
          /query-plan?language=traceql&query=%7B%7D&start=1 | GetQueryPlan language: QUERY_LANGUAGE_TRACEQL query: "{}" range { start_unix_nano: 1 }
          /slow-queries?limit=7                         | ListSlowQueries limit: 7
          /traces?query=%7B%7D&limit=3&cursor=c         | SearchTraces limit: 3 cursor: "c" query: "{}"
          /traces/T/unusual?start=0&end=&limit=0        | RankSpans trace_id: "T"
          /traces/T/comparison?other=&limit=3           | CompareTraces trace_id: "T" cohort { limit: 3 }
          /hosts/a?time=1970-01-01T01:00:02+01:00&pod=true | GetHost name: "a" pod: true time_unix_nano: 2000000000
          /metrics/up                                   | GetSeries metric: "up"
          /dependency?type=queue                        | GetDependency type: TYPE_MESSAGING
          /dependency?type=TYPE_MESSAGING               | GetDependency type: TYPE_MESSAGING
          /errors?status=open&status=Ignored            | ListErrorGroups status: ERROR_STATUS_OPEN status: ERROR_STATUS_IGNORED
          """)
  void path_makes_the_call_that_its_rpc_declares(String path, String call) throws Exception {
    HttpResponse<String> response = get(path.replace("/T/", "/" + TRACE + "/"));

    assertThat(response.statusCode()).as(response.body()).isEqualTo(404);
    assertThat(CALLS.take().strip()).isEqualTo(call.replace("\"T\"", "\"" + TRACE + "\""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /query-plan?language=sql&query=x         | language: 'sql' (expected: search, traceql, logql or promql)
          /traces/T/comparison?other=U&limit=3     | limit: cannot be combined with the parameter for other_trace_id
          /errors?status=unspecified               | status: 'unspecified' (expected: open, regressed, resolved or ignored)
          /hosts?pods=yes                          | pods: 'yes' (expected: true or false)
          /hosts?limit=-1                          | limit: '-1' (expected: a whole number)
          /hosts?start=2263-01-01T00:00:00Z        | start: '2263-01-01T00:00:00Z' (expected: Unix nanoseconds, or a time
          /hosts/a?name=b                          | name: unknown parameter
          /logs/live?heartbeats=false              | heartbeats: unknown parameter (expected: cursor, query)
          /slow-queries?start=3                    | start: unknown parameter (expected: limit)
          """)
  void invalid_parameter_is_rejected(String path, String expectedError) throws Exception {
    HttpResponse<String> response = get(path);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains(expectedError);
    assertThat(CALLS).isEmpty();
  }
}
