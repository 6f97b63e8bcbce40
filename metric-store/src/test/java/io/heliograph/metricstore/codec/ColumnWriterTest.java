package io.heliograph.metricstore.codec;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ColumnWriterTest {

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1_023, 1_024, 1_025, 3_000})
  void column_isReadAsWhole(int count) {
    long[] values = LongStream.range(0, count).map(i -> i * i - 7).toArray();
    ColumnWriter column = new ColumnWriter(new VectorEncoder(Effort.FULL));
    for (long value : values) {
      column.add(value);
    }
    ByteOutput out = new ByteOutput(16);
    column.finish(out);
    ByteInput in = new ByteInput(out.toByteArray());
    assertThat(VectorColumns.decode(new VectorDecoder(), in, count)).isEqualTo(values);
    assertThat(in.remaining()).isZero();
  }
}
