package io.heliograph.metricstore.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import org.junit.jupiter.api.Test;

class OtlpBytesTest {

  @Test
  void attribute_isTheFirstString_alsoBesideInvalidUtf8() {
    Resource.Builder resource = Resource.newBuilder();
    resource.addAttributesBuilder().setKey("port").setValue(AnyValue.newBuilder().setIntValue(80));
    for (String name : new String[] {"cart", "other"}) {
      resource.addAttributesBuilder().setKey("name").getValueBuilder().setStringValue(name);
    }
    byte[] bytes = resource.build().toByteArray();
    bytes[bytes.length - 1] = (byte) 0xff;

    OtlpBytes stored = new OtlpBytes(bytes);

    assertThat(stored.attribute("name")).isEqualTo("cart");
    assertThat(stored.attribute("port")).isEmpty();
    assertThat(stored.attribute("absent")).isEmpty();
  }
}
