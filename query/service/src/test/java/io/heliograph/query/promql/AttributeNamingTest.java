package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import org.junit.jupiter.api.Test;

class AttributeNamingTest {

  @Test
  void list_isJson_whateverItsStringsContain() {
    AnyValue text = AnyValue.newBuilder().setStringValue("a\t\"b\"").build();
    AnyValue list =
        AnyValue.newBuilder()
            .setArrayValue(
                ArrayValue.newBuilder()
                    .addValues(text)
                    .addValues(AnyValue.newBuilder().setIntValue(7)))
            .build();
    assertThat(AttributeNaming.json(list)).isEqualTo("[\"a\\t\\\"b\\\"\",7]");
  }
}
