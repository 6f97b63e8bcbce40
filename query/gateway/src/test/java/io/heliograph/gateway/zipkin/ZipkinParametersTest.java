package io.heliograph.gateway.zipkin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.v1.TimeRange;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ZipkinParametersTest {

  private static final Instant NOW = Instant.ofEpochMilli(200_000_000);

  private static TimeRange range(String... parameters) {
    return new ZipkinParameters(QueryParams.fromQueryString(String.join("&", parameters)))
        .range(NOW);
  }

  private static TimeRange nanos(long start, long end) {
    return TimeRange.newBuilder().setStartUnixNano(start).setEndUnixNano(end).build();
  }

  /** Zipkin's times are whole microseconds, so that the last one is a microsecond long. */
  @Test
  void range_isADayUpToNow_withBothEnds() {
    assertThat(range()).isEqualTo(nanos(113_600_000_000_000L, 200_000_000_001_000L));
    assertThat(range("endTs=5000", "lookback=2000"))
        .isEqualTo(nanos(3_000_000_000L, 5_000_001_000L));
  }

  @Test
  void range_beyondRepresentableTimes_isClamped() {
    assertThat(range("endTs=5000")).isEqualTo(nanos(0, 5_000_001_000L));
    assertThat(range("endTs=" + Long.MAX_VALUE).getEndUnixNano()).isEqualTo(Long.MAX_VALUE);
    assertThat(range("endTs=1", "lookback=" + Long.MAX_VALUE).getStartUnixNano()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "-1", "1.5", "x", "9223372036854775808"})
  void nonPositiveNumber_isRejected(String text) {
    ZipkinParameters parameters = new ZipkinParameters(QueryParams.of("limit", text));
    assertThatThrownBy(() -> parameters.number("limit")).hasMessageContaining("limit: '" + text);
  }

  @ParameterizedTest
  @CsvSource({
    "a, 0000000000000000000000000000000a",
    "48485a3953bb6124, 000000000000000048485a3953bb6124",
    "463ac35c9f6413ad48485a3953bb6124, 463ac35c9f6413ad48485a3953bb6124"
  })
  void traceId_hasAllItsDigits(String given, String traceId) {
    assertThat(ZipkinParameters.traceId("traceId", given)).isEqualTo(traceId);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "0", "00000000000000000000000000000000", "A", "g", "1 "})
  void invalidTraceId_isRejected(String text) {
    assertThatThrownBy(() -> ZipkinParameters.traceId("traceId", text))
        .hasMessageContaining("expected: 1 to 32 digits");
  }
}
