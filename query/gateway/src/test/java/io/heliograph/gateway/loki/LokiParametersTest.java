package io.heliograph.gateway.loki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.v1.TimeRange;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LokiParametersTest {

  private static final long SECOND = 1_000_000_000;
  private static final long NOW = 1_700_000_000;

  private static LokiParameters parameters(String query) {
    return new LokiParameters(
        QueryParams.fromQueryString(query), Instant.ofEpochSecond(NOW), false, false, false);
  }

  @ParameterizedTest
  @CsvSource({
    "1700000000, 1700000000000000000",
    "1700000000000000001, 1700000000000000001",
    "1700000000.25, 1700000000250000000",
    "1.7e9, 1700000000000000000",
    "4000000000, 4000000000000000000",
    "2023-11-14T22:13:20Z, 1700000000000000000",
    "2023-11-14T22:13:20.000000001Z, 1700000000000000001",
    "'', 1700000000000000000"
  })
  void time_isReadInEachForm(String text, long unixNanos) {
    assertThat(parameters("time=" + text).time("time")).isEqualTo(unixNanos);
  }

  @ParameterizedTest
  @ValueSource(strings = {"yesterday", "NaN", "99999999999999999999", "+999999-01-01T00:00:00Z"})
  void invalidTime_isRejected(String text) {
    QueryParams given = QueryParams.of("time", text);
    assertThatThrownBy(
            () -> new LokiParameters(given, Instant.EPOCH, false, false, false).time("time"))
        .hasMessageContaining("time: '" + text);
  }

  @Test
  void missingCount_usesTheDefault() {
    assertThat(parameters("").count("limit", 7)).isEqualTo(7);
    assertThat(parameters("limit=0").count("limit", 7)).isEqualTo(7);
    assertThat(parameters("limit=3").count("limit", 7)).isEqualTo(3);
    assertThatThrownBy(() -> parameters("limit=-3").count("limit", 7))
        .hasMessageContaining("limit: '-3'");
  }

  private static void assertRange(TimeRange range, long start, long end) {
    assertThat(range.getStartUnixNano()).isEqualTo(start * SECOND);
    assertThat(range.getEndUnixNano()).isEqualTo(end * SECOND);
  }

  @Test
  void range_withoutStart_isTheHourBeforeItsEnd() {
    assertRange(parameters("").range(), NOW - 3600, NOW);
    assertRange(parameters("end=1600000000").range(), 1_600_000_000 - 3600, 1_600_000_000);
    assertRange(parameters("").range(Duration.ofHours(6)), NOW - 6 * 3600, NOW);
  }

  @Test
  void range_since_countsFromNowIfTheEndIsLater() {
    assertRange(parameters("since=5m").range(), NOW - 300, NOW);
    assertRange(parameters("since=5m&end=1700000600").range(), NOW - 300, NOW + 600);
    assertRange(parameters("since=5m&start=1600000000").range(), 1_600_000_000, NOW);
  }

  @Test
  void range_thatIsReversed_isRejected() {
    assertThatThrownBy(() -> parameters("start=2&end=1").range())
        .hasMessageContaining("end: before the start");
  }

  @ParameterizedTest
  @CsvSource({"60, 60000000000", "0.5, 500000000", "250ms, 250000000", "1h30m, 5400000000000"})
  void step_isSecondsOrADuration(String text, long nanos) {
    LokiParameters parameters = parameters("step=" + text);
    assertThat(parameters.step(parameters.range())).isEqualTo(nanos);
  }

  @Test
  void step_ifMissing_dividesTheRange() {
    LokiParameters hour = parameters("");
    LokiParameters minute = parameters("since=1m");
    assertThat(hour.step(hour.range())).isEqualTo(14 * SECOND);
    assertThat(minute.step(minute.range())).isEqualTo(SECOND);
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "soon"})
  void invalidStep_isRejected(String text) {
    LokiParameters parameters = parameters("step=" + text);
    assertThatThrownBy(() -> parameters.step(parameters.range())).hasMessageContaining("step: ");
  }
}
