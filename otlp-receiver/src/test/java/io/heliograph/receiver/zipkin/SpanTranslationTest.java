package io.heliograph.receiver.zipkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.Event;
import java.io.IOException;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Translation of each Zipkin span field to OTLP, as in docs/format/zipkin-mapping.md. */
final class SpanTranslationTest {

  private static final String WHOLE =
      "[{'traceId':'5982fe77008310cc80f1da5e10147517','parentId':'90394f6bcffb5d13',"
          + "'id':'67fae42571535f60','kind':'CLIENT','name':'get /m/n',"
          + "'timestamp':1516781775726000,'duration':26000,'debug':true,'shared':true,"
          + "'localEndpoint':{'serviceName':'frontend','ipv4':'127.0.0.1','port':8081},"
          + "'remoteEndpoint':{'serviceName':'backend','ipv6':'2001:db8::c001','port':9000},"
          + "'annotations':[{'timestamp':1516781775726500,'value':'ws'},"
          + "{'timestamp':1516781775730000,'value':'wr'}],"
          + "'tags':{'http.path':'/api','clnt/version':'6.45.0'},'unknown':[{}]}]";

  private static ProtobufMessage whole() {
    HexFormat hex = HexFormat.of();
    return new ProtobufMessage()
        .bytes(1, hex.parseHex("5982fe77008310cc80f1da5e10147517"))
        .bytes(2, hex.parseHex("90394f6bcffb5d13"))
        .bytes(3, hex.parseHex("67fae42571535f60"))
        .varint(4, 1)
        .text(5, "get /m/n")
        .fixed64(6, 1516781775726000L)
        .varint(7, 26000)
        .message(
            8,
            new ProtobufMessage()
                .text(1, "frontend")
                .bytes(2, new byte[] {127, 0, 0, 1})
                .varint(4, 8081))
        .message(
            9,
            new ProtobufMessage()
                .text(1, "backend")
                .bytes(3, hex.parseHex("20010db800000000000000000000c001"))
                .varint(4, 9000))
        .message(10, new ProtobufMessage().fixed64(1, 1516781775726500L).text(2, "ws"))
        .message(10, new ProtobufMessage().fixed64(1, 1516781775730000L).text(2, "wr"))
        .message(11, new ProtobufMessage().text(1, "http.path").text(2, "/api"))
        .message(11, new ProtobufMessage().text(1, "clnt/version").text(2, "6.45.0"))
        .varint(12, 1)
        .varint(13, 1)
        .text(99, "unknown");
  }

  @Test
  void everyField_hasItsPlace() throws IOException {
    TranslatedSpans translated = TranslatedSpans.json(WHOLE);

    Span span = translated.onlySpan();
    assertThat(span.getTraceId()).isEqualTo(ByteString.fromHex("5982fe77008310cc80f1da5e10147517"));
    assertThat(span.getSpanId()).isEqualTo(ByteString.fromHex("67fae42571535f60"));
    assertThat(span.getParentSpanId()).isEqualTo(ByteString.fromHex("90394f6bcffb5d13"));
    assertThat(span.getName()).isEqualTo("get /m/n");
    assertThat(span.getKind()).isEqualTo(Span.SpanKind.SPAN_KIND_CLIENT);
    assertThat(span.getStartTimeUnixNano()).isEqualTo(1516781775726000_000L);
    assertThat(span.getEndTimeUnixNano()).isEqualTo(1516781775752000_000L);
    assertThat(span.hasStatus()).isFalse();
    assertThat(span.getEventsList())
        .extracting(Event::getTimeUnixNano, Event::getName)
        .containsExactly(tuple(1516781775726500_000L, "ws"), tuple(1516781775730000_000L, "wr"));
    assertThat(translated.attributes())
        .containsExactly(
            Map.entry("clnt/version", "6.45.0"),
            Map.entry("http.path", "/api"),
            Map.entry("network.local.address", "127.0.0.1"),
            Map.entry("network.local.port", 8081L),
            Map.entry("network.peer.address", "2001:db8::c001"),
            Map.entry("network.peer.port", 9000L),
            Map.entry("peer.service", "backend"),
            Map.entry("zipkin.debug", true),
            Map.entry("zipkin.shared", true));
    ResourceSpans resource = translated.request().getResourceSpans(0);
    assertThat(TranslatedSpans.attributes(resource.getResource().getAttributesList()))
        .containsExactly(Map.entry("service.name", "frontend"));
    assertThat(translated.omitted().items()).isZero();
  }

  @Test
  void protobuf_becomesTheSame() throws IOException {
    byte[] list = new ProtobufMessage().message(1, whole()).toByteArray();

    assertThat(TranslatedSpans.of(ZipkinFormat.PROTOBUF_2, list).request())
        .isEqualTo(TranslatedSpans.json(WHOLE).request());
  }

  @Test
  void shortestSpan_hasNothingThatWasNotSent() throws IOException {
    TranslatedSpans translated = TranslatedSpans.json("[{'traceId':'1','id':'2'}]");

    Span span = translated.onlySpan();
    assertThat(span.getTraceId()).isEqualTo(ByteString.fromHex("00000000000000000000000000000001"));
    assertThat(span.getSpanId()).isEqualTo(ByteString.fromHex("0000000000000002"));
    assertThat(span.getParentSpanId()).isEqualTo(ByteString.EMPTY);
    assertThat(span.getKind()).isEqualTo(Span.SpanKind.SPAN_KIND_INTERNAL);
    assertThat(translated.attributes())
        .containsExactly(Map.entry("zipkin.timestamp_missing", true));
    assertThat(translated.request().getResourceSpans(0).getResource().getAttributesList())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"CLIENT, 3, 1", "SERVER, 2, 2", "PRODUCER, 4, 3", "CONSUMER, 5, 4"})
  void kind_isTheSameInOtlp(String kind, int otlp, int zipkin) throws IOException {
    String json = "[{'traceId':'1','id':'2','timestamp':1,'kind':'%s'}]".formatted(kind);
    ProtobufMessage message =
        new ProtobufMessage()
            .bytes(1, HexFormat.of().parseHex("0000000000000001"))
            .bytes(3, HexFormat.of().parseHex("0000000000000002"))
            .varint(4, zipkin)
            .fixed64(6, 1);

    Span span = TranslatedSpans.json(json).onlySpan();
    assertThat(span.getKindValue()).isEqualTo(otlp);
    assertThat(
            TranslatedSpans.of(
                    ZipkinFormat.PROTOBUF_2,
                    new ProtobufMessage().message(1, message).toByteArray())
                .onlySpan())
        .isEqualTo(span);
  }

  /** A span needs a time to be searchable, but must record that it was sent without one. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'duration':7 | 1700000000123456789 | 7000",
        "'annotations':[{'timestamp':9,'value':'b'},{'timestamp':5,'value':'a'}] | 5000 | 0",
        "'annotations':[{'value':'without a time'}] | 1700000000123456789 | 0",
        "'timestamp':0,'duration':0 | 1700000000123456789 | 0"
      })
  void spanWithoutTimestamp_getsTheBestKnownTime(String fields, long start, long duration)
      throws IOException {
    TranslatedSpans translated = TranslatedSpans.json("[{'traceId':'1','id':'2'," + fields + "}]");

    Span span = translated.onlySpan();
    assertThat(span.getStartTimeUnixNano()).isEqualTo(start);
    assertThat(span.getEndTimeUnixNano()).isEqualTo(start + duration);
    assertThat(translated.attributes()).containsEntry("zipkin.timestamp_missing", true);
  }

  /** Their start times are inferred from other spans in the request. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "its parent | {'id':'1','timestamp':5},{'id':'2','parentId':'1'} | 5 5",
        "a parent behind it | {'id':'2','parentId':'1'},{'id':'1','timestamp':5} | 5 5",
        "its parent's parent | {'id':'1','timestamp':5},{'id':'2','parentId':'1'},{'id':'3','parentId':'2'} | 5 5 5",
        "the client's side | {'id':'1','timestamp':5},{'id':'2','parentId':'1','timestamp':7},{'id':'2','parentId':'1','shared':true} | 5 7 7",
        "a parent's annotation | {'id':'1','annotations':[{'timestamp':6,'value':'a'}]},{'id':'2','parentId':'1'} | 6 6",
        "its own child | {'id':'2','parentId':'1'},{'id':'3','parentId':'2','timestamp':8},{'id':'4','parentId':'2','timestamp':7} | 7 8 7",
        "itself as parent | {'id':'1','parentId':'1'},{'id':'2','timestamp':7} | 7 7"
      })
  void spanWithoutTimestamp_beginsWith(String description, String spans, String starts)
      throws IOException {
    String json = "[" + spans.replace("{'id'", "{'traceId':'1','id'") + "]";

    assertThat(
            TranslatedSpans.json(json).spans().stream()
                .map(span -> String.valueOf(span.getStartTimeUnixNano() / 1000))
                .collect(Collectors.joining(" ")))
        .as(description)
        .isEqualTo(starts);
  }

  @Test
  void spanWithoutTimestamp_isNotMovedByAnotherTrace() throws IOException {
    assertThat(
            TranslatedSpans.json(
                    "[{'traceId':'1','id':'1','timestamp':5},{'traceId':'2','id':'2','parentId':'1'}]")
                .spans())
        .extracting(Span::getStartTimeUnixNano)
        .containsExactly(5_000L, 1_700_000_000_123_456_789L);
  }

  @Test
  void clientAndServerThatShareASpan_areTwoSpans() throws IOException {
    TranslatedSpans translated =
        TranslatedSpans.json(
            "[{'traceId':'1','id':'2','kind':'CLIENT','timestamp':1},"
                + "{'traceId':'1','id':'2','kind':'SERVER','timestamp':2,'shared':true}]");

    assertThat(translated.spans())
        .extracting(Span::getSpanId)
        .containsOnly(ByteString.fromHex("0000000000000002"));
    assertThat(translated.spans())
        .extracting(span -> TranslatedSpans.attributes(span.getAttributesList()))
        .containsExactly(Map.of(), Map.of("zipkin.shared", true));
  }

  @Test
  void spansOfOneService_shareAResource() throws IOException {
    TranslatedSpans translated =
        TranslatedSpans.json(
            "[{'traceId':'1','id':'1','localEndpoint':{'serviceName':'a','port':1}},"
                + "{'traceId':'1','id':'2','localEndpoint':{'serviceName':'a','port':2}},"
                + "{'traceId':'1','id':'3','localEndpoint':{'serviceName':'b'}},"
                + "{'traceId':'1','id':'4'}]");

    assertThat(translated.request().getResourceSpansList())
        .extracting(resource -> resource.getScopeSpans(0).getSpansCount())
        .containsExactly(2, 1, 1);
  }

  @Test
  void scope_isMadeOfItsTags() throws IOException {
    TranslatedSpans translated =
        TranslatedSpans.json(
            "[{'traceId':'1','id':'1','timestamp':1,'tags':{'otel.scope.name':'io.example',"
                + "'otel.scope.version':'1.2','otel.library.name':'io.example'}},"
                + "{'traceId':'1','id':'2','timestamp':1,'tags':{'otel.scope.name':''}}]");

    assertThat(translated.request().getResourceSpansList())
        .extracting(resource -> resource.getScopeSpans(0).getScope())
        .extracting(scope -> scope.getName(), scope -> scope.getVersion())
        .containsExactly(tuple("io.example", "1.2"), tuple("", ""));
    assertThat(translated.spans())
        .extracting(span -> TranslatedSpans.attributes(span.getAttributesList()))
        .containsExactly(Map.of("otel.library.name", "io.example"), Map.of("otel.scope.name", ""));
  }

  /** OpenTelemetry's exporters send this information as tags. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'otel.status_code':'ERROR','error':'boom' | 2 | boom | 0",
        "'otel.status_code':'ERROR','error':'' | 2 | \"\" | 0",
        "'otel.status_code':'OK' | 1 | \"\" | 0",
        "'error':'boom' | 2 | boom | 1",
        "'error':'' | 2 | \"\" | 1",
        "'error':'true' | 2 | \"\" | 1",
        "'error':true | 2 | \"\" | 1",
        "'error':'false' | 0 | \"\" | 1",
        "'otel.status_code':'ERROR' | 2 | \"\" | 1",
        "'otel.status_code':'OK','error':'boom' | 1 | \"\" | 2",
        "'otel.status_code':'what','error':'boom' | 2 | boom | 2",
        "'otel.status_code':'UNSET' | 0 | \"\" | 1"
      })
  void status_isDerivedFromTags_whichStayIfItLosesInformation(
      String tags, int code, String message, int kept) throws IOException {
    TranslatedSpans translated =
        TranslatedSpans.json("[{'traceId':'1','id':'1','timestamp':1,'tags':{" + tags + "}}]");

    assertThat(translated.onlySpan().getStatus().getCodeValue()).isEqualTo(code);
    assertThat(translated.onlySpan().getStatus().getMessage()).isEqualTo(message);
    assertThat(translated.attributes()).hasSize(kept);
  }

  @Test
  void duplicateTag_hasTheLastValue() throws IOException {
    assertThat(
            TranslatedSpans.json(
                    "[{'traceId':'1','id':'1','timestamp':1,"
                        + "'tags':{'b':'1','a':'2','b':'3','c':4,'b':'5','a':'6'}}]")
                .attributes())
        .containsExactly(Map.entry("a", "6"), Map.entry("b", "5"), Map.entry("c", "4"));
  }
}
