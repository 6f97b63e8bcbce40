package io.heliograph.cli.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TimeParserTest {

  private static final Instant NOW = Instant.parse("2026-10-02T09:30:00.5Z");

  @ParameterizedTest
  @CsvSource({
    "now, 2026-10-02T09:30:00.5Z",
    "15m, 2026-10-02T09:15:00.5Z",
    "1d12h, 2026-09-30T21:30:00.5Z",
    "1y, 2025-10-02T09:30:00.5Z",
    "2w1µs, 2026-09-18T09:30:00.499999Z",
    "0.5s, 2026-10-02T09:30:00Z",
    "2026-10-01, 2026-10-01T00:00:00Z",
    "2026-10-01T23:59, 2026-10-01T23:59:00Z",
    "2026-10-01 23:59:59.000000001, 2026-10-01T23:59:59.000000001Z",
    "2026-10-01T23:59:59Z, 2026-10-01T23:59:59Z",
    "2026-10-01T00:30:00+01:00, 2026-09-30T23:30:00Z",
    "2026-10-01T00:30-05, 2026-10-01T05:30:00Z",
    // As git log and date -Ins print it.
    "2026-10-01 09:30:00 +0530, 2026-10-01T04:00:00Z",
    "'2026-10-01T09:30:00,25+02:00', 2026-10-01T07:30:00.25Z"
  })
  void time_is_a_moment_or_a_duration_before_now(String text, Instant time) {
    assertThat(TimeParser.time(text, NOW)).isEqualTo(TimeParser.unixNanos(time));
  }

  /** The client accepts the times that it prints. */
  @Test
  void printed_time_can_be_parsed() {
    assertThat(TimeParser.time(Formats.time(1_700_000_000_000_000_009L), NOW))
        .isEqualTo(1_700_000_000_000_000_009L);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "15",
        "m",
        "15 m",
        "-5m",
        "0s",
        "5m!",
        "2026-13-01",
        "2026-10-01T25:00",
        "2026-10-01T10:00+25:00"
      })
  void invalid_time_is_rejected_with_the_expected_format(String text) {
    assertThatThrownBy(() -> TimeParser.time(text, NOW))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("'" + text + "' (expected: a duration before now such as 15m");
  }

  @Test
  void time_before_the_minimum_is_clamped() {
    assertThat(TimeParser.time("999999999w", NOW)).isBetween(0L, 999_999_999L);
    assertThat(TimeParser.duration("1h30m")).isEqualTo(Duration.ofMinutes(90));
  }
}
