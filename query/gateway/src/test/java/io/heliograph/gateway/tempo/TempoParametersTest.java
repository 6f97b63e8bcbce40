package io.heliograph.gateway.tempo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.gateway.tempo.tempopb.QueryRangeRequest;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Times and durations in all forms that Tempo reads. */
class TempoParametersTest {

  private static final Instant NOW = Instant.ofEpochSecond(10_000);

  private static TempoParameters parameters(String query) {
    return new TempoParameters(QueryParams.fromQueryString(query), Map.of());
  }

  @ParameterizedTest
  @CsvSource({
    "1790856000, 1790856000000000000",
    "1790856000.25, 1790856000250000000",
    "1790856000000000001, 1790856000000000001",
    "2026-10-01T12:00:00Z, 1790856000000000000",
    "2026-10-01T14:00:00.5%2B02:00, 1790856000500000000"
  })
  void time_isSecondsOrNanosecondsOrADate(String text, long unixNanos) {
    assertThat(parameters("end=" + text).time("end")).hasValue(unixNanos);
  }

  @ParameterizedTest
  @CsvSource({"60, 60000000000", "0.5, 500000000", "1m30s, 90000000000", "1d, 86400000000000"})
  void duration_isANumberOfSecondsOrHasUnits(String text, long nanos) {
    assertThat(parameters("step=" + text).duration("step")).hasValue(nanos);
  }

  @Test
  void invalidTime_isRejected() {
    assertThatThrownBy(() -> parameters("start=now").time("start"))
        .hasMessageContaining("start: 'now' (expected: unix seconds, unix nanoseconds or a date)");
  }

  /** A range in the future begins before now, so that it has something to show. */
  @ParameterizedTest
  @CsvSource({
    "'', 6400, 10000",
    "since=10m, 9400, 10000",
    "end=9000, 5400, 9000",
    "end=20000&since=1m, 9940, 20000",
    "start=1&end=2, 1, 2"
  })
  void range_isTheLastHourUnlessGiven(String query, long start, long end) {
    QueryRangeRequest request = TempoRequests.rangeQuery(parameters(query), NOW);

    assertThat(request.getStart()).isEqualTo(start * 1_000_000_000);
    assertThat(request.getEnd()).isEqualTo(end * 1_000_000_000);
  }
}
