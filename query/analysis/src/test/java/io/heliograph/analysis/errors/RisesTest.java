package io.heliograph.analysis.errors;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RisesTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rise            | 1 0 1 40 50 45    | 99 99 99 99 99 99    | 3
          just begun      | 0 0 0 0 0 20      | 99 99 99 99 99 20    | 5
          over            | 1 0 50 45 1 0     | 99 99 99 99 99 99    | -1
          more traffic    | 4 5 4 40 50 45    | 99 99 99 990 990 990 | -1
          sampled history | 0 0 0 20 25 20    | 9 9 9 640 640 640    | -1
          new server      | 0 0 0 40 50 45    | 0 0 0 99 99 99       | -1
          silent service  | 1 0 50 45 0 0     | 99 99 99 99 0 0      | -1
          chance          | 1 0 1 4 3 4       | 99 99 99 99 99 99    | -1
          only doubled    | 200 200 400 400   | 999 999 999 999      | -1
          """)
  void rise_is_a_lasting_increase_per_request(
      String name, String counts, String requests, int step) {
    assertThat(Rises.onset(numbers(counts), numbers(requests)).orElse(-1)).as(name).isEqualTo(step);
  }

  private static double[] numbers(String text) {
    return Splitter.on(' ').splitToStream(text).mapToDouble(Double::parseDouble).toArray();
  }
}
