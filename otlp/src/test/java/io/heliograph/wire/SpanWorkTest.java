package io.heliograph.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.wire.trace.SpanWork;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpanWorkTest {

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          2, GET /healthz, PROBE
          2, GET /api/v1/health, PROBE
          2, GET /actuator/health/readiness, PROBE
          2, /grpc.health.v1.Health/Check, PROBE
          2, GET /metrics, PROBE
          2, POST /v1/metrics, REQUEST
          2, GET /orders/ready, REQUEST
          2, GET /patients/{id}/health, REQUEST
          2, GET /health/records, REQUEST
          3, GET /healthz, NONE
          5, receive orders, POLL
          5, orders receive, POLL
          5, process receive, MESSAGE
          5, run/tasks.poll, MESSAGE
          1, GET /healthz, RUN
          """)
  void name_and_kind_classify_a_root_span(int kind, String name, SpanWork work) {
    assertThat(SpanWork.named(kind, true, name)).isEqualTo(work);
  }

  @ParameterizedTest
  @CsvSource({
    "Cache.refresh, true",
    "renew-lease, true",
    "Heartbeat.send, true",
    "Index.refresh, false"
  })
  void name_suggests_housekeeping(String name, boolean isHousekeeping) {
    assertThat(SpanWork.isHousekeeping(name)).isEqualTo(isHousekeeping);
  }
}
