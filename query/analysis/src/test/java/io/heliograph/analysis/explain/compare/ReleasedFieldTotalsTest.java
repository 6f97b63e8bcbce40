package io.heliograph.analysis.explain.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.TypedValue;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.Bytes;
import io.heliograph.testkit.release.ReleasedBytes;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The counts of a field's values that shards send. */
class ReleasedFieldTotalsTest {

  @Test
  void released_encoding_is_unchanged() throws IOException {
    LongCounts cells = new LongCounts();
    cells.add(-4, 13);
    List<ColumnCounts.ValueCount> values =
        List.of(
            new ColumnCounts.ValueCount(TypedValue.of(ValueType.STRING, Bytes.utf8("XNAS")), 200),
            new ColumnCounts.ValueCount(TypedValue.of(ValueType.INT, 17), 90));
    FieldTotals totals = new FieldTotals();
    totals.add(new ColumnCounts(Field.intrinsic("name"), 300, values, 5, cells), 1_000);
    ByteOutput out = new ByteOutput(64);
    totals.writeTo(out);

    assertThat(ReleasedBytes.changed("totals.txt", Map.of("FieldTotals", out.toByteArray())))
        .isEmpty();
  }
}
