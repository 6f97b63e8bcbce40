package io.heliograph.query.promql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricNamesTest {

  @ParameterizedTest
  @CsvSource({
    "http.server.request.duration, s, false, false, http_server_request_duration_seconds",
    "process.cpu.time, s, true, false, process_cpu_time_seconds_total",
    "requests.total, '{request}', true, false, requests_total",
    "total.bytes, By, true, false, bytes_total",
    "system.cpu.utilization, 1, false, true, system_cpu_utilization_ratio",
    "queue.share, 1, false, false, queue_share",
    "disk.read, By/s, false, true, disk_read_bytes_per_second",
    "speed, km/h, false, true, speed_km_per_hour",
    "duration_seconds, s, false, false, duration_seconds",
    "a__b..c, '', false, true, a_b_c",
    "rule:level, '', false, true, rule:level",
    "2xx, '', true, false, _2xx_total"
  })
  void name_hasUnitAndKind(
      String name, String unit, boolean isCounter, boolean isGauge, String expected) {
    assertThat(MetricNames.of(name, unit, isCounter, isGauge)).isEqualTo(expected);
  }
}
