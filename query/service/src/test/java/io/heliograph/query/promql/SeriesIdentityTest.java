package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.counter;
import static io.heliograph.query.promql.MetricQueries.gauge;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.SeriesValues;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Series that would collide in Prometheus stay distinct. */
class SeriesIdentityTest {

  private final MetricQueries queries = new MetricQueries();

  @AfterEach
  void close() {
    queries.close();
  }

  /** A point each 30 s from five minutes ago, each greater by {@code rise}. */
  private static NumberDataPoint[] rising(long start, int later, int first, int rise) {
    return IntStream.rangeClosed(0, 9)
        .mapToObj(i -> point(start, 300 - 30 * i - later, first + i * rise))
        .toArray(NumberDataPoint[]::new);
  }

  private static List<KeyValue> pod(String name) {
    return attributes("service.name", "shop", "k8s.pod.name", name, "host.name", "node-" + name);
  }

  @Test
  void replicasWithoutInstance_haveADistinguishingLabel() {
    queries.send(pod("a"), counter("paid", rising(9000, 0, 970, 3)));
    queries.send(pod("b"), counter("paid", rising(5000, 0, 480, 2)));

    assertThat(queries.runQuery("paid_total"))
        .isEqualTo(
            Map.of(
                "{__name__=\"paid_total\", job=\"shop\", k8s_pod_name=\"a\"}", 997.0,
                "{__name__=\"paid_total\", job=\"shop\", k8s_pod_name=\"b\"}", 498.0));
    assertThat(queries.runQuery("sum(paid_total)")).isEqualTo(Map.of("{}", 1495.0));
    assertThat(queries.runQuery("count(paid_total)")).isEqualTo(Map.of("{}", 2.0));
    assertThat(queries.runQuery("sum(increase(paid_total[5m]))").get("{}"))
        .isCloseTo(50, within(1e-9));
  }

  /** A replica that comes later changes no label within a graph. */
  @Test
  void labels_areTheSameInAllOfARange() {
    queries.send(pod("a"), gauge("busy", rising(0, 0, 1, 0)));
    queries.send(pod("b"), gauge("busy", point(0, 40, 1), point(0, 10, 1)));
    long now = MetricQueries.nanos(0) / 1_000_000;
    List<SeriesValues> series =
        queries.runQuery("busy", EvaluationSteps.between(now - 240_000, now, 10_000));
    assertThat(series)
        .extracting(one -> one.labels().get("k8s_pod_name"))
        .containsExactly("a", "b");
    assertThat(queries.runQuery("busy", 100)).containsOnlyKeys("{__name__=\"busy\", job=\"shop\"}");
  }

  @Test
  void scopes_areDistinguishedByName() {
    List<KeyValue> process = attributes("service.name", "shop", "service.instance.id", "1");
    for (String library : List.of("netty", "spring")) {
      queries.send(
          process,
          InstrumentationScope.newBuilder().setName(library).setVersion("1").build(),
          counter("requests", rising(9000, 0, 100, library.equals("netty") ? 1 : 2)));
    }
    assertThat(queries.runQuery("sum by (otel_scope_name) (requests_total)"))
        .isEqualTo(
            Map.of("{otel_scope_name=\"netty\"}", 109.0, "{otel_scope_name=\"spring\"}", 118.0));
    assertThat(queries.runQuery("requests_total{otel_scope_name=\"netty\"}"))
        .containsOnlyKeys("{__name__=\"requests_total\", instance=\"1\", job=\"shop\"}");
    assertThat(queries.runQuery("sum(requests_total)")).isEqualTo(Map.of("{}", 227.0));
  }

  /** An attribute that changes only with a deployment is not a label, though there are others. */
  @Test
  void scopesAfterADeployment_areStillTheSameTwo() {
    for (String version : List.of("1", "2")) {
      int ago = version.equals("1") ? 200 : 100;
      for (String library : List.of("netty", "spring")) {
        queries.send(
            attributes(
                "service.name", "shop", "service.instance.id", "1", "service.version", version),
            InstrumentationScope.newBuilder().setName(library).build(),
            gauge("busy", point(0, ago, 1), point(0, ago - 30, 2)));
      }
    }
    assertThat(queries.runQuery("busy"))
        .containsOnlyKeys(
            "{__name__=\"busy\", instance=\"1\", job=\"shop\", otel_scope_name=\"netty\"}",
            "{__name__=\"busy\", instance=\"1\", job=\"shop\", otel_scope_name=\"spring\"}");
    assertThat(queries.runQuery("sum(busy)")).isEqualTo(Map.of("{}", 4.0));
  }

  /** These two differ only in their start time. */
  @Test
  void countersOfOneIdentity_addUp() {
    List<KeyValue> process = attributes("service.name", "shop");
    queries.send(process, counter("free", rising(9000, 0, 970, 3)));
    queries.send(process, counter("free", rising(5000, 15, 480, 2)));

    assertThat(queries.runQuery("free_total"))
        .isEqualTo(Map.of("{__name__=\"free_total\", job=\"shop\"}", 1495.0));
    for (String range : List.of("[5m]", "[2m]", "[1h]")) {
      double seconds = range.equals("[2m]") ? 120 : 300;
      assertThat(queries.runQuery("sum(increase(free_total" + range + "))").get("{}"))
          .as(range)
          .isCloseTo(seconds / 6, within(6.0));
    }
    assertThat(queries.runQuery("resets(free_total[5m])")).containsValue(0.0);
  }

  /** A counter whose start time is recalculated on every export is still one counter. */
  @Test
  void counterWithInexactStart_isOneSeries() {
    queries.send(
        attributes("service.name", "shop"),
        counter(
            "up",
            IntStream.rangeClosed(0, 9)
                .mapToObj(i -> point(9000 + i % 3, 300 - 30 * i, i))
                .toArray(NumberDataPoint[]::new)));
    assertThat(queries.runQuery("up_total")).containsValue(9.0);
    assertThat(queries.runQuery("increase(up_total[5m])").values().iterator().next())
        .isCloseTo(9, within(1.5));
  }

  @Test
  void deployment_continuesTheSameSeries() {
    queries.send(
        attributes("service.name", "api", "service.instance.id", "0", "service.version", "1"),
        gauge("busy", point(0, 120, 3), point(0, 105, 3)));
    queries.send(
        attributes("service.name", "api", "service.instance.id", "0", "service.version", "2"),
        gauge("busy", point(0, 90, 4), point(0, 75, 4)));
    assertThat(queries.runQuery("busy"))
        .isEqualTo(Map.of("{__name__=\"busy\", instance=\"0\", job=\"api\"}", 4.0));
    assertThat(queries.runQuery("sum by (service_version) (busy)"))
        .isEqualTo(Map.of("{service_version=\"2\"}", 4.0));
    assertThat(queries.runQuery("sum by (service_version) (busy)", 100))
        .isEqualTo(Map.of("{service_version=\"1\"}", 3.0));
    assertThat(queries.runQuery("sum by (service_version) (count_over_time(busy[5m]))"))
        .isEqualTo(Map.of("{service_version=\"1\"}", 2.0, "{service_version=\"2\"}", 2.0));
  }

  private void sendSold() {
    for (int till = 1; till <= 3; till++) {
      String environment = till < 3 ? "prod" : "test";
      queries.send(
          attributes(
              "service.name",
              "till",
              "service.instance.id",
              "" + till,
              "deployment.environment.name",
              environment),
          counter("sold", point(600, 10, 10 * till)),
          counter("tried", point(600, 10, 20 * till)));
    }
  }

  @Test
  void attributesOfResources_groupAsTheySelect() {
    sendSold();
    Map<String, Double> sold =
        Map.of(
            "{deployment_environment_name=\"prod\"}", 30.0,
            "{deployment_environment_name=\"test\"}", 30.0);
    String by = " by (deployment_environment_name) ";
    assertThat(queries.runQuery("sum" + by + "(sold_total)")).isEqualTo(sold);
    assertThat(queries.runQuery("sum" + by + "(sum without (instance) (sold_total))"))
        .isEqualTo(sold);
    assertThat(queries.runQuery("sum" + by + "(sold_total * 2 - sold_total)")).isEqualTo(sold);
    assertThat(
            queries.runQuery(
                "sum"
                    + by
                    + "(sold_total) / on (deployment_environment_name) sum"
                    + by
                    + "(tried_total)"))
        .containsValue(0.5)
        .hasSize(2);
    assertThat(
            queries.runQuery(
                "sum by (env) (label_replace(sold_total, \"env\", \"$1\", \"deployment_environment_name\", \"(.*)\"))"))
        .isEqualTo(Map.of("{env=\"prod\"}", 30.0, "{env=\"test\"}", 30.0));
    assertThat(queries.runQuery("sum by (\"deployment.environment.name\") (sold_total)"))
        .hasSize(2);
    assertThat(queries.runQuery("sold_total{instance=\"1\"} / sum" + by + "(sold_total)"))
        .isEmpty();
    assertThat(queries.runQuery("sold_total{instance=\"1\"}"))
        .containsOnlyKeys("{__name__=\"sold_total\", instance=\"1\", job=\"till\"}");
    assertThat(queries.runQuery("sum without (instance) (sold_total)"))
        .isEqualTo(Map.of("{job=\"till\"}", 60.0));
  }
}
