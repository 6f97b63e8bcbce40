package io.heliograph.logindex.facet;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import io.heliograph.testkit.release.ReleasedBytes;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The counts of a facet that shards send. */
class ReleasedValueCountsTest {

  @Test
  void released_encoding_is_unchanged() throws IOException {
    ValueCounts counts = new ValueCounts();
    counts.add(Bytes.utf8("ledger"), 300);
    counts.add(Bytes.utf8("gateway"), 7);
    ByteOutput out = new ByteOutput(64);
    counts.writeTo(out);

    assertThat(ReleasedBytes.changed("facets.txt", Map.of("ValueCounts", out.toByteArray())))
        .isEmpty();
  }
}
