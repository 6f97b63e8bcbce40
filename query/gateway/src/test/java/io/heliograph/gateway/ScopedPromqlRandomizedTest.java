package io.heliograph.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random PromQL queries in a scope have the results of a tenant with only the visible series. They
 * read blocks and the head, and an unscoped query fills the caches first.
 */
@Tag("slow")
class ScopedPromqlRandomizedTest {

  private static final String REFERENCE = "reference";
  private static final long INTERVAL_NANOS = 15_000_000_000L;
  private static final int SAMPLES = 90;

  private final SplittableRandom random = Seeds.random("ScopedPromqlRandomizedTest");

  @Test
  void scopedQueries_matchATenantWithoutTheHiddenService(@TempDir Path directory) {
    try (GatewayFixture fixture = new GatewayFixture(directory)) {
      fill(fixture);
      RandomPromql expressions = new RandomPromql(random.nextLong());
      Channel scoped =
          fixture.channel(
              ServiceScope.HEADER, ServiceScope.of(List.of(), List.of("gate*")).encode());
      int queries = Rounds.of(300, 3_000);
      int withHiddenResults = 0;
      for (int i = 0; i < queries; i++) {
        long start = Telemetry.START_UNIX_NANOS + random.nextInt(SAMPLES) * INTERVAL_NANOS;
        QueryRequest request =
            QueryRequest.newBuilder()
                .setQuery(expressions.query())
                .setStartUnixNano(start)
                .setEndUnixNano(start + random.nextInt(40) * INTERVAL_NANOS)
                .setStepNanos(INTERVAL_NANOS)
                .build();

        Object expected = result(fixture.channel("x-scope-orgid", REFERENCE), request);
        withHiddenResults += result(fixture.channel(), request).equals(expected) ? 0 : 1;

        assertThat(result(scoped, request)).as("%s", request).isEqualTo(expected);
      }
      assertThat(withHiddenResults).isGreaterThan(queries / 2);
    }
  }

  private void fill(GatewayFixture fixture) {
    RandomMetrics visible = new RandomMetrics(random, "gateway");
    RandomMetrics hidden = new RandomMetrics(random, "ledger");
    for (int sample = 0; sample < SAMPLES; sample++) {
      long time = Telemetry.START_UNIX_NANOS + sample * INTERVAL_NANOS;
      MetricsData data = visible.next(time);
      fixture.send(Signal.METRICS, GatewayFixture.TENANT, hidden.next(time));
      fixture.send(Signal.METRICS, GatewayFixture.TENANT, data);
      fixture.send(Signal.METRICS, REFERENCE, data);
      if (sample == SAMPLES / 2) {
        fixture.tick();
        fixture.checkpoint();
      }
    }
    fixture.tick();
  }

  private static Object result(Channel channel, QueryRequest request) {
    try {
      return MetricServiceGrpc.newBlockingStub(channel).query(request).toBuilder()
          .clearStatistics()
          .build();
    } catch (StatusRuntimeException e) {
      return String.valueOf(e.getMessage());
    }
  }
}
