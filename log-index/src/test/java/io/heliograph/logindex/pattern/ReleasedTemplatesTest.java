package io.heliograph.logindex.pattern;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.storage.page.Bytes;
import io.heliograph.testkit.release.ReleasedBytes;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The log patterns that shards send. */
class ReleasedTemplatesTest {

  @Test
  void released_encoding_is_unchanged() throws IOException {
    TemplateCounts counts = new TemplateCounts(3);
    counts.add(0, 1_000, 2, 0, 5);
    counts.add(1, 2_000, 4, 2, 6);
    counts.addBaseline(9);
    counts.last = new RecordKey(2_000, 12, 300, 14);
    TemplateTable table = new TemplateTable();
    table.records = 20;
    table.hasForgotten = true;
    table.texts.add(Bytes.utf8("order " + (char) TextRuns.WILDCARD + " filled"));
    table.tallies.add(counts);
    ByteOutput out = new ByteOutput(64);
    table.writeTo(out);

    assertThat(ReleasedBytes.changed("patterns.txt", Map.of("TemplateTable", out.toByteArray())))
        .isEmpty();
  }
}
