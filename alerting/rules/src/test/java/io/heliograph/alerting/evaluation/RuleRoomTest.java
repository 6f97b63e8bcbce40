package io.heliograph.alerting.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.query.RuleMemory;
import io.heliograph.alerting.query.SeriesAccess;
import java.util.List;
import org.junit.jupiter.api.Test;

class RuleRoomTest {
  private final MemoryPorts memory = new MemoryPorts();
  private long limitBytes = 20_000;
  private long totalBytes;

  private GroupEvaluation group(String rule, int series) {
    for (int i = 0; i < series; i++) {
      memory.put("up{host=\"%d\"} 1 1 1 1".formatted(i));
    }
    RulePorts ports = memory.ports();
    SeriesAccess limited =
        new SeriesAccess() {
          @Override
          public Reading begin() {
            return ports.series().begin();
          }

          @Override
          public RuleMemory newMemory() {
            return new RuleMemory() {
              private long used;

              @Override
              public void use(long bytes) {
                totalBytes += bytes - used;
                used = bytes;
              }

              @Override
              public boolean tryUse(long bytes) {
                return bytes <= Math.max(used, limitBytes);
              }
            };
          }
        };
    return new GroupEvaluation(
        MemoryPorts.groups("groups:\n- name: g\n  rules:\n  - " + rule).getFirst(),
        new RulePorts(limited, ports.results(), ports.watermark(), ports.alerts(), ports.clock()),
        MemoryPorts.SETTINGS,
        true);
  }

  private static RuleStatus evaluate(GroupEvaluation group, int minute) {
    group.evaluate(minute * 60_000L);
    return group.status().rules().getFirst();
  }

  @Test
  void alertsThatFit_fire_andNeverResolveForLackOfMemory() {
    GroupEvaluation group = group("{alert: A, expr: up}", 20);

    RuleStatus first = evaluate(group, 1);
    List<Alert> firing = first.alerts();
    assertThat(firing).hasSizeBetween(2, 10).allMatch(Alert::isFiring);
    assertThat(first.limited()).isPresent();
    assertThat(first.error()).contains((20 - firing.size()) + " of the rule's 20 results");

    limitBytes = 0;
    assertThat(evaluate(group, 2).alerts()).isEqualTo(firing);

    limitBytes = 1 << 20;
    RuleStatus last = evaluate(group, 3);
    assertThat(last.alerts()).hasSize(20);
    assertThat(last.limited()).isEmpty();
  }

  @Test
  void annotationsCount_andEachRuleCanHaveOneAlert() {
    limitBytes = 0;
    assertThat(evaluate(group("{alert: A, expr: up}", 3), 1).alerts()).hasSize(1);

    limitBytes = 20_000;
    String large = "{alert: B, expr: up, annotations: {a: '{{ printf \"%9999d\" 1 }}'}}";
    assertThat(evaluate(group(large, 0), 1).alerts()).isEmpty();
  }

  @Test
  void alertsOfARemovedRule_countUntilTheyAreReleased() {
    GroupEvaluation group = group("{alert: A, expr: up}", 3);
    var _ = evaluate(group, 1);
    group.release();
    assertThat(totalBytes).isZero();

    Runnable release = group.endAlerts();
    assertThat(totalBytes).isGreaterThan(10_000);
    release.run();
    assertThat(totalBytes).isZero();
  }

  @Test
  void recordingRule_recordsAllOrNothing() {
    RuleStatus status = evaluate(group("{record: 'a:up', expr: up}", 100), 1);

    assertThat(status.limited()).isPresent();
    assertThat(status.error()).contains("100 series do not fit", "It records nothing");
  }
}
