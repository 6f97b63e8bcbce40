package io.heliograph.receiver.loki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.receiver.ingest.FullException;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import java.io.IOException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests invalid streams and lines, and malformed pushes. */
final class BadPushTest {

  private static final String GOOD = "{'stream':{'a':'b'},'values':[['1','good']]}";

  private static ProtobufMessage stream(String labels, long... seconds) {
    ProtobufMessage stream = new ProtobufMessage().text(1, labels);
    for (long second : seconds) {
      stream.message(2, new ProtobufMessage().message(1, new ProtobufMessage().varint(1, second)));
    }
    return stream;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "'stream':{} | no labels | {}",
        "'x':1 | no labels | {}",
        "'stream':{'a':''} | no labels | {}",
        "'stream':{'':'x'} | no labels | {}"
      })
  void badLabels_dropAllLinesOfTheStream(String labels, String reason, String shown)
      throws IOException {
    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[%s,{%s,'values':[['1','a'],['2','b']]},%s]}"
                .formatted(GOOD, labels, GOOD));

    assertThat(translated.records())
        .extracting(record -> record.getBody().getStringValue())
        .containsExactly("good", "good");
    assertThat(translated.omitted().items()).isEqualTo(2);
    assertThat(translated.omitted().message())
        .startsWith("rejected 2 of 4: 2: ")
        .contains(reason)
        .endsWith("first in " + shown);
  }

  @Test
  void badLabelsInProtobuf_dropAllLinesOfTheStream() throws IOException {
    TranslatedLines translated =
        TranslatedLines.protobuf(stream("{a=b}", 1, 2), stream("{a=\"b\"}", 3));

    assertThat(translated.records()).hasSize(1);
    assertThat(translated.omitted().message())
        .isEqualTo(
            "rejected 2 of 3: 2: the labels are not of the form {name=\"value\", name=\"value\"}, "
                + "first in {a=b}");
  }

  @Test
  void timeOutsideTheOtlpRange_dropsTheLine() throws IOException {
    TranslatedLines ofJson =
        TranslatedLines.json(
            "{'streams':[{'stream':{'a':'b'},"
                + "'values':[['0','x'],['-1','x',{'y':'z'}],['1','a']]}]}");
    TranslatedLines ofProtobuf =
        TranslatedLines.protobuf(stream("{a=\"b\"}", 0, -1, 9_223_372_036L, Long.MAX_VALUE, 1));

    assertThat(ofJson.records()).hasSize(1);
    assertThat(ofJson.omitted().message())
        .isEqualTo("rejected 2 of 3: 2: the time is not between 1970 and 2262, first in {a=\"b\"}");
    assertThat(ofProtobuf.records()).hasSize(1);
    assertThat(ofProtobuf.omitted().items()).isEqualTo(4);
  }

  @Test
  void tooMuchMetadata_dropsTheLine() throws IOException {
    String metadata = "'a':'b',".repeat(70_000) + "'a':'b'";

    TranslatedLines translated =
        TranslatedLines.json(
            "{'streams':[{'stream':{'a':'b'},'values':[['1','x',{%s}],['2','y']]}]}"
                .formatted(metadata));

    assertThat(translated.onlyRecord().getBody().getStringValue()).isEqualTo("y");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "[] | an object",
        "{'streams':{}} | /streams",
        "{'streams':[{'stream':'a'}]} | /streams/0/stream",
        "{'streams':[{'stream':{'a':'b'},'values':[['x','a']]}]} | /streams/0/values/0/0",
        "{'streams':[{'stream':{'a':'b'},'values':[['1']]}]} | a line",
        "{'streams':[{'stream':{'a':'b'},'values':[[]]}]} | a time",
        "{'streams':[{'stream':{'a':'b'},'values':[['1','a' | line 1"
      })
  void malformedPush_isRejected_withThePosition(String push, String expected) {
    assertThatThrownBy(() -> TranslatedLines.json(push))
        .isInstanceOf(IOException.class)
        .hasMessageContaining(expected);
  }

  @Test
  void cutOffProtobuf_isRejected() {
    byte[] push = new ProtobufMessage().message(1, stream("{a=\"b\"}", 1)).toByteArray();

    for (int length = 1; length < push.length; length++) {
      byte[] cut = Arrays.copyOf(push, length);
      assertThatThrownBy(() -> TranslatedLines.of(PushProtobuf::translate, cut))
          .as("length %s", length)
          .isInstanceOf(IOException.class)
          .hasMessageContaining("logproto.PushRequest");
    }
  }

  /** OTLP repeats the severity on each line, so translation can enlarge a push. */
  @Test
  void pushThatGrowsTooLarge_isAbortedEarly() {
    byte[] push =
        ("{\"streams\":[{\"stream\":{\"level\":\"information\"},\"values\":["
                + "[\"1\",\"a\"],".repeat(200_000)
                + "[]]}]}")
            .getBytes(UTF_8);

    assertThatThrownBy(() -> TranslatedLines.of(PushJson::translate, push))
        .isInstanceOf(FullException.class);
  }
}
