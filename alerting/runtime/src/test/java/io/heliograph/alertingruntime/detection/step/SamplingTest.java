package io.heliograph.alertingruntime.detection.step;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SamplingTest {

  @ParameterizedTest
  @CsvSource({
    "0, 0, 20, 1", // not sampled
    "990, 9.9, 1000, 100", // ten spans with the weight 100
    "990, 9.9, 1010, 1.98", // and ten with the weight 1
    "6.9, 2.0909, 10, 3.3", // three spans with the weight 3.3, whose sum was rounded
    "180, 18, 180, 10" // twenty spans of an earlier step inherit the weight 10
  })
  void weight_isThatOfTheMeanProbability(
      double omitted, double chances, long calls, double weight) {
    assertThat(new Sampling(omitted, chances).weight(calls)).isCloseTo(weight, within(0.01));
  }
}
