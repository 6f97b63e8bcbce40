package io.heliograph.promql.series;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.promql.series.SeriesText.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesTextTest {

  private static Optional<Value> number(double value) {
    return Optional.of(new Value.FloatValue(value));
  }

  @Test
  void series_hasLabelsAndValues() {
    SeriesText series = SeriesText.parse("up{job=\"a b\", instance=\"}\"} 1+2x2 _ _x2 -1x1");

    assertThat(series.labels())
        .isEqualTo(Labels.of(Map.of("__name__", "up", "job", "a b", "instance", "}")));
    assertThat(series.values())
        .isEqualTo(
            List.of(
                number(1),
                number(3),
                number(5),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                number(-1),
                number(-1)));
  }

  @Test
  void nameAndLabels_mayBeMissing() {
    assertThat(SeriesText.labels("")).isEqualTo(Labels.EMPTY);
    assertThat(SeriesText.labels("{}")).isEqualTo(Labels.EMPTY);
    assertThat(SeriesText.labels("up").metricName()).isEqualTo("up");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "up 1 two | invalid value: two (expected:",
        "up 1 { 2 | invalid value: { (expected:",
        "up _y2 | invalid value: _y2",
        "up{job!=\"a\"} 1 | (expected: name=\"value\")",
        "up{job=\"a\" 1 | parse error"
      })
  void invalidInput_isNamedInTheError(String text, String problem) {
    assertThatThrownBy(() -> SeriesText.parse(text))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(problem);
  }
}
