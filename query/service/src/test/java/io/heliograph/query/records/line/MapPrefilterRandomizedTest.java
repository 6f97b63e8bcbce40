package io.heliograph.query.records.line;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.query.logql.RandomRecords;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.regex.Requirement;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** {@link MapPrefilter} passes every map whose line contains a string, and rules out others. */
class MapPrefilterRandomizedTest {

  private final SplittableRandom random = Seeds.random("MapPrefilterRandomizedTest");

  @Test
  void anyPartOfTheLine_passes() {
    RandomRecords records = new RandomRecords(random, false);
    for (int round = 0; round < 400; round++) {
      KeyValueList.Builder map = KeyValueList.newBuilder();
      map.addValuesBuilder().setKey("a\tkey\u001bq\bz").setValue(records.value(2));
      map.addValuesBuilder().setKey("x").getValueBuilder().setDoubleValue(real());
      map.addValuesBuilder().setKey("y").setValue(records.value(0));
      byte[] encoded = map.build().toByteArray();
      String line = AttributeNaming.text(AnyValue.newBuilder().setKvlistValue(map).build());
      assertThat(
              new String(new BodyText().renderMap(encoded, 0, encoded.length).toByteArray(), UTF_8))
          .isEqualTo(line);
      for (int i = 0; i < 40; i++) {
        int from = random.nextInt(line.length());
        String part = line.substring(from, Math.min(line.length(), from + random.nextInt(1, 9)));
        Requirement text =
            random.nextBoolean()
                ? new Requirement.Text(part, false)
                : new Requirement.Text(part.toLowerCase(Locale.ROOT), true);
        assertThat(new MapPrefilter(text).mayMatch(encoded, 0, encoded.length))
            .as("%s in %s", text, line)
            .isTrue();
      }
    }
  }

  private double real() {
    double[] values = {
      Double.NaN, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY, -1.25e-30, 3e40
    };
    return values[random.nextInt(values.length)];
  }

  @Test
  void mapWithoutTheText_isRuledOut() {
    KeyValueList.Builder map = KeyValueList.newBuilder();
    map.addValuesBuilder().setKey("event").getValueBuilder().setStringValue("fill");
    byte[] encoded = map.build().toByteArray();
    for (String text : List.of("timeout", "\"event\":\"rejected\"", "took=")) {
      assertThat(
              new MapPrefilter(new Requirement.Text(text, false))
                  .mayMatch(encoded, 0, encoded.length))
          .as(text)
          .isFalse();
    }
  }
}
