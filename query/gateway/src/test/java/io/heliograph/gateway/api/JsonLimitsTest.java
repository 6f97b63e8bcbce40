package io.heliograph.gateway.api;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonLimitsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '\'',
      value = {
        "1 | 1",
        "{} | 2",
        "[[[ | 4",
        "{\"a\": 1, \"b\": [2, 3]} | 5",
        "\"a, {b\" | 1",
        "\"a\\\", b\", 2 | 2",
        "\"a\\\\\", 2 | 2",
        "\"a\\ | 1"
      })
  void values_are_counted_outside_of_strings(String json, int values) {
    assertThat(JsonLimits.hasMoreValuesThan(values - 1, json)).isTrue();
    assertThat(JsonLimits.hasMoreValuesThan(values, json)).isFalse();
  }
}
