package io.heliograph.bench.race;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class ResultValuesTest {

  private static final RaceQuery RANGE = new RaceQuery("", "", 15);
  private static final RaceQuery SEARCH = new RaceQuery("", "", RaceQuery.SEARCH);

  private static final String TEMPO_SERIES =
      """
      {"series": [{
        "labels": [{"key": "span.code", "value": {"intValue": "503"}},
                   {"key": "name", "value": {"stringValue": "GET"}},
                   {"key": "p", "value": {"doubleValue": 0.9}}],
        "samples": [{"timestampMs": "15000", "value": 2}, {"timestampMs": "30000", "value": 0},
                    {"timestampMs": "45000", "value": 4}]}]}
      """;

  @Test
  void tempoSeries_equalRowsWithTheStartOfEachStep() throws IOException {
    String rows =
        """
        {"t": "1970-01-01T00:00:00Z", "name": "GET", "code": "503", "value": 2}
        {"t": "1970-01-01T00:00:30Z", "name": "GET", "code": "503", "value": 4}
        """;

    assertThat(difference(RANGE, TEMPO_SERIES, rows)).isEqualTo(new ResultDifference(2, 0, 0));
  }

  @Test
  void otherValueAndOtherLabel_areDifferences() throws IOException {
    String rows =
        """
        {"t": "1970-01-01T00:00:00Z", "name": "GET", "code": "503", "value": 1}
        {"t": "1970-01-01T00:00:30Z", "name": "GET", "code": "504", "value": 4}
        """;

    assertThat(difference(RANGE, TEMPO_SERIES, rows)).isEqualTo(new ResultDifference(1, 2, 0.5));
  }

  @Test
  void lokiSeries_equalRowsWithTheSeverity() throws IOException {
    String loki =
        """
        {"data": {"result": [{"metric": {"detected_level": "warn"}, "values": [[15, "7"]]}]}}
        """;
    String rows =
        """
        {"_time": "1970-01-01T00:00:00Z", "severity_text": "WARN", "value": "7"}
        """;

    assertThat(difference(RANGE, loki, rows)).isEqualTo(new ResultDifference(1, 0, 0));
  }

  @Test
  void logRecords_areComparedByTheirNanosecond() throws IOException {
    String loki =
        """
        {"data": {"result": [{"stream": {}, "values": [["1000000001", "a"], ["1000000002", "b"]]}]}}
        """;
    String rows =
        """
        {"time": "1970-01-01T00:00:01.000000001Z", "body": "a"}
        {"time": "1970-01-01T00:00:01.000000003Z", "body": "c"}
        """;

    assertThat(difference(SEARCH, loki, rows)).isEqualTo(new ResultDifference(1, 2, 0));
  }

  @Test
  void traces_areComparedByTheirId() throws IOException {
    String tempo = "{\"traces\": [{\"traceID\": \"a1\"}, {\"traceID\": \"b2\"}]}";

    assertThat(difference(SEARCH, tempo, "{\"trace_id\": \"00a1\"}"))
        .isEqualTo(new ResultDifference(1, 1, 0));
  }

  @Test
  void topk_mayChooseAnotherSeriesOnlyInATieForTheLastPlace() throws IOException {
    RaceQuery topk = new RaceQuery("", "topk(2, x)", RaceQuery.INSTANT);
    String loki =
        """
        {"data": {"result": [{"metric": {"pod": "a"}, "value": [60, "9"]},
                             {"metric": {"pod": "b"}, "value": [60, "5"]}]}}
        """;
    String rows = "{\"pod\": \"%s\", \"value\": 9} {\"pod\": \"%s\", \"value\": 5}";

    assertThat(difference(topk, loki, rows.formatted("a", "c")).unmatched()).isZero();
    assertThat(difference(topk, loki, rows.formatted("c", "b")).unmatched()).isEqualTo(2);
  }

  @Test
  void onlyAnEstimatedPercentile_mayDiffer() {
    RaceQuery estimate = new RaceQuery("", "", "", "SELECT quantile(0.9)(duration)", 15);
    RaceQuery exact = new RaceQuery("", "", "", "SELECT quantileExact(0.9)(duration)", 15);

    assertThat(FleetValues.isEqual(estimate, new ResultDifference(1, 0, 0.09))).isTrue();
    assertThat(FleetValues.isEqual(estimate, new ResultDifference(1, 0, 0.1))).isFalse();
    assertThat(FleetValues.isEqual(exact, new ResultDifference(1, 0, 1e-6))).isFalse();
    assertThat(FleetValues.isEqual(exact, new ResultDifference(1, 1, 0))).isFalse();
  }

  private static ResultDifference difference(RaceQuery query, String ours, String rows)
      throws IOException {
    return ResultDifference.of(
        ResultValues.ofHeliograph(query, ours.getBytes(UTF_8)),
        ResultValues.ofPeer(query, rows.getBytes(UTF_8)));
  }
}
