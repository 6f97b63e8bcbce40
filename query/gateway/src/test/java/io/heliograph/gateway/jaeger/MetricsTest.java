package io.heliograph.gateway.jaeger;

import static io.heliograph.gateway.jaeger.JaegerFixture.START;
import static io.heliograph.gateway.jaeger.JaegerFixture.span;
import static io.heliograph.gateway.jaeger.JaegerFixture.spans;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the Monitor tab of Jaeger UI, with a service's spans per second. */
@Timeout(60)
class MetricsTest {

  /** Windows of two seconds that end 1, 2, 3 and 4 seconds after the start. */
  private static final String WINDOWS =
      "service=shop&lookback=3000&step=1000&ratePer=2000&endTs=" + (START / 1_000_000 + 4_000);

  @TempDir static Path directory;

  private static JaegerFixture fixture;

  /** Second 0 has a sale of 1 ms, second 1 three of 4 ms, one of which fails, and a return. */
  @BeforeAll
  static void store() {
    fixture = new JaegerFixture(directory);
    fixture.store(
        spans(
            "shop",
            call(0, 1, "sell", 1),
            call(1, 2, "sell", 4),
            call(1, 3, "sell", 4),
            call(1, 4, "sell", 4)
                .setStatus(Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR)),
            call(1, 5, "return", 4),
            call(1, 6, "think", 100).setKind(SpanKind.SPAN_KIND_INTERNAL)));
    fixture.tick();
  }

  private static Span.Builder call(int second, int span, String name, int millis) {
    Span.Builder call = span(second, span, name).setKind(SpanKind.SPAN_KIND_SERVER);
    return call.setEndTimeUnixNano(call.getStartTimeUnixNano() + millis * 1_000_000L);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  private static List<Struct> metrics(String path) throws Exception {
    HttpResponse<String> response = fixture.get("/api/metrics/" + path);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return UpstreamFixtures.json(response.body())
        .getFieldsOrThrow("metrics")
        .getListValue()
        .getValuesList()
        .stream()
        .map(Value::getStructValue)
        .toList();
  }

  private static List<Value> values(Struct metric) {
    return metric.getFieldsOrThrow("metricPoints").getListValue().getValuesList().stream()
        .map(point ->
            point
                .getStructValue()
                .getFieldsOrThrow("gaugeValue")
                .getStructValue()
                .getFieldsOrThrow("doubleValue"))
        .toList();
  }

  private static Value number(double value) {
    return Value.newBuilder().setNumberValue(value).build();
  }

  private static Value nothing() {
    return Value.newBuilder().setStringValue("NaN").build();
  }

  @Test
  void calls_are_a_rate_over_the_preceding_window() throws Exception {
    assertThat(metrics("calls?" + WINDOWS))
        .singleElement()
        .satisfies(metric ->
            assertThat(values(metric))
                .containsExactly(number(0.5), number(2.5), number(2), number(0)));
  }

  @Test
  void errors_are_a_share_of_the_calls() throws Exception {
    assertThat(values(metrics("errors?" + WINDOWS).getFirst()))
        .containsExactly(number(0), number(0.2), number(0.25), nothing());
  }

  @Test
  void latencies_are_milliseconds() throws Exception {
    List<Value> medians = values(metrics("latencies?quantile=0.5&" + WINDOWS).getFirst());

    Percentage accuracy = Percentage.withPercentage(4.5);
    assertThat(medians.get(0).getNumberValue()).isCloseTo(1, accuracy);
    assertThat(medians.get(1).getNumberValue()).isCloseTo(4, accuracy);
    assertThat(medians.get(3)).isEqualTo(nothing());
  }

  @Test
  void operations_can_be_grouped_and_kinds_selected() throws Exception {
    String response = fixture.get("/api/metrics/calls?groupByOperation=true&" + WINDOWS).body();

    assertThat(response)
        .startsWith(
            ("{'name':'service_operation_call_rate','type':'GAUGE','metrics':["
                    + "{'labels':[{'name':'service_name','value':'shop'},"
                    + "{'name':'operation','value':'return'}],'metricPoints':["
                    + "{'timestamp':'2026-10-01T12:00:01Z','gaugeValue':{'doubleValue':0}},")
                .replace('\'', '"'));
    assertThat(metrics("calls?groupByOperation=true&" + WINDOWS)).hasSize(2);
    assertThat(metrics("calls?groupByOperation=true&spanKind=internal&" + WINDOWS)).hasSize(1);
  }

  /** The request that the UI sends for the last two days. */
  @Test
  void steps_may_exceed_the_limit_of_one_api_call() throws Exception {
    List<Value> rates =
        values(
            metrics(
                    "calls?service=shop&lookback=172800000&step=60000&ratePer=600000&endTs="
                        + (START / 1_000_000 + 60_000))
                .getFirst());

    assertThat(rates).hasSize(2_881);
    assertThat(rates.getLast()).isEqualTo(number(5 / 600.0));
    assertThat(rates.get(2_879)).isEqualTo(number(0));
  }

  @ParameterizedTest
  @CsvSource({
    "calls",
    "latencies?service=shop",
    "latencies?service=shop&quantile=95",
    "calls?service=shop&step=0",
    "calls?service=shop&step=1",
    "calls?service=shop&endTs=1",
    "calls?service=shop&groupByOperation=perhaps"
  })
  void error_names_the_cause(String path) throws Exception {
    HttpResponse<String> response = fixture.get("/api/metrics/" + path);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("(expected: ");
  }
}
