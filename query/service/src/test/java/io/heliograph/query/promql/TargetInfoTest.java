package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.gauge;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Deployments change a service's resource; joins with it keep working. */
class TargetInfoTest {

  private static final String BY_VERSION =
      "sum by (service_version)"
          + " (busy * on (job, instance) group_left (service_version) target_info)";

  private final MetricQueries queries = new MetricQueries();

  @AfterEach
  void close() {
    queries.close();
  }

  private static List<KeyValue> version(String version) {
    return attributes(
        "service.name", "api", "service.instance.id", "pod-0", "service.version", version);
  }

  /** Sends a point each 15 s, the last one before the end. */
  private void send(List<KeyValue> resource, int from, int to, double value) {
    queries.send(
        resource,
        gauge(
            "busy",
            IntStream.iterate(from, ago -> ago > to, ago -> ago - 15)
                .mapToObj(ago -> point(ago, ago, value))
                .toArray(NumberDataPoint[]::new)));
  }

  @Test
  void deployment_replacesTheOldVersion() {
    send(version("1.0"), 300, 90, 3);
    send(version("1.1"), 90, 0, 4);
    assertThat(queries.runQuery(BY_VERSION, 91))
        .isEqualTo(Map.of("{service_version=\"1.0\"}", 3.0));
    for (int ago : List.of(90, 80, 0)) {
      assertThat(queries.runQuery(BY_VERSION, ago))
          .isEqualTo(Map.of("{service_version=\"1.1\"}", 4.0));
    }
    assertThat(queries.runQuery("target_info{service_version=\"1.0\"}")).isEmpty();
  }

  @Test
  void rolledBackDeployment_replacesTheNewVersion() {
    send(version("1.0"), 300, 200, 3);
    send(version("1.1"), 200, 90, 4);
    send(version("1.0"), 90, 0, 5);
    assertThat(queries.runQuery(BY_VERSION, 100))
        .isEqualTo(Map.of("{service_version=\"1.1\"}", 4.0));
    assertThat(queries.runQuery(BY_VERSION)).isEqualTo(Map.of("{service_version=\"1.0\"}", 5.0));
  }

  /** The old process sends its last point when the new one has begun. */
  @Test
  void versionsThatOverlap_areOneAtATime() {
    send(version("1.0"), 300, 60, 3);
    send(version("1.1"), 95, 0, 4);
    for (int ago = 95; ago >= 0; ago--) {
      assertThat(queries.runQuery("count by (service_version) (target_info)", ago))
          .isEqualTo(Map.of("{service_version=\"1.1\"}", 1.0));
    }
  }

  @Test
  void replicasWithoutInstance_areAllListed() {
    send(attributes("service.name", "api", "k8s.pod.name", "a"), 300, 0, 3);
    send(attributes("service.name", "api", "k8s.pod.name", "b"), 20, 0, 4);
    assertThat(queries.runQuery("sum(target_info)")).isEqualTo(Map.of("{}", 2.0));
    assertThat(queries.runQuery("sum(target_info)", 18)).isEqualTo(Map.of("{}", 2.0));
  }

  @Test
  void processWithoutInstance_isReplaced() {
    send(attributes("service.name", "api", "process.pid", "1"), 300, 90, 3);
    send(attributes("service.name", "api", "process.pid", "2"), 80, 0, 4);
    assertThat(queries.runQuery("count by (process_pid) (target_info)"))
        .isEqualTo(Map.of("{process_pid=\"2\"}", 1.0));
  }
}
