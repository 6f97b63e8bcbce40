package io.heliograph.gateway.grafana;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.gateway.tempo.tempopb.QueryRangeResponse;
import io.heliograph.gateway.tempo.tempopb.SearchResponse;
import io.heliograph.gateway.tempo.tempopb.Span;
import io.heliograph.gateway.tempo.tempopb.SpanSet;
import io.heliograph.gateway.tempo.tempopb.TimeSeries;
import io.heliograph.gateway.tempo.tempopb.Trace;
import io.heliograph.gateway.tempo.tempopb.TraceByIDResponse;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * A Tempo API response, as Grafana reads it: as a Tempo message, rejecting unknown fields.
 * Immutable.
 *
 * @param members the members of a JSON response; some Grafana components read them unchanged
 */
record DecodedTempoResponse(Message message, Map<?, ?> members)
    implements CapturedRequest.DecodedResponse {

  static DecodedTempoResponse read(String decoder, HttpResponse<byte[]> response)
      throws IOException {
    return switch (decoder) {
      case "tempo-trace-v2-proto" -> protobuf(TraceByIDResponse.newBuilder(), response);
      case "tempo-trace-v1-proto" -> protobuf(Trace.newBuilder(), response);
      case "tempo-search" -> json(SearchResponse.newBuilder(), "traces", response);
      case "tempo-metrics-range" -> json(QueryRangeResponse.newBuilder(), "series", response);
      default -> throw new IllegalArgumentException("reader: " + decoder);
    };
  }

  private static DecodedTempoResponse protobuf(
      Message.Builder message, HttpResponse<byte[]> response) throws IOException {
    assertThat(response.headers().firstValue("content-type")).hasValue("application/protobuf");
    message.mergeFrom(response.body());
    assertThat(message.getUnknownFields().asMap()).isEmpty();
    return new DecodedTempoResponse(message.build(), Map.of());
  }

  private static DecodedTempoResponse json(
      Message.Builder message, String list, HttpResponse<byte[]> response) throws IOException {
    String text = new String(response.body(), UTF_8);
    JsonFormat.parser().merge(text, message);
    Map<?, ?> members = (Map<?, ?>) Json.read(text);
    assertThat(members.get(list)).isInstanceOf(Collection.class);
    return new DecodedTempoResponse(message.build(), members);
  }

  @Override
  public void require(String predicate, String argument) {
    switch (predicate) {
      case "trace-present" -> assertThat(((TraceByIDResponse) message).hasTrace()).isTrue();
      case "metrics-block-present" ->
          assertThat(((TraceByIDResponse) message).hasMetrics()).isTrue();
      case "trace-resource-spans-min" ->
          assertThat(trace().getResourceSpansList()).hasSizeGreaterThanOrEqualTo(number(argument));
      case "traces-min" ->
          assertThat(found().getTracesList()).hasSizeGreaterThanOrEqualTo(number(argument));
      case "traces-max" ->
          assertThat(found().getTracesList()).hasSizeLessThanOrEqualTo(number(argument));
      case "every-trace-has-spansets" ->
          assertThat(found().getTracesList())
              .allSatisfy(trace -> assertThat(trace.getSpanSetsList()).isNotEmpty());
      case "spanset-spans-max" ->
          assertThat(spanSets())
              .allSatisfy(spans ->
                  assertThat(spans.getSpansList()).hasSizeLessThanOrEqualTo(number(argument)));
      case "every-span-int-attr" -> {
        for (String key : argument.split(",")) {
          assertThat(spans())
              .allSatisfy(span -> assertThat(value(span, key).hasIntValue()).isTrue());
        }
      }
      case "some-span-int-attr", "some-span-str-attr" -> requireSpan(argument.split("=", 2));
      case "series-min" -> assertThat(series()).hasSizeGreaterThanOrEqualTo(number(argument));
      case "every-series-label-key" ->
          assertThat(series())
              .allSatisfy(one ->
                  assertThat(one.getLabelsList()).extracting(KeyValue::getKey).contains(argument));
      case "compare-meta-types" -> {
        assertThat(series())
            .allSatisfy(one -> assertThat(one.getLabels(0).getKey()).isEqualTo("__meta_type"));
        assertThat(series())
            .extracting(one -> one.getLabels(0).getValue().getStringValue())
            .contains(argument.split(","));
      }
      case "exemplars-not-null" ->
          assertThat((Collection<?>) members.get("series"))
              .allSatisfy(one ->
                  assertThat(((Map<?, ?>) one).get("exemplars")).isInstanceOf(Collection.class));
      default -> throw new IllegalArgumentException("predicate: " + predicate);
    }
  }

  private Trace trace() {
    return message instanceof TraceByIDResponse response ? response.getTrace() : (Trace) message;
  }

  private SearchResponse found() {
    return (SearchResponse) message;
  }

  private List<SpanSet> spanSets() {
    List<SpanSet> all = new ArrayList<>();
    found().getTracesList().forEach(trace -> all.addAll(trace.getSpanSetsList()));
    return all;
  }

  private List<Span> spans() {
    return spanSets().stream().flatMap(spans -> spans.getSpansList().stream()).toList();
  }

  private List<TimeSeries> series() {
    return ((QueryRangeResponse) message).getSeriesList();
  }

  /**
   * @param attribute key and value
   */
  private void requireSpan(String[] attribute) {
    assertThat(spans())
        .anySatisfy(span -> {
          AnyValue value = value(span, attribute[0]);
          String text = value.hasIntValue() ? "" + value.getIntValue() : value.getStringValue();
          assertThat(text).isEqualTo(attribute[1]);
        });
  }

  private static AnyValue value(Span span, String key) {
    return span.getAttributesList().stream()
        .filter(attribute -> attribute.getKey().equals(key))
        .map(KeyValue::getValue)
        .findFirst()
        .orElse(AnyValue.getDefaultInstance());
  }

  private static int number(String argument) {
    return Integer.parseInt(argument);
  }
}
