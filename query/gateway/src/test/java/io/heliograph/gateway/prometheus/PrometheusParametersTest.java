package io.heliograph.gateway.prometheus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.v1.TimeRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PrometheusParametersTest {

  private static PrometheusParameters given(String value) {
    return new PrometheusParameters(QueryParams.of("a", value));
  }

  @ParameterizedTest
  @CsvSource({
    "1.5, 1500",
    "1435781451.7819, 1435781451782",
    "1e3, 1000000",
    "-1, -1000",
    "2026-10-01T12:00:00.25Z, 1790856000250",
    "2026-10-01T14:00:00+02:00, 1790856000000"
  })
  void time_isSecondsOrADate(String text, long unixMillis) {
    assertThat(given(text).requiredTime("a")).isEqualTo(unixMillis * 1_000_000);
  }

  @Test
  void time_outOfRange_isClamped() {
    long last = Long.MAX_VALUE / 1_000_000 * 1_000_000;
    assertThat(given("99999999999").requiredTime("a")).isEqualTo(last);
    assertThat(given("292277025-08-18T07:12:54.999999999Z").requiredTime("a")).isEqualTo(last);
    assertThat(given("-292273086-05-16T16:47:06Z").requiredTime("a")).isEqualTo(-last);
  }

  @ParameterizedTest
  @CsvSource({"15, 15000", "0.5, 500", "1m30s, 90000", "250ms, 250", "-2, -2000"})
  void duration_isSecondsOrHasUnits(String text, long millis) {
    assertThat(given(text).requiredDuration("a")).isEqualTo(millis * 1_000_000);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "NaN", "Inf", "1e300", "5m1"})
  void invalidDuration_isRejected(String text) {
    assertThatThrownBy(() -> given(text).requiredDuration("a")).hasMessageContaining("duration");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "NaN", "Inf", "2026-10-01"})
  void invalidTime_isRejected(String text) {
    assertThatThrownBy(() -> given(text).requiredTime("a")).hasMessageContaining("timestamp");
  }

  @Test
  void range_hasItsLastMillisecond() {
    TimeRange range = new PrometheusParameters(QueryParams.of("start", "1", "end", "2")).range();
    assertThat(range.getStartUnixNano()).isEqualTo(1_000_000_000);
    assertThat(range.getEndUnixNano()).isEqualTo(2_001_000_000);
    assertThat(new PrometheusParameters(QueryParams.of()).range())
        .isEqualTo(TimeRange.getDefaultInstance());
  }

  @ParameterizedTest
  @CsvSource({
    "job, job",
    "U__http_2e_method, http.method",
    "U__a__b, a_b",
    "U___1F600_, \uD83D\uDE00",
    "U__a_b, U__a_b",
    "U__a_123456_, U__a_123456_",
    "U__, ''"
  })
  void labelName_isUnescaped(String text, String name) {
    assertThat(PrometheusParameters.labelName(text)).isEqualTo(name);
  }
}
