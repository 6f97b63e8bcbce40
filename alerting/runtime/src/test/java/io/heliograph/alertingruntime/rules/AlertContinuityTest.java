package io.heliograph.alertingruntime.rules;

import static io.heliograph.alertingruntime.rules.RuleFixture.above;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.AlertUnusual;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Alerts of PromQL rules while replicas come and go, and while data is incomplete. */
class AlertContinuityTest {

  private RuleFixture server;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    server = new RuleFixture(directory);
  }

  @AfterEach
  void close() {
    server.close();
  }

  private RuleFixture.Live queueRule(long forSeconds) {
    return server.start(
        above("promql", "queue", 100, 10).setForNanos(Duration.ofSeconds(forSeconds).toNanos()));
  }

  /** Sends the pods' values and evaluates every 10 s; returns the distinct lists of alerts. */
  private List<List<String>> run(
      RuleFixture.Live rule, long from, long to, Map<String, Integer> pods) {
    List<List<String>> states = new ArrayList<>();
    for (long now = from; now < to; now += 10) {
      server.at(now);
      pods.forEach(server::queue);
      states.add(rule.evaluate());
    }
    return states.stream().distinct().toList();
  }

  @Test
  void replicaThatComesAndGoes_neitherRestartsForNorResolves() {
    RuleFixture.Live rule = queueRule(60);
    List<String> pending = List.of("pending job=shop 500.0");
    List<String> firing = List.of("firing job=shop 500.0");
    assertThat(run(rule, 0, 30, Map.of("a", 500))).containsExactly(pending);
    assertThat(run(rule, 30, 60, Map.of("a", 500, "b", 0))).containsExactly(pending);
    assertThat(run(rule, 60, 90, Map.of("a", 500, "b", 0))).containsExactly(firing);
    assertThat(run(rule, 90, 500, Map.of("a", 500))).containsExactly(firing);
    assertThat(run(rule, 500, 530, Map.of("a", 500, "c", 0))).containsExactly(firing);
    assertThat(run(rule, 530, 540, Map.of("a", 0, "c", 0))).containsExactly(List.of());
  }

  @Test
  void newReplicaAboveTheThreshold_isAnAlertOfItsOwn() {
    RuleFixture.Live rule = queueRule(20);
    var _ = run(rule, 0, 30, Map.of("b", 500));
    assertThat(run(rule, 30, 40, Map.of("a", 500, "b", 900)).getFirst())
        .containsExactlyInAnyOrder(
            "firing job=shop 900.0", "pending job=shop k8s_pod_name=a 500.0");
  }

  @Test
  void replicaThatLeaves_resolvesOnlyItsOwnAlert() {
    RuleFixture.Live rule = queueRule(0);
    String a = "firing job=shop k8s_pod_name=a 500.0";
    String b = "firing job=shop k8s_pod_name=b 500.0";
    assertThat(run(rule, 0, 30, Map.of("a", 500, "b", 500))).containsExactly(List.of(a, b));
    assertThat(run(rule, 30, 500, Map.of("b", 500))).containsExactly(List.of(a, b), List.of(b));
  }

  @Test
  void seriesWithAnotherAttribute_isAnotherAlert() {
    RuleFixture.Live rule = queueRule(0);
    var _ = run(rule, 0, 10, Map.of("a", 500));
    server.at(10);
    server.queue("a", 0);
    server.queue("a", 500, Map.of("topic", "orders"));
    assertThat(rule.evaluate()).containsExactly("firing job=shop topic=orders 500.0");
  }

  @Test
  void secondReplica_doesNotResolveAnAnomaly() {
    for (long now = 0; now < 86_400; now += 240) {
      server.at(now);
      server.queue("a", 10);
    }
    RuleFixture.Live rule =
        server.start(
            above("promql", "queue", 0, 10)
                .clearThreshold()
                .setUnusual(AlertUnusual.getDefaultInstance()));
    List<String> firing = List.of("firing job=shop 500.0");
    assertThat(run(rule, 86_400, 86_430, Map.of("a", 500))).containsExactly(firing);
    assertThat(run(rule, 86_430, 86_500, Map.of("a", 500, "b", 10))).containsExactly(firing);
  }

  @Test
  void gap_resolvesNoAlert_andFiresNoPendingOne() {
    RuleFixture.Live firing = queueRule(0);
    RuleFixture.Live pending = queueRule(600);
    var _ = run(firing, 0, 10, Map.of("a", 500));
    var _ = pending.evaluate();
    server.lose(5, 1_000);

    assertThat(run(firing, 10, 500, Map.of())).containsExactly(List.of("firing job=shop 500.0"));
    assertThat(firing.error()).startsWith("incomplete data: ").contains("lost at 5");
    assertThat(run(pending, 500, 700, Map.of()))
        .containsExactly(List.of("pending job=shop 500.0"), List.of());
    assertThat(run(firing, 2_000, 2_010, Map.of("a", 0))).containsExactly(List.of());
    assertThat(firing.error()).isEmpty();
  }

  @Test
  void lastingGap_letsNewAlertsFireAndResolve_andHoldsOldOnesForADay() {
    RuleFixture.Live rule = queueRule(0);
    var _ = run(rule, 0, 10, Map.of("a", 500));
    server.lose(5, 1_000_000);
    assertThat(run(rule, 80_000, 80_010, Map.of()))
        .containsExactly(List.of("firing job=shop 500.0"));
    assertThat(run(rule, 90_000, 90_010, Map.of())).containsExactly(List.of());

    assertThat(run(rule, 90_010, 90_030, Map.of("a", 700)))
        .containsExactly(List.of("firing job=shop 700.0"));
    assertThat(run(rule, 90_030, 90_040, Map.of("a", 0))).containsExactly(List.of());
  }
}
