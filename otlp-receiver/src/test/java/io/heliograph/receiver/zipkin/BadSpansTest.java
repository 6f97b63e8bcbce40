package io.heliograph.receiver.zipkin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests invalid spans and malformed span lists. */
final class BadSpansTest {

  private static final String GOOD = "{'traceId':'1','id':'2','timestamp':1}";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'id':'1' | traceId",
        "'traceId':'','id':'1' | traceId",
        "'traceId':'0000','id':'1' | traceId",
        "'traceId':'123456789012345678901234567890123','id':'1' | traceId",
        "'traceId':'xyz','id':'1' | traceId",
        "'traceId':'1' | id is not",
        "'traceId':'1','id':'0' | id is not",
        "'traceId':'1','id':'12345678901234567' | id is not",
        "'traceId':'1','id':'1','parentId':'-1' | parentId",
        "'traceId':'1','id':'1','timestamp':-1 | time",
        "'traceId':'1','id':'1','timestamp':9223372036854775807 | time",
        "'traceId':'9','id':'1','duration':9000000000000000 | time",
        "'traceId':'1','id':'1','annotations':[{'timestamp':-1}] | time"
      })
  void badSpan_isOmitted_andNamed(String fields, String expected) throws IOException {
    TranslatedSpans translated =
        TranslatedSpans.json(
            "[%s,{%s,'tags':{'a':'b'},'x':[[{}]]},%s]".formatted(GOOD, fields, GOOD));

    assertThat(translated.spans()).hasSize(2);
    assertThat(translated.omitted().items()).isEqualTo(1);
    assertThat(translated.omitted().message())
        .startsWith("rejected 1 of 3: 1: ")
        .contains(expected)
        .endsWith(", first in span 1");
  }

  @Test
  void badSpanInProtobuf_isOmitted() throws IOException {
    byte[] id = new byte[] {1, 1, 1, 1, 1, 1, 1, 1};
    ProtobufMessage good = new ProtobufMessage().bytes(1, id).bytes(3, id);
    ProtobufMessage list =
        new ProtobufMessage()
            .message(1, new ProtobufMessage().bytes(1, new byte[7]).bytes(3, id))
            .message(1, new ProtobufMessage().bytes(1, id).bytes(3, new byte[16]))
            .message(1, new ProtobufMessage().bytes(1, id).bytes(3, id).bytes(2, new byte[1]))
            .message(
                1, new ProtobufMessage().message(8, new ProtobufMessage().bytes(2, new byte[5])))
            .message(1, good);

    TranslatedSpans translated = TranslatedSpans.of(ZipkinFormat.PROTOBUF_2, list.toByteArray());

    assertThat(translated.onlySpan().getSpanId()).isEqualTo(ByteString.copyFrom(id));
    assertThat(translated.omitted().message())
        .startsWith("rejected 4 of 5: ")
        .contains("traceId", "parentId", "address", "first in span 3");
  }

  @Test
  void tooManyTagsOrAnnotations_dropTheSpan() throws IOException {
    String tags = "'a':'b',".repeat(70_000) + "'a':'b'";
    String annotations = "{'timestamp':1,'value':'a'},".repeat(70_000) + "{}";
    TranslatedSpans translated =
        TranslatedSpans.json(
            "[{'traceId':'1','id':'1','tags':{%s}},{'traceId':'1','id':'1','annotations':[%s]},%s]"
                .formatted(tags, annotations, GOOD));

    assertThat(translated.onlySpan().getSpanId()).isEqualTo(ByteString.fromHex("0000000000000002"));
    assertThat(translated.omitted().items()).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'traceId':'1'} | an array",
        "\"\" | an array",
        "[1] | an object",
        "[null] | an object",
        "[{'traceId':1}] | /0/traceId",
        "[{'id':'1','timestamp':'soon'}] | /0/timestamp",
        "[{'kind':'LOCAL'}] | CLIENT, SERVER, PRODUCER or CONSUMER",
        "[{'localEndpoint':{'port':65536}}] | from 0 to 65535",
        "[{'tags':{'a':{}}}] | /0/tags/a",
        "[{'debug':1}] | true or false",
        "[{'traceId':'1' | line 1"
      })
  void malformedList_isRejected_withThePosition(String list, String expected) {
    assertThatThrownBy(() -> TranslatedSpans.json(list))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"[", "[{", "[{'a':[", "[{'tags':{'a':"})
  void deepNesting_isRejected(String opening) {
    assertThatThrownBy(() -> TranslatedSpans.json("[{'x':" + opening.repeat(10_000)))
        .isInstanceOf(IOException.class);
  }

  @Test
  void everyPrefixOfAList_isNoMoreThanTheList() {
    byte[] id = new byte[] {1, 1, 1, 1, 1, 1, 1, 1};
    byte[] list =
        new ProtobufMessage()
            .message(1, new ProtobufMessage().bytes(1, id).bytes(3, id).text(5, "a name"))
            .toByteArray();

    for (int length = 1; length < list.length; length++) {
      byte[] cut = Arrays.copyOf(list, length);
      assertThatThrownBy(() -> TranslatedSpans.of(ZipkinFormat.PROTOBUF_2, cut))
          .as("length %s", length)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("zipkin.proto3.ListOfSpans");
    }
  }

  /** Spans without a timestamp get the receive time, so translation can enlarge a list. */
  @Test
  void listThatGrowsTooLarge_isAbortedEarly() {
    byte[] list =
        ("[" + "{\"traceId\":\"1\",\"id\":\"1\"},".repeat(60_000) + "{}]").getBytes(UTF_8);

    assertThatThrownBy(() -> TranslatedSpans.of(ZipkinFormat.JSON_2, list))
        .isInstanceOf(FullException.class);
  }

  @Test
  void emptyLists_areEmptyRequests() throws IOException {
    assertThat(TranslatedSpans.json("[]").spans()).isEmpty();
    assertThat(TranslatedSpans.json1("[]").spans()).isEmpty();
    assertThat(TranslatedSpans.of(ZipkinFormat.PROTOBUF_2, new byte[0]).spans()).isEmpty();
  }
}
