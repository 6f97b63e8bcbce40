package io.heliograph.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LiteralsTest {

  @ParameterizedTest
  @CsvSource({
    "300ms, 300000000",
    "1.5h, 5400000000000",
    "2h45m, 9900000000000",
    "812µs, 812000",
    "812us, 812000",
    "650.22401ms, 650224010",
    "-1m30s, -90000000000",
    ".5s, 500000000",
    "0, 0",
    "1w1d, 691200000000000"
  })
  void duration_inGoForm_isRead(String text, long nanos) {
    assertThat(GoDuration.nanos(text)).hasValue(nanos);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "5", "s", ".s", "5 s", "5x", "oops", "-", "1m2", "300y", "1..5s"})
  void duration_inOtherForm_isNotParsed(String text) {
    assertThat(GoDuration.nanos(text)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      longs = {
        0,
        1,
        -1_500,
        90_000_000_000L,
        604_800_000_000_000L,
        3_600_000_000_001L,
        Long.MAX_VALUE
      })
  void duration_writtenWithUnits_isReadAgain(long nanos) {
    assertThat(GoDuration.nanos(GoDuration.text(nanos))).hasValue(nanos);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "-1.5e3, -1500", ".5, 0.5", "5., 5", "+inf, Infinity", "NaN, NaN"})
  void number_isRead(String text, double value) {
    assertThat(Decimal.parse(text)).hasValue(value);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ".", "-", "1e", "1x", "0x1", "1 ", "infinit", "1.2.3"})
  void number_inOtherForm_isNotParsed(String text) {
    assertThat(Decimal.parse(text)).isEmpty();
  }
}
