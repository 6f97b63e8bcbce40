package io.heliograph.metricstore.head;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.metric.NumberPointView;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SentAttributesTest {

  private static final int[] LENGTHS = {0, 1, 20, 127, 128, 16_383, 16_384};

  @Test
  void attributes_ofAnyLength_amongOtherFields_becomeAList() {
    SplittableRandom random = Seeds.random("SentAttributesTest");
    for (int round = 0; round < 300; round++) {
      WireWriter point = new WireWriter();
      WireWriter expected = new WireWriter();
      for (int i = random.nextInt(6); i > 0; i--) {
        byte[] attribute = new byte[LENGTHS[random.nextInt(LENGTHS.length)]];
        random.nextBytes(attribute);
        expected.bytes(OtlpTag.Values.VALUES, attribute);
        if (attribute.length == 1) {
          // A length in two bytes, where one would do.
          point.raw(
              new byte[] {OtlpTag.NumberPoint.ATTRIBUTES, (byte) 0x81, 0, attribute[0]}, 0, 4);
        } else {
          point.bytes(OtlpTag.NumberPoint.ATTRIBUTES, attribute);
        }
        point.varintUnlessDefault(OtlpTag.NumberPoint.FLAGS, random.nextInt(4) / 3);
      }
      WireWriter list = new WireWriter();

      SentAttributes.write(
          new NumberPointView().wrap(point.array(), 0, point.size()).attributes().messages(), list);

      assertThat(list.toByteArray()).isEqualTo(expected.toByteArray());
    }
  }
}
