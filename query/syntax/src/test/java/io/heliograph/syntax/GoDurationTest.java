package io.heliograph.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Durations as Go writes them. */
class GoDurationTest {

  @ParameterizedTest
  @CsvSource({
    "0, 0s",
    "7, 7ns",
    "1500, 1.5µs",
    "20000000, 20ms",
    "1500000000, 1.5s",
    "90000000000, 1m30s",
    "3600000000000, 1h0m0s",
    "3723000000001, 1h2m3.000000001s"
  })
  void duration_isWrittenAndReadWithUnits(long nanos, String text) {
    assertThat(GoDuration.printed(nanos)).isEqualTo(text);
    assertThat(GoDuration.printed(-nanos)).isEqualTo(nanos == 0 ? "0s" : "-" + text);
    assertThat(GoDuration.clamped(text)).hasValue(nanos);
    assertThat(GoDuration.clamped("-" + text)).hasValue(-nanos);
  }

  @ParameterizedTest
  @CsvSource({
    "1h2m3.5s, 3723500000000",
    ".5us, 500",
    "7\u00b5s, 7000",
    "7\u03bcs, 7000",
    "1.s, 1000000000",
    "+3m, 180000000000",
    "1d, 86400000000000",
    "9999999h, 9223372036854775807"
  })
  void duration_isTheSumOfItsParts(String text, long nanos) {
    assertThat(GoDuration.clamped(text)).hasValue(nanos);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "1", "s", "1x", "1 s", "1s2", "-", ".s", "1e3s", "1.2.3s", "--1s", "1s "})
  void invalidDuration_isNotParsed(String text) {
    assertThat(GoDuration.clamped(text)).isEmpty();
  }
}
