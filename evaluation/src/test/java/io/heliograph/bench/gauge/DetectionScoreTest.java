package io.heliograph.bench.gauge;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class DetectionScoreTest {

  /** A hundred values an hour apart; 40 to 44 and 60 are wrong. */
  private static LabelledSeries series() {
    StringBuilder text = new StringBuilder("# tune\n");
    for (int i = 0; i < 100; i++) {
      boolean isWrong = (i >= 40 && i < 45) || i == 60;
      text.append(i * 3_600).append(",1.5,").append(isWrong ? 1 : 0).append('\n');
    }
    return LabelledSeries.of("nab", text.toString());
  }

  private static DetectionScore marks(int... steps) {
    boolean[] isMarked = new boolean[100];
    Arrays.stream(steps).forEach(step -> isMarked[step] = true);
    return DetectionScore.of(series(), isMarked);
  }

  @Test
  void detection_counts_once_at_its_start() {
    assertThat(marks(42, 43, 48)).isEqualTo(new DetectionScore(2, 1, 0, 85.0 / 168));
    assertThat(marks(39, 62))
        .extracting(DetectionScore::found, DetectionScore::falseMarks)
        .containsExactly(2, 0);
    assertThat(marks(20, 23, 37, 42))
        .extracting(DetectionScore::found, DetectionScore::falseMarks)
        .containsExactly(0, 2);
    assertThat(marks(5)).extracting(DetectionScore::falseMarks).isEqualTo(0);
  }

  @Test
  void series_is_read_with_its_half_and_its_step() {
    assertThat(series().half()).isEqualTo("tune");
    assertThat(series().stepSeconds()).isEqualTo(3_600);
    assertThat(series().values()).hasSize(100).containsOnly(1.5);
  }
}
