package io.heliograph.receiver.loki;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Translation of labels, lines and structured metadata to OTLP, as in docs/format/loki-mapping.md.
 */
final class LineTranslationTest {

  private static final String TRACE_ID = "5b8efff798038103d269b633813fc60c";

  private static ProtobufMessage pair(String name, String value) {
    return new ProtobufMessage().text(1, name).text(2, value);
  }

  private static ProtobufMessage entry(long seconds, long nanos, String line) {
    return new ProtobufMessage()
        .message(1, new ProtobufMessage().varint(1, seconds).varint(2, nanos))
        .text(2, line);
  }

  @Test
  void line_isARecord_ofAResourceMadeOfLabels() throws IOException {
    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[{'stream':{'service_name':'shop','k8s_pod_name':'shop-1','job':'a/b'},"
                + "'values':[['1700000000123456789','order placed',{'user':'7','empty':''}],"
                + "['1700000000123456790','']]}]}");

    assertThat(translated.resource())
        .isEqualTo(Map.of("service.name", "shop", "k8s.pod.name", "shop-1", "job", "a/b"));
    LogRecord first = translated.records().getFirst();
    assertThat(first.getTimeUnixNano()).isEqualTo(1_700_000_000_123_456_789L);
    assertThat(first.getBody().getStringValue()).isEqualTo("order placed");
    assertThat(TranslatedLines.texts(first.getAttributesList()))
        .isEqualTo(Map.of("user", "7", "empty", ""));
    assertThat(first.getSeverityNumberValue()).isZero();
    assertThat(translated.records().get(1).getBody().hasStringValue()).isTrue();
    assertThat(translated.records()).hasSize(2);
    assertThat(translated.omitted().items()).isZero();
  }

  @Test
  void protobuf_becomesTheSame() throws IOException {
    TranslatedLines ofProtobuf =
        TranslatedLines.protobuf(
            new ProtobufMessage()
                .message(2, entry(1_700_000_000, 5, "a").message(3, pair("user", "7")))
                .text(1, "{job=\"x\", level=\"warn\"}")
                .message(2, entry(1_700_000_001, 0, "b"))
                .varint(3, 99));

    assertThat(ofProtobuf)
        .isEqualTo(
            TranslatedLines.json(
                "{'streams':[{'stream':{'level':'warn','job':'x'},'values':["
                    + "['1700000000000000005','a',{'user':'7'}],['1700000001000000000','b']]}]}"));
  }

  /** An invalid label does not cause its lines to be lost. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'a':'x','n':5,'b':true | a=x b=true n=5",
        "'a':'x','o':{'p':[1,'q']},'l':[] | a=x l=[] o={\"p\":[1,\"q\"]}",
        "'a':'x','b':'y','a':'z' | a=z b=y",
        "'a':'x','':'y','b':null | a=x",
        "'k8s-app':'x','1a':'y' | 1a=y k8s-app=x"
      })
  void labels_areKeptAsFarAsPossible(String labels, String kept) throws IOException {
    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[{'stream':{%s},'values':[['1','a',{%s}]]}]}".formatted(labels, labels));

    assertThat(text(translated.resource())).isEqualTo(kept);
    assertThat(text(TranslatedLines.texts(translated.onlyRecord().getAttributesList())))
        .isEqualTo(kept);
    assertThat(translated.omitted().items()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'job':'shop/cart','container':'main','app':'cart' | app=cart container=main job=shop/cart service.name=cart",
        "'job':'edge/nginx','container':'nginx' | container=nginx job=edge/nginx service.name=nginx",
        "'job':'varlogs','app':'' | job=varlogs service.name=varlogs",
        "'k8s_container_name':'db' | k8s.container.name=db service.name=db",
        "'app':'cart','service_name':'' | app=cart service.name=cart",
        "'app':'cart','service_name':'shop' | app=cart service.name=shop",
        "'app':'cart','service.name':'shop' | app=cart service.name=shop",
        "'host':'a' | host=a"
      })
  void missingServiceName_isDiscoveredAsInLoki(String labels, String resource) throws IOException {
    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[{'stream':{%s},'values':[['1','a']]}]}".formatted(labels));

    assertThat(text(translated.resource())).isEqualTo(resource);
  }

  private static String text(Map<String, ?> attributes) {
    return new TreeMap<>(attributes)
        .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }

  /** Go quotes a file name that is not UTF-8 in this way. */
  @Test
  void labelsInProtobuf_areKeptAsFarAsPossible() throws IOException {
    TranslatedLines translated =
        TranslatedLines.protobuf(
            new ProtobufMessage()
                .text(1, "{filename=\"/m\\xfcll.log\", a=\"1\", a=\"2\"}")
                .message(
                    2,
                    entry(1, 0, "x")
                        .message(
                            3,
                            new ProtobufMessage()
                                .text(1, "user")
                                .bytes(2, new byte[] {'M', (byte) 0xfc}))));

    assertThat(translated.resource()).isEqualTo(Map.of("a", "2", "filename", "/m\ufffdll.log"));
    assertThat(TranslatedLines.texts(translated.onlyRecord().getAttributesList()))
        .isEqualTo(Map.of("user", "M\ufffd"));
  }

  /** Some clients don't encode the line as a string if it is JSON. */
  @Test
  void nonStringLine_isKeptVerbatim() throws IOException {
    assertThat(
            TranslatedLines.json(
                    "{'streams':[{'stream':{'a':'b'},'values':[['1',{'n': 1.50}],['2',7]]}]}")
                .records())
        .extracting(record -> record.getBody().getStringValue())
        .containsExactly("{\"n\": 1.50}", "7");
  }

  /** JSON members have no order, but a line must still get its severity from a label. */
  @Test
  void labelsAfterTheLines_areApplied() throws IOException {
    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[{'values':[['1','a'],['2','b']],'stream':{'level':'error','job':'x'}}]}");

    assertThat(translated.records())
        .extracting(LogRecord::getSeverityNumberValue)
        .containsExactly(17, 17);
    assertThat(translated.resource()).containsEntry("job", "x");
  }

  @ParameterizedTest
  @CsvSource({
    "level, TRACE, 1",
    "level, debug, 5",
    "severity, Info, 9",
    "detected_level, notice, 10",
    "level, warning, 13",
    "level, err, 17",
    "severity, CRITICAL, 18",
    "level, alert, 19",
    "level, emerg, 21"
  })
  void level_isTheSeverity_andStaysALabel(String label, String name, int number)
      throws IOException {
    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[{'stream':{'%s':'%s'},'values':[['1','a']]}]}".formatted(label, name));

    assertThat(translated.onlyRecord().getSeverityNumberValue()).isEqualTo(number);
    assertThat(translated.onlyRecord().getSeverityText()).isEqualTo(name);
    assertThat(translated.resource()).isEqualTo(Map.of(label, name));
  }

  @ParameterizedTest
  @CsvSource({
    "'''level'':''error''', '''detected_level'':''info''', 9",
    "'''level'':''error''', '''detected_level'':''unknown''', 17",
    "'''level'':''info'',''severity'':''error''', '''user'':''7''', 9",
    "'''level'':''verbose'',''severity'':''error''', '''user'':''7''', 17",
    "'''level'':''a very long word that is none''', '''user'':''7''', 0"
  })
  void severityOfALine_comesBeforeThatOfItsStream_ifItIsKnown(
      String labels, String metadata, int number) throws IOException {
    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[{'stream':{%s},'values':[['1','a',{%s}]]}]}".formatted(labels, metadata));

    assertThat(translated.onlyRecord().getSeverityNumberValue()).isEqualTo(number);
  }

  @Test
  void idsInTheMetadata_areTheRecordsIds() throws IOException {
    LogRecord record =
        TranslatedLines.json(
                "{'streams':[{'stream':{'a':'b'},'values':[['1','a',"
                    + "{'trace_id':'%s','span_id':'EEE19B7EC3C1B174'}]]}]}".formatted(TRACE_ID))
            .onlyRecord();

    assertThat(record.getTraceId()).isEqualTo(ByteString.fromHex(TRACE_ID));
    assertThat(record.getSpanId()).isEqualTo(ByteString.fromHex("eee19b7ec3c1b174"));
    assertThat(record.getAttributesList()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "trace_id, 0242ac120002",
    "trace_id, 00000000000000000000000000000000",
    "trace_id, 5b8efff798038103d269b633813fc60x",
    "span_id, 0000000000000000",
    "span_id, 5b8efff798038103d269b633813fc60c"
  })
  void invalidId_staysAnAttribute(String name, String value) throws IOException {
    LogRecord record =
        TranslatedLines.json(
                "{'streams':[{'stream':{'a':'b'},'values':[['1','a',{'%s':'%s'}]]}]}"
                    .formatted(name, value))
            .onlyRecord();

    assertThat(TranslatedLines.texts(record.getAttributesList())).isEqualTo(Map.of(name, value));
  }

  /** Files have lines in any encoding, and all of them must be kept. */
  @Test
  void lineWithInvalidUtf8_isKept() throws IOException {
    ProtobufMessage stream =
        new ProtobufMessage()
            .text(1, "{a=\"b\"}")
            .message(
                2,
                new ProtobufMessage()
                    .message(1, new ProtobufMessage().varint(1, 1))
                    .bytes(2, new byte[] {'M', (byte) 0xfc, 'l', 'l'}));

    assertThat(TranslatedLines.protobuf(stream).onlyRecord().getBody().getStringValue())
        .isEqualTo("M\ufffdll");
  }

  @Test
  void duplicateMetadata_hasTheLastValue() throws IOException {
    ProtobufMessage stream =
        new ProtobufMessage()
            .text(1, "{a=\"b\"}")
            .message(2, entry(1, 0, "").message(3, pair("x", "1")).message(3, pair("x", "2")));

    assertThat(
            TranslatedLines.texts(
                TranslatedLines.protobuf(stream).onlyRecord().getAttributesList()))
        .isEqualTo(Map.of("x", "2"));
  }
}
