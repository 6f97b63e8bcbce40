package io.heliograph.bench.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.DetectorSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FirstDayBenchTest {

  @Test
  @Tag("slow")
  void tradingFirm_meetsTheTargets() {
    FirstDayScore score = new FirstDayScore(DetectorSettings.STANDARD);
    FirstDayBench.addFirm(score, 1, 1, 2);

    assertThat(score.busyRecall()).isGreaterThanOrEqualTo(0.8);
    assertThat(score.falseIncidentsPerService()).isLessThanOrEqualTo(0.1);
  }

  /** A tenant that starts in a quiet night can see its consumer before the producer. */
  @Test
  @Tag("slow")
  void close_isNoStalledConsumer_whicheverServiceCameFirst() {
    FirstDayScore score = new FirstDayScore(DetectorSettings.STANDARD);
    FirstDayBench.addFirm(score, 9202, 0.01, 2);

    assertThat(score.falseIncidentsPerService()).isLessThanOrEqualTo(0.1);
  }
}
