package io.heliograph.receiver.zipkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests version 1 spans, which carry all their information in annotations. */
final class Version1Test {

  private static final String WEB = "{'serviceName':'web','ipv4':'10.0.0.1'}";
  private static final String SHOP = "{'serviceName':'shop','ipv4':'10.0.0.2','port':80}";

  private static String annotation(String value, long micros, String endpoint) {
    return "{'value':'%s','timestamp':%s,'endpoint':%s}".formatted(value, micros, endpoint);
  }

  private static String fact(String key, String value, String endpoint) {
    return "{'key':'%s','value':%s,'endpoint':%s}".formatted(key, value, endpoint);
  }

  private static TranslatedSpans translate(
      String fields, List<String> annotations, List<String> facts) throws IOException {
    return TranslatedSpans.json1(
        "[{'traceId':'1','id':'2','parentId':'3','name':'get'%s,'annotations':[%s],"
                .formatted(fields, String.join(",", annotations))
            + "'binaryAnnotations':[%s]}]".formatted(String.join(",", facts)));
  }

  private static String service(ResourceSpans resource) {
    return resource.getResource().getAttributes(0).getValue().getStringValue();
  }

  @Test
  void spanOfAClient_hasItsKind_itsEndpoints_andItsTags() throws IOException {
    TranslatedSpans translated =
        translate(
            ",'timestamp':100,'duration':50,'debug':true",
            List.of(
                annotation("cs", 100, WEB), annotation("ws", 110, WEB), annotation("cr", 150, WEB)),
            List.of(fact("http.path", "'/a'", WEB), fact("sa", "true", SHOP)));

    Span span = translated.onlySpan();
    assertThat(span.getKind()).isEqualTo(Span.SpanKind.SPAN_KIND_CLIENT);
    assertThat(span.getName()).isEqualTo("get");
    assertThat(span.getStartTimeUnixNano()).isEqualTo(100_000);
    assertThat(span.getEndTimeUnixNano()).isEqualTo(150_000);
    assertThat(span.getEventsList()).extracting(Span.Event::getName).containsExactly("ws");
    assertThat(service(translated.request().getResourceSpans(0))).isEqualTo("web");
    assertThat(translated.attributes())
        .isEqualTo(
            Map.of(
                "http.path", "/a",
                "network.local.address", "10.0.0.1",
                "network.peer.address", "10.0.0.2",
                "network.peer.port", 80L,
                "peer.service", "shop",
                "zipkin.debug", true));
  }

  @Test
  void spanThatClientAndServerWrote_isTwo() throws IOException {
    TranslatedSpans translated =
        translate(
            ",'timestamp':100,'duration':50",
            List.of(
                annotation("cs", 100, WEB),
                annotation("sr", 110, SHOP),
                annotation("found", 120, SHOP),
                annotation("ss", 140, SHOP),
                annotation("cr", 150, WEB),
                annotation("lost", 130, "{}")),
            List.of(
                fact("http.path", "'/outside'", WEB),
                fact("http.path", "'/inside'", SHOP),
                fact("sa", "true", SHOP),
                fact("ca", "true", WEB)));

    assertThat(translated.spans())
        .extracting(
            Span::getKindValue,
            Span::getStartTimeUnixNano,
            Span::getEndTimeUnixNano,
            span -> span.getEvents(0).getName())
        .containsExactly(
            tuple(3, 100_000L, 150_000L, "lost"), tuple(2, 110_000L, 140_000L, "found"));
    assertThat(translated.request().getResourceSpansList())
        .extracting(Version1Test::service)
        .containsExactly("web", "shop");
    Map<String, Object> ofServer =
        TranslatedSpans.attributes(translated.spans().get(1).getAttributesList());
    assertThat(ofServer)
        .containsEntry("http.path", "/inside")
        .containsEntry("peer.service", "web")
        .containsEntry("zipkin.shared", true);
    assertThat(TranslatedSpans.attributes(translated.spans().getFirst().getAttributesList()))
        .containsEntry("http.path", "/outside")
        .doesNotContainKey("zipkin.shared");
  }

  /** A server that started the span sends its own timestamp. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {",'timestamp':110,'duration':30 | false", "\"\" | true"})
  void serverWithoutTimestamp_hasJoinedASpan(String times, boolean isShared) throws IOException {
    TranslatedSpans translated =
        translate(
            times, List.of(annotation("sr", 110, SHOP), annotation("ss", 140, SHOP)), List.of());

    assertThat(translated.onlySpan().getStartTimeUnixNano()).isEqualTo(110_000);
    assertThat(translated.onlySpan().getEndTimeUnixNano()).isEqualTo(140_000);
    assertThat(translated.attributes().containsKey("zipkin.shared")).isEqualTo(isShared);
  }

  @ParameterizedTest
  @CsvSource({"ms, 4", "mr, 5"})
  void message_hasItsBroker(String annotation, int kind) throws IOException {
    TranslatedSpans translated =
        translate("", List.of(annotation(annotation, 7, WEB)), List.of(fact("ma", "true", SHOP)));

    assertThat(translated.onlySpan().getKindValue()).isEqualTo(kind);
    assertThat(translated.attributes()).containsEntry("peer.service", "shop");
  }

  @Test
  void localSpan_isKnownByItsComponent() throws IOException {
    TranslatedSpans translated =
        translate(
            ",'timestamp':1,'duration':2",
            List.of(),
            List.of(fact("lc", "''", SHOP), fact("size", "17", SHOP), fact("sa", "'text'", SHOP)));

    assertThat(translated.onlySpan().getKind()).isEqualTo(Span.SpanKind.SPAN_KIND_INTERNAL);
    assertThat(service(translated.request().getResourceSpans(0))).isEqualTo("shop");
    assertThat(translated.attributes())
        .containsEntry("size", "17")
        .containsEntry("sa", "text")
        .doesNotContainKeys("lc", "peer.service");
  }

  @Test
  void badSpan_isOmitted() throws IOException {
    TranslatedSpans translated =
        TranslatedSpans.json1("[{'traceId':'x','annotations':[{}]},{'traceId':'1','id':'2'}]");

    assertThat(translated.spans()).hasSize(1);
    assertThat(translated.omitted().message()).contains("traceId").endsWith("first in span 0");
  }
}
