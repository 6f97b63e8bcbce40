package io.heliograph.gateway.jaeger;

import static io.heliograph.gateway.jaeger.JaegerFixture.START;
import static io.heliograph.gateway.jaeger.JaegerFixture.span;
import static io.heliograph.gateway.jaeger.JaegerFixture.spans;
import static io.heliograph.gateway.jaeger.JaegerFixture.traceId;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.heliograph.gateway.bridge.MessageJson;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the JSON API of Jaeger UI. */
@Timeout(60)
class UiTest {

  @TempDir static Path directory;

  private static JaegerFixture fixture;

  @BeforeAll
  static void store() {
    fixture = new JaegerFixture(directory);
    fixture.store(JaegerFixture.rich());
    fixture.store(
        spans(
            "team/app", span(2, 1, "list").setKind(SpanKind.SPAN_KIND_SERVER), span(2, 2, "list")));
    fixture.tick();
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  @Test
  void trace_has_the_model_of_the_page() throws Exception {
    String micros = Long.toString(START / 1_000 + 1_000_000);

    assertThat(fixture.get("/api/traces/" + traceId(1)).body())
        .isEqualTo(
            ("{'data':[{'spans':[{'traceID':'TRACE','spanID':'0000000000000002','flags':1,"
                    + "'operationName':'buy','references':["
                    + "{'refType':'CHILD_OF','traceID':'TRACE','spanID':'0000000000000001'},"
                    + "{'refType':'FOLLOWS_FROM','traceID':'OTHER','spanID':'0000000000000008'}],"
                    + "'startTime':MICROS,'duration':1000,'tags':["
                    + "{'key':'otel.scope.name','type':'string','value':'lib'},"
                    + "{'key':'item','type':'string','value':'tea'},"
                    + "{'key':'count','type':'int64','value':3},"
                    + "{'key':'large','type':'int64','value':'1152921504606846976'},"
                    + "{'key':'price','type':'float64','value':2.5},"
                    + "{'key':'gift','type':'bool','value':false},"
                    + "{'key':'raw','type':'binary','value':'eA=='},"
                    + "{'key':'sizes','type':'string','value':'[1,\\'l\\']'},"
                    + "{'key':'span.kind','type':'string','value':'client'},"
                    + "{'key':'otel.status_code','type':'string','value':'ERROR'},"
                    + "{'key':'error','type':'bool','value':true},"
                    + "{'key':'otel.status_description','type':'string','value':'sold out'},"
                    + "{'key':'w3c.tracestate','type':'string','value':'a=b'}],"
                    + "'logs':[{'timestamp':EVENT,'fields':["
                    + "{'key':'event','type':'string','value':'queued'},"
                    + "{'key':'place','type':'int64','value':7}]}],"
                    + "'processID':'p1','warnings':['clock skew']}],'traceID':'TRACE','processes':"
                    + "{'p1':{'serviceName':'shop','tags':["
                    + "{'key':'host.name','type':'string','value':'h1'}]}},'warnings':null}],"
                    + "'total':0,'limit':0,'offset':0,'errors':null}")
                .replace('\'', '"')
                .replace("TRACE", traceId(1))
                .replace("OTHER", traceId(7))
                .replace("MICROS", micros)
                .replace("EVENT", Long.toString(START / 1_000 + 5)));
  }

  /** Grafana reads the first trace without checking that there is one. */
  @Test
  void unknown_trace_is_not_found() throws Exception {
    for (String path : new String[] {"/api/traces/", "/api/traces?traceID="}) {
      HttpResponse<String> response = fixture.get(path + traceId(9));

      assertThat(response.statusCode()).isEqualTo(404);
      assertThat(response.body())
          .isEqualTo(
              "{\"data\":null,\"total\":0,\"limit\":0,\"offset\":0,"
                  + "\"errors\":[{\"code\":404,\"msg\":\"No traces found\"}]}");
    }
  }

  @Test
  void response_for_several_traces_lists_the_missing_ones() throws Exception {
    Struct responseJson =
        UpstreamFixtures.json(
            fixture
                .get(
                    "/api/traces?traceID=%s&traceID=%s&traceID=%s"
                        .formatted(traceId(2), traceId(9), traceId(1)))
                .body());

    assertThat(responseJson.getFieldsOrThrow("data").getListValue().getValuesList())
        .extracting(trace -> trace.getStructValue().getFieldsOrThrow("traceID").getStringValue())
        .containsExactly(traceId(2), traceId(1));
    assertThat(responseJson.getFieldsOrThrow("errors").getListValue().getValuesList())
        .extracting(error -> error.getStructValue().getFieldsOrThrow("traceID").getStringValue())
        .containsExactly(traceId(9));
  }

  @ParameterizedTest
  @CsvSource({
    "service=shop, 1",
    "service=shop&operation=sell, 0",
    "'', 2",
    "limit=1, 1",
    "tags=%7B%22item%22%3A%22tea%22%2C%22count%22%3A%223%22%7D, 1",
    "tag=item:tea&tag=count:4, 0",
    "minDuration=2ms, 0",
    "maxDuration=1ms, 2",
    "start=1790856001000000&end=1790856002000000, 1",
    "start=1790856003000000, 0"
  })
  void search_finds_traces(String parameters, int count) throws Exception {
    HttpResponse<String> response = fixture.get("/api/traces?" + parameters);

    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    assertThat(data(response).getListValue().getValuesList()).hasSize(count);
  }

  private static Value data(HttpResponse<String> response) throws Exception {
    return UpstreamFixtures.json(response.body()).getFieldsOrThrow("data");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "/api/services | ['shop','team/app'],'total':2",
        "/api/services/team%2Fapp/operations | ['list'],'total':1",
        "/api/operations?service=team/app&spanKind=server"
            + " | [{'name':'list','spanKind':'server'}],'total':1",
        "/api/dependencies?endTs=1790856001000&lookback=1000 | [],'total':0"
      })
  void list_is_an_object_with_data(String path, String data) throws Exception {
    assertThat(fixture.get(path).body())
        .isEqualTo(
            "{\"data\":" + data.replace('\'', '"') + ",\"limit\":0,\"offset\":0,\"errors\":null}");
  }

  @ParameterizedTest
  @CsvSource({
    "/api/operations, 400",
    "/api/traces?limit=many, 400",
    "/api/traces?tag=item, 400",
    "/api/traces/nonsense, 400",
    "/api/quality-metrics, 404",
    "/search, 404"
  })
  void error_has_the_same_response_format(String path, int status) throws Exception {
    HttpResponse<String> response = fixture.get(path);

    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.body()).contains("\"errors\":[{\"code\":" + status + ",\"msg\":\"");
  }

  private static HttpResponse<String> transform(String json) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:" + fixture.port() + "/jaeger/api/transform"))
              .version(HttpClient.Version.HTTP_1_1)
              .POST(HttpRequest.BodyPublishers.ofString(json))
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  @Test
  void uploaded_file_is_shown_as_its_traces_would_be_if_stored() throws Exception {
    String file =
        JaegerFixture.rich().getResourceSpansList().stream()
            .map(spans -> new String(MessageJson.write(spans), UTF_8))
            .collect(Collectors.joining(",", "{\"unknown\":1,\"resourceSpans\":[", "]}"));

    assertThat(transform(file).body()).isEqualTo(fixture.get("/api/traces/" + traceId(1)).body());
    assertThat(transform(file.replace(traceId(1), "abcd")).body())
        .contains("\"code\":400", "32 hex");
    assertThat(transform("[".repeat(50_000)).statusCode()).isEqualTo(400);
  }
}
