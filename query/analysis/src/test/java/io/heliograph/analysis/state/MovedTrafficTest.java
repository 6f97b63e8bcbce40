package io.heliograph.analysis.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MovedTrafficTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a steady target,   200 200 200 200 90 0 0, 2000 2000 2000 2000 2110 2200 2200, true
          a varying target,  200 200 200 200 90 0 0, 1900 2100 1900 2100 2110 2200 2200, false
          a rising target,   200 200 200 200 90 0 0, 1910 1970 2030 2090 2150 2210 2270, false
          a gradual move,    200 160 120 80 40 0 0,  0 40 80 120 160 200 200,            true
          probes that stay,  206 206 206 206 90 6 6, 0 0 0 0 116 200 200,                true
          half of the calls, 200 200 200 200 90 0 0, 0 0 0 0 50 100 100,                 false
          too few calls,     5 5 5 5 2 0 0,          100 100 100 100 103 105 105,        false
          """)
  void gain_mustMatchTheLoss_andExceedTheVariation(
      String name, String own, String other, boolean hasMoved) {
    assertThat(MovedTraffic.hasMoved(Map.of("us", counts(own), "eu", counts(other)), "us"))
        .as(name)
        .isEqualTo(hasMoved);
  }

  private static double[] counts(String text) {
    return Arrays.stream(text.split(" ", -1)).mapToDouble(Double::parseDouble).toArray();
  }
}
