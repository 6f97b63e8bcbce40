package io.heliograph.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.evaluation.MemoryPorts;
import io.heliograph.promql.series.SeriesText;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AbandonedSeriesTest {

  @Test
  void series_goStaleOnTime_unlessAnotherGroupWritesThem() {
    MemoryPorts memory = new MemoryPorts();
    memory.put("a 1 1");
    memory.put("b 1 1 1 1");
    AbandonedSeries abandoned = new AbandonedSeries();
    abandoned.add(Set.of(SeriesText.labels("a"), SeriesText.labels("b")), 90_000, 210_000);

    memory.clock.advance(Duration.ofMinutes(3));
    abandoned.endDue(memory.ports());
    assertThat(memory.at("a", 1.5)).isEqualTo("-");

    memory.clock.advance(Duration.ofMinutes(1));
    abandoned.endDue(memory.ports());
    assertThat(memory.at("a", 1.5)).isEqualTo("end");
    assertThat(memory.at("b", 1.5)).isEqualTo("-");
  }
}
