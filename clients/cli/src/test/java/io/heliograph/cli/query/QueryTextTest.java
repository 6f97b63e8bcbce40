package io.heliograph.cli.query;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.TimeRange;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the classification of query strings that users enter. */
class QueryTextTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "{}; true; false",
        "{app=\"x\"} |= \"a(b\"; true; false",
        "{ app =~ \"x\" }; true; false",
        "sum by (app) (rate({app=\"x\"}[5m])); true; true",
        "count_over_time({}[1m]); true; true",
        "refused; false; false",
        "body:{\"app\":1}; false; false",
        "\"a = {\"; false; false"
      })
  void logql_is_detected_by_its_selector(String text, boolean isLogql, boolean isMetricQuery) {
    assertThat(LogQueryInput.isLogql(text)).isEqualTo(isLogql);
    if (isLogql) {
      assertThat(LogQueryInput.isMetricQuery(text)).isEqualTo(isMetricQuery);
    }
  }

  private static SearchTracesRequest request(String... words) {
    SearchTracesRequest.Builder request = SearchTracesRequest.newBuilder();
    TraceQueryInput.addTo(request, List.of(words));
    return request.build();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{ status = error }", " ({} && {}) | count() > 2", "{}"})
  void traceql_is_sent_unchanged(String text) {
    assertThat(request(text)).isEqualTo(SearchTracesRequest.newBuilder().setQuery(text).build());
  }

  @Test
  void words_are_conditions_on_one_span() {
    String filter =
        TextFormat.printer()
            .emittingSingleLine(true)
            .printToString(request("a.b", "status=error", "code=500"));

    assertThat(filter)
        .contains(
            "intrinsic: \"name\" comparison: COMPARISON_MATCHES value { string_value: \"(?i).*\\\\Qa.b\\\\E.*\" }")
        .contains(
            "intrinsic: \"status\" comparison: COMPARISON_EQUAL value { string_value: \"error\" }")
        .contains(
            "attribute: \"code\" comparison: COMPARISON_EQUAL value { string_value: \"500\" }")
        .contains("intrinsic: \"status_message\" comparison: COMPARISON_MATCHES")
        .contains("attribute: \"exception.type\" comparison: COMPARISON_MATCHES")
        .contains("attribute: \"code\" comparison: COMPARISON_EQUAL value { double_value: 500");
    assertThat(request()).isEqualTo(SearchTracesRequest.getDefaultInstance());
  }

  @ParameterizedTest
  @CsvSource({
    "0af7651916cd43dd8448eb211c80319c, TRACE",
    "0-4711-3, LOG_RECORD",
    "up, SERIES",
    "{job=\"0-4711-3\"}, SERIES"
  })
  void correlation_selects_its_start_by_the_form_of_the_argument(String text, Correlated kind) {
    assertThat(Correlated.of(text)).isEqualTo(kind);
  }

  @Test
  void step_limits_the_number_of_values() {
    TimeRange hour =
        TimeRange.newBuilder().setStartUnixNano(1).setEndUnixNano(3_600_000_000_001L).build();

    assertThat(QuerySteps.nanos(hour, 61)).isEqualTo(60_000_000_000L);
    assertThat(QuerySteps.nanos(hour, 60)).isEqualTo(62_000_000_000L);
    assertThat(QuerySteps.nanos(TimeRange.getDefaultInstance(), 60)).isEqualTo(1_000_000_000L);
  }
}
