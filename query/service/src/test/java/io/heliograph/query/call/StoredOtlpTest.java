package io.heliograph.query.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.process.ProcessBudget;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.ArrayValue;
import java.util.Collections;
import org.junit.jupiter.api.Test;

class StoredOtlpTest {

  @Test
  void objects_stayReserved_whileTheReaderRuns() {
    int count = 200_000;
    byte[] bytes =
        ArrayValue.newBuilder()
            .addAllValues(Collections.nCopies(count, AnyValue.getDefaultInstance()))
            .build()
            .toByteArray();

    long during =
        StoredOtlp.read(ArrayValue.parser(), bytes, _ -> ProcessBudget.MEMORY.usedBytes());

    assertThat(during - ProcessBudget.MEMORY.usedBytes()).isGreaterThan(16L * count);
  }
}
