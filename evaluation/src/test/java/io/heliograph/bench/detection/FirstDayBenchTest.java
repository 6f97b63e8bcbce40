package io.heliograph.bench.detection;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.detection.DetectorSettings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstDayBenchTest {

  /** With seed 9202, the tenant starts in a quiet night and sees a consumer before its producer. */
  @ParameterizedTest
  @CsvSource({"1, 1", "9202, 0.01"})
  @Tag("slow")
  void tradingFirm_meetsTheTargets(long seed, double nightRate) {
    FirstDayScore score = new FirstDayScore(DetectorSettings.STANDARD);
    FirstDayBench.addFirm(score, seed, nightRate, 2);

    assertThat(score.busyRecall()).isGreaterThanOrEqualTo(0.8);
    assertThat(score.falseIncidentsPerService()).isLessThanOrEqualTo(0.1);
  }
}
