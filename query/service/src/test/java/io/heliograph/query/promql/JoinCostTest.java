package io.heliograph.query.promql;

import static io.heliograph.query.promql.MetricQueries.attributes;
import static io.heliograph.query.promql.MetricQueries.counter;
import static io.heliograph.query.promql.MetricQueries.gauge;
import static io.heliograph.query.promql.MetricQueries.point;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.series.OneStore;
import io.heliograph.storage.budget.SearchBudget;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the series that joins read among 40 pods, of which each node has 4. */
class JoinCostTest {

  @AutoClose private final MetricQueries cluster = new MetricQueries();

  @BeforeEach
  void fill() {
    for (int i = 0; i < 40; i++) {
      String pod = "p" + i;
      cluster.send(
          attributes("service.name", "app", "service.instance.id", pod, "pod", pod),
          gauge("rss", point(0, 0, 2)),
          gauge("info", point(0, 0, 1, "node", "n" + i / 4)),
          counter("cpu", point(90, 30, 1), point(90, 0, 2)));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          rss{pod='p7'} * on (pod) group_left (node) info                        |  1 |  2
          info * on (pod) group_right (node) rss{pod='p7'}                       |  1 |  2
          rate(cpu_total[1m]) * on (pod) group_left info{node='n1'}              |  4 |  8
          rss{pod='p7'} / ignoring (node) info                                   |  1 |  2
          sum by (pod) (rss{pod=~'p1.'}) / sum by (pod) (cpu_total)              | 10 | 20
          rss{pod='p7'} * on (pod) topk by (pod) (1, max by (pod, node) (info))  |  1 |  2
          rss{pod='p7'} and on (pod) info == 1                                   |  1 |  2
          rss and on (pod) info{node='n1'}                                       |  4 |  8
          rss{pod='p7'} unless on (pod) info == 0                                |  1 |  2
          rss unless on (pod) info{node='n1'}                                    | 36 | 44
          rss{pod='p7'} or on (pod) info                                         | 40 | 41
          rss{pod='p7'} * on (pod) fill (0) info                                 | 40 | 41
          rss{pod='p7'} * on (pod) group_left sum without (pod, node, instance) (info) |  0 | 41
          """)
  void secondSide_readsOnlySeriesThatCanMatch(String query, int results, int read) {
    RandomJoins.Outcome outcome = evaluate(query);

    assertThat(outcome.result()).hasSize(results);
    assertThat(outcome.series()).isEqualTo(read);
  }

  @Test
  void duplicates_ofAnUnmatchedPod_fail() {
    sendInfo("p9", 0);

    for (String query :
        List.of(
            "rss{pod='p7'} * on (pod) group_left info",
            "rss{pod!='p9'} * on (pod) group_left info{pod='p9'}")) {
      assertThat(evaluate(query).result().getFirst())
          .contains("found duplicate series for the match group {pod=\"p9\"}");
    }
  }

  @Test
  void duplicates_thatAnAggregationRemoves_areNotRead() {
    sendInfo("p9", 0);

    assertThat(evaluate("rss{pod='p7'} * on (pod) max by (pod) (info)").series()).isEqualTo(2);
  }

  @Test
  void rate_ofAnUnmatchedGauge_keepsItsInfo() {
    sendInfo("other", 30);
    sendInfo("other", 0);

    assertThat(evaluate("rss{pod='p7'} and on (pod) rate(info[1m])").annotations())
        .singleElement()
        .asString()
        .contains("might not be a counter");
  }

  /** Each series that is selected takes memory for its labels, whether or not it is read. */
  @Test
  void largeSide_decodesOnlyTheTargetsThatCanMatch() {
    sendPools();
    long memory = 200_000;

    assertThat(evaluate("pool * on (pod) group_left rss{pod='p7'}", memory).result()).hasSize(50);
    assertThatThrownBy(() -> evaluate("rss{pod='p7'} * on (pod, id) pool", memory))
        .as("the search for duplicates needs all targets")
        .isInstanceOf(CapacityExceededException.class);
  }

  @Test
  void largeSide_stillEndsASeriesWhereItsSuccessorBegins() {
    sendPools();
    cluster.send(
        attributes("service.name", "db", "service.instance.id", "0", "pod", "p8"),
        gauge("pool", point(0, 200, 1), point(0, 170, 1)));
    cluster.send(
        attributes("service.name", "db", "service.instance.id", "0", "pod", "next"),
        gauge("pool", point(0, 140, 1), point(0, 110, 1)));

    assertThat(evaluate("pool * on (pod) group_left rss{pod='p8'}").result())
        .hasSize(50)
        .noneMatch(series -> series.contains("job=\"db\""));
  }

  /** The unrestricted query comes first each time, so the team's must not find it in a cache. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          rss{pod='p7'} * on (pod) group_left (node) info | 1
          info * on (pod) group_right (node) rss{pod='p7'} | 1
          pool * on (pod) group_left rss{pod='p7'}         | 0
          rss and on (pod) info{node='hidden'}             | 0
          rss unless on (pod) info{node='hidden'}          | 40
          """)
  void join_ofATeam_neitherMatchesNorReportsHiddenSeries(String query, int results) {
    sendPools();
    cluster.send(
        attributes("service.name", "other", "service.instance.id", "0"),
        gauge("info", point(0, 0, 1, "pod", "p7", "node", "hidden")));
    TenantScope team =
        new TenantScope(MetricQueries.TENANT, ServiceScope.of(List.of("a"), List.of("app")));

    List<String> unrestricted = evaluate(query).result();

    assertThat(evaluate(query, team, 1L << 30).result())
        .hasSize(results)
        .isNotEqualTo(unrestricted)
        .allMatch(series -> series.contains("job=\"app\"") && !series.contains("hidden"));
  }

  /** The job has characters that a regular expression must escape. */
  private void sendPools() {
    for (int i = 0; i < 40; i++) {
      String pod = "p" + i;
      cluster.send(
          attributes("service.name", "a|p.p", "service.instance.id", pod),
          gauge(
              "pool",
              IntStream.range(0, 50)
                  .mapToObj(id -> point(0, 0, 1, "pod", pod, "id", "" + id))
                  .toArray(NumberDataPoint[]::new)));
    }
  }

  private void sendInfo(String pod, int secondsAgo) {
    cluster.send(List.of(), gauge("info", point(0, secondsAgo, 1, "pod", pod, "node", "new")));
  }

  private RandomJoins.Outcome evaluate(String query) {
    return evaluate(query, 1L << 30);
  }

  private RandomJoins.Outcome evaluate(String query, long memoryBytes) {
    return evaluate(query, TenantScope.all(MetricQueries.TENANT), memoryBytes);
  }

  private RandomJoins.Outcome evaluate(String query, TenantScope scope, long memoryBytes) {
    SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(memoryBytes), () -> 0);
    Call call = new Call(scope, budget);
    return RandomJoins.evaluate(query, new ShardedSeries(OneStore.metrics(cluster.store), call));
  }
}
