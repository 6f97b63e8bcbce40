package io.heliograph.query.records.line;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.logql.RandomRecords;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.io.IOException;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** {@link BodyText} renders the same text as the generated messages do. */
class BodyTextRandomizedTest {

  private final SplittableRandom random = Seeds.random("BodyTextRandomizedTest");
  private final BodyText texts = new BodyText();

  private void check(byte[] encoded) {
    String expected = StoredOtlp.read(AnyValue.parser(), encoded, AttributeNaming::text);
    assertThat(new String(texts.render(encoded, 0, encoded.length).toByteArray(), UTF_8))
        .isEqualTo(expected);
  }

  @Test
  void nestedValues_alsoWithRepeatedFields_equalReference() {
    RandomRecords records = new RandomRecords(random, false);
    for (int round = 0; round < 5_000; round++) {
      ByteString value = records.value(3).toByteString();
      check(value.toByteArray());
      check(value.concat(records.value(3).toByteString()).toByteArray());
    }
  }

  @Test
  void everyMap_isJsonThatParsesBackToItsValue() throws IOException {
    RandomRecords records = new RandomRecords(random, false);
    double[] reals = {Double.NaN, Double.NEGATIVE_INFINITY, Double.MIN_VALUE, -0.0, 1e21};
    for (int round = 0; round < 2_000; round++) {
      AnyValue.Builder body = AnyValue.newBuilder();
      KeyValueList.Builder map = body.getKvlistValueBuilder();
      map.addValuesBuilder().setKey("\u0000\"ü").setValue(records.value(3));
      map.addValuesBuilder().setKey("x").getValueBuilder().setDoubleValue(reals[round % 5]);
      if (round % 2 == 0) {
        map.addValuesBuilder().setKey("unset");
      }
      byte[] encoded = body.build().toByteArray();
      check(encoded);
      try (JsonParser json =
          new JsonFactory()
              .createParser(
                  ObjectReadContext.empty(),
                  texts.render(encoded, 0, encoded.length).toByteArray())) {
        assertNext(json, body.build());
        assertThat(json.nextToken()).isNull();
      }
    }
  }

  private static void assertNext(JsonParser json, AnyValue value) throws IOException {
    JsonToken token = json.nextToken();
    switch (value.getValueCase()) {
      case STRING_VALUE -> assertThat(json.getString()).isEqualTo(value.getStringValue());
      case BOOL_VALUE -> assertThat(json.getBooleanValue()).isEqualTo(value.getBoolValue());
      case INT_VALUE -> assertThat(json.getLongValue()).isEqualTo(value.getIntValue());
      case BYTES_VALUE ->
          assertThat(json.getBinaryValue()).isEqualTo(value.getBytesValue().toByteArray());
      case DOUBLE_VALUE ->
          assertThat(Double.valueOf(json.getString().replace("Inf", "Infinity")))
              .isEqualTo(Double.valueOf(value.getDoubleValue()));
      case ARRAY_VALUE -> {
        for (AnyValue element : value.getArrayValue().getValuesList()) {
          assertNext(json, element);
        }
        assertThat(json.nextToken()).isEqualTo(JsonToken.END_ARRAY);
      }
      case KVLIST_VALUE -> {
        for (KeyValue entry : value.getKvlistValue().getValuesList()) {
          assertThat(json.nextName()).isEqualTo(entry.getKey());
          assertNext(json, entry.getValue());
        }
        assertThat(json.nextToken()).isEqualTo(JsonToken.END_OBJECT);
      }
      default -> assertThat(token).isEqualTo(JsonToken.VALUE_NULL);
    }
  }

  @Test
  void numbers_equalReference() {
    for (int round = 0; round < 10_000; round++) {
      long whole = random.nextLong() >> random.nextInt(Long.SIZE);
      check(AnyValue.newBuilder().setIntValue(whole).build().toByteArray());
      double real = whole / Math.pow(10, random.nextInt(12));
      check(AnyValue.newBuilder().setDoubleValue(real).build().toByteArray());
    }
  }
}
