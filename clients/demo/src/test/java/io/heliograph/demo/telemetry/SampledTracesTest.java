package io.heliograph.demo.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SampledTracesTest {

  @Test
  void share_isEncodedAsAThreshold_thatTraceIdsReach() {
    SampledTraces twentieth = new SampledTraces(new SplittableRandom(1), 0.05);

    assertThat(state(twentieth).get("ot")).isEqualTo("th:f333");
    for (int i = 0; i < 100; i++) {
      assertThat(twentieth.generateTraceId().substring(18)).isGreaterThanOrEqualTo("f333");
    }
  }

  @Test
  void allTraces_haveNoThreshold() {
    assertThat(state(new SampledTraces(new SplittableRandom(1), 1)).isEmpty()).isTrue();
  }

  private static TraceState state(SampledTraces traces) {
    return traces
        .shouldSample(
            Context.root(),
            traces.generateTraceId(),
            "order",
            SpanKind.SERVER,
            Attributes.empty(),
            List.of())
        .getUpdatedTraceState(TraceState.getDefault());
  }
}
