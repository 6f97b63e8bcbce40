package io.heliograph.metricstore.index;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.testkit.release.ReleasedBytes;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The series per attribute that shards send. They contain terms of the index. */
class ReleasedAttributeCountsTest {

  @Test
  void released_encoding_is_unchanged() throws IOException {
    byte[] term =
        SeriesTerm.of(
            SeriesTerm.attributePrefix("venue"), ValueType.STRING, "XNAS".getBytes(UTF_8));
    ByteOutput sent = new ByteOutput(64);
    sent.varint(1);
    sent.byteString(SeriesTerm.join(new byte[] {(byte) PartKind.ATTRIBUTES.index()}, term));
    sent.varint(300);

    AttributeCounts counts = AttributeCounts.readFrom(new ByteInput(sent.toByteArray()));
    ByteOutput out = new ByteOutput(64);
    counts.writeTo(out);

    assertThat(counts.greatest(1).getFirst().series()).isEqualTo(300);
    assertThat(ReleasedBytes.changed("counts.txt", Map.of("AttributeCounts", out.toByteArray())))
        .isEmpty();
  }
}
