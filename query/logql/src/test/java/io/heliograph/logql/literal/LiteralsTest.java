package io.heliograph.logql.literal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiteralsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "42MB | 42000000",
        "1.5KiB | 1536",
        "20B | 20",
        "3k | 3000",
        "1G | 1000000000",
        "5 MiB | 5242880",
        "1,000 b | 1000",
        "7 | 7",
        "1.9 | 1"
      })
  void size_withUnit_isRead(String text, double bytes) {
    assertThat(ByteSize.parse(text)).hasValue(bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "MB", "5 MX", "5bb", "-5MB", "5ib", "."})
  void size_inOtherForm_isNotParsed(String text) {
    assertThat(ByteSize.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a.b[0].c, 4",
    "request.headers[\"User-Agent\"], 3",
    "[\"a]b\"][12], 2",
    "@timestamp, 1"
  })
  void path_isRead(String text, int steps) {
    assertThat(JsonPath.parse(text).steps()).hasSize(steps);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".a", "a..b", "a.", "a[", "a[]", "a[-1]", "a[\"b]", "a b", "a[0]b"})
  void path_malformed_isRejected(String text) {
    assertThatThrownBy(() -> JsonPath.parse(text))
        .hasMessageStartingWith("invalid JSON path: " + text);
  }
}
