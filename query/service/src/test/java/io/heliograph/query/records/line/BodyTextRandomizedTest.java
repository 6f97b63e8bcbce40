package io.heliograph.query.records.line;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.logql.RandomRecords;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** {@link BodyText} renders the same text as the generated messages do. */
class BodyTextRandomizedTest {

  private final SplittableRandom random = Seeds.random("BodyTextRandomizedTest");
  private final BodyText texts = new BodyText();

  private void check(byte[] encoded) {
    String expected = AttributeNaming.text(StoredOtlp.parse(AnyValue.parser(), encoded));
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
  void numbers_equalReference() {
    for (int round = 0; round < 10_000; round++) {
      long whole = random.nextLong() >> random.nextInt(Long.SIZE);
      check(AnyValue.newBuilder().setIntValue(whole).build().toByteArray());
      double real = whole / Math.pow(10, random.nextInt(12));
      check(AnyValue.newBuilder().setDoubleValue(real).build().toByteArray());
    }
  }
}
