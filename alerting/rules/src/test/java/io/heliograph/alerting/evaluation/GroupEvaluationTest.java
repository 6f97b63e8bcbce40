package io.heliograph.alerting.evaluation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Recorded series and alert transitions of rule groups. Times are in minutes. */
class GroupEvaluationTest {

  private final MemoryPorts memory = new MemoryPorts();

  private GroupEvaluation group(String fields) {
    return new GroupEvaluation(
        MemoryPorts.groups("groups:\n- name: g\n" + fields.indent(2)).getFirst(),
        memory.ports(),
        MemoryPorts.SETTINGS,
        true);
  }

  private static void evaluate(GroupEvaluation group, int minute) {
    group.evaluate(minute * 60_000L);
  }

  /** The phases of all alerts of the first rule after each minute. */
  private static List<String> phases(GroupEvaluation group, int from, int to) {
    return IntStream.rangeClosed(from, to)
        .mapToObj(minute -> {
          evaluate(group, minute);
          return group.status().rules().getFirst().alerts().stream()
              .map(alert -> alert.phase().text())
              .collect(Collectors.joining(","));
        })
        .toList();
  }

  private static String error(GroupEvaluation group, int rule) {
    return group.status().rules().get(rule).error();
  }

  @Test
  void recording_hasNameAndLabelsOfTheRule_andEndsWithItsSeries() {
    memory.put("up{job=\"a\",host=\"x\"} 1 1 stale");
    memory.put("up{job=\"b\",host=\"y\"} 2 2 2");
    GroupEvaluation group =
        group("rules:\n- {record: 'job:up', expr: up, labels: {host: '', team: t}}\n");

    evaluate(group, 1);
    evaluate(group, 2);

    assertThat(memory.at("job:up{job=\"a\",team=\"t\"}", 1)).isEqualTo("1.0");
    assertThat(memory.at("job:up{job=\"a\",team=\"t\"}", 2)).isEqualTo("end");
    assertThat(memory.at("job:up{job=\"b\",team=\"t\"}", 2)).isEqualTo("2.0");
  }

  @Test
  void alert_thatBeganWhileTheClockWasAhead_firesAfterItsDuration() {
    GroupEvaluation group = group("rules:\n- {alert: A, expr: vector(1), for: 2m}\n");
    assertThat(phases(group, 1_000, 1_000)).containsExactly("pending");

    assertThat(phases(group, 500, 502)).containsExactly("pending", "pending", "firing");
    assertThat(phases(group, 1, 2)).containsExactly("firing", "firing");
  }

  @Test
  void alerts_ofSeriesWithLongLabels_areShortAndDistinct() {
    String note = "x".repeat(40_000);
    memory.put("up{job=\"a\",note=\"%s1\"} 1".formatted(note));
    memory.put("up{job=\"a\",note=\"%s2\"} 1".formatted(note));
    GroupEvaluation group =
        group("rules:\n- {alert: A, expr: up, annotations: {summary: '{{ $labels.note }}'}}\n");

    evaluate(group, 0);

    assertThat(group.status().rules().getFirst().alerts())
        .hasSize(2)
        .allSatisfy(alert -> {
          assertThat(alert.labels().get("job")).isEqualTo("a");
          assertThat(alert.labels().get("note")).hasSizeBetween(16_000, 16_384).endsWith("x…");
          assertThat(alert.annotations().get("summary")).hasSize(16_384);
        });
  }

  @Test
  void rule_seesResultsOfEarlierRulesInTheSameEvaluation() {
    memory.put("up 3 4 stale");
    GroupEvaluation group =
        group(
            """
            rules:
            - {record: a, expr: up}
            - {record: b, expr: a + 1}
            - {alert: C, expr: b > 4}
            """);

    evaluate(group, 1);
    assertThat(memory.at("b", 1)).isEqualTo("5.0");
    assertThat(memory.at("ALERTS{alertname=\"C\",alertstate=\"firing\"}", 1)).isEqualTo("1.0");

    evaluate(group, 2);
    assertThat(memory.at("b", 2)).isEqualTo("end");
    assertThat(memory.at("ALERTS{alertname=\"C\",alertstate=\"firing\"}", 2)).isEqualTo("end");
  }

  @Test
  void queryOffset_shiftsTheQueryAndResultTimestamps() {
    memory.put("up 1 2 3 4");
    GroupEvaluation group = group("query_offset: 2m\nrules:\n- {record: a, expr: up}\n");

    evaluate(group, 3);

    assertThat(memory.at("a", 1)).isEqualTo("2.0");
    assertThat(memory.at("a", 3)).isEqualTo("-");
  }

  @Test
  void alert_isPending_thenFires_thenIsResolvedAndForgotten() {
    memory.put("up 0 0 0 0 1x20");
    GroupEvaluation group = group("rules:\n- {alert: Down, expr: up == 0, for: 2m}\n");

    assertThat(phases(group, 0, 4))
        .containsExactly("pending", "pending", "firing", "firing", "inactive");
    assertThat(phases(group, 5, 20)).startsWith("inactive").endsWith("inactive", "").hasSize(16);
    assertThat(memory.at("ALERTS{alertname=\"Down\",alertstate=\"pending\"}", 2)).isEqualTo("end");
    assertThat(memory.at("ALERTS{alertname=\"Down\",alertstate=\"firing\"}", 3)).isEqualTo("1.0");
    assertThat(memory.at("ALERTS_FOR_STATE{alertname=\"Down\"}", 3)).isEqualTo("0.0");
    assertThat(memory.at("ALERTS_FOR_STATE{alertname=\"Down\"}", 4)).isEqualTo("end");
  }

  @Test
  void pendingAlert_withoutResult_isRemovedImmediately() {
    memory.put("up 0 1 0 0 0");
    GroupEvaluation group = group("rules:\n- {alert: Down, expr: up == 0, for: 2m}\n");

    assertThat(phases(group, 0, 4)).containsExactly("pending", "", "pending", "pending", "firing");
  }

  @Test
  void firingAlert_continuesDuringKeepFiringFor() {
    memory.put("up 0 1 1 0 1 1 1 1");
    GroupEvaluation group = group("rules:\n- {alert: Down, expr: up == 0, keep_firing_for: 3m}\n");

    assertThat(phases(group, 0, 7))
        .containsExactly(
            "firing", "firing", "firing", "firing", "firing", "firing", "firing", "inactive");
  }

  @Test
  void resolvedAlert_thatFiresAgain_startsOver() {
    memory.put("up 0 0 1 0 0");
    GroupEvaluation group = group("rules:\n- {alert: Down, expr: up == 0, for: 1m}\n");

    assertThat(phases(group, 0, 4))
        .containsExactly("pending", "firing", "inactive", "pending", "firing");
  }

  @Test
  void alert_hasExpandedLabelsAndAnnotations() {
    memory.put("up{job=\"a\"} 0");
    GroupEvaluation group =
        group(
            """
            rules:
            - alert: Down
              expr: up == 0
              labels: {who: '{{ $labels.job }}', none: '{{ $labels.x }}'}
              annotations:
                text: '{{ $value }} {{ $externalLabels.region }} {{ query "up" | first | value }}'
                broken: '{{ query "nope" | first }}'
            """);

    evaluate(group, 0);

    Alert alert = group.status().rules().getFirst().alerts().getFirst();
    assertThat(alert.labels()).hasToString("{alertname=\"Down\", job=\"a\", who=\"a\"}");
    assertThat(alert.annotations()).containsEntry("text", "0 eu 0");
    assertThat(alert.annotations().get("broken"))
        .startsWith("<error expanding template: 1:19: first:");
  }

  @Test
  void resultsWithTheSameLabels_failOnlyThatRule() {
    memory.put("up{job=\"a\"} 1");
    memory.put("up{job=\"b\"} 1");
    GroupEvaluation group =
        group(
            """
            rules:
            - {record: a, expr: up, labels: {job: x}}
            - {alert: B, expr: up, labels: {job: x}}
            - {record: c, expr: sum(up)}
            - {record: c, expr: sum(up) + 1}
            """);

    evaluate(group, 0);

    assertThat(error(group, 0)).contains("same labelset after applying rule labels");
    assertThat(error(group, 1)).contains("same labelset after applying alert labels");
    assertThat(error(group, 2)).isEmpty();
    assertThat(error(group, 3)).contains("duplicate sample for timestamp");
    assertThat(memory.at("c", 0)).isEqualTo("2.0");
  }

  @Test
  void limit_failsTheRule_andEndsItsAlerts() {
    memory.put("up{job=\"a\"} 0 0 0");
    memory.put("up{job=\"b\"} 1 0 1");
    GroupEvaluation group =
        group("limit: 1\nrules:\n- {alert: Down, expr: up == 0}\n- {record: a, expr: up}\n");

    assertThat(phases(group, 0, 2)).containsExactly("firing", "", "firing");
    assertThat(error(group, 1)).isEqualTo("exceeded limit of 1 with 2 series");
  }

  @Test
  void limit_ignoresResolvedAlerts() {
    memory.put("up{job=\"a\"} 0 1");
    memory.put("up{job=\"b\"} 1 0");
    GroupEvaluation group = group("limit: 1\nrules:\n- {alert: Down, expr: up == 0}\n");

    assertThat(phases(group, 0, 1)).containsExactly("firing", "inactive,firing");
  }

  @Test
  void resultsThatAreNotWritten_failTheirRules_andEndLater() {
    memory.put("up 1 stale 1");
    GroupEvaluation group = group("rules:\n- {record: a, expr: up}\n");
    evaluate(group, 0);

    memory.reject("no space");
    evaluate(group, 1);
    assertThat(error(group, 0)).isEqualTo("writing rule results failed: no space");

    memory.accept();
    memory.put("up 1 stale stale");
    evaluate(group, 2);
    assertThat(memory.at("a", 2)).isEqualTo("end");
    assertThat(error(group, 0)).isEmpty();
  }

  @Test
  void changedGroup_keepsAlertsOfTheSameRules_andEndsTheSeriesOfOthers() {
    memory.put("up 0 0 0 0");
    GroupEvaluation group =
        group("rules:\n- {alert: Down, expr: up == 0, for: 2m}\n- {record: a, expr: up}\n");
    evaluate(group, 0);
    evaluate(group, 1);

    GroupEvaluation changed =
        group("rules:\n- {record: b, expr: up}\n- {alert: Down, expr: up < 1, for: 2m}\n");
    changed.takeOver(group);
    evaluate(changed, 2);

    assertThat(changed.status().rules().getLast().state()).isEqualTo("firing");
    assertThat(memory.at("a", 2)).isEqualTo("end");
    assertThat(memory.at("b", 2)).isEqualTo("0.0");
  }

  @Test
  void listener_isNotifiedOfFiringAndResolvedAlerts() {
    memory.put("up 1 0 0 1");
    GroupEvaluation group = group("rules:\n- {alert: Down, expr: up == 0, for: 1m}\n");

    phases(group, 0, 3);

    assertThat(memory.notified).hasSize(2);
    RuleAlerts fired = memory.notified.getFirst();
    assertThat(fired.unixMillis()).isEqualTo(120_000);
    assertThat(fired.isNew(fired.alerts().getFirst())).isTrue();
    RuleAlerts resolved = memory.notified.getLast();
    assertThat(resolved.alerts().getFirst().isResolved()).isTrue();
    assertThat(resolved.isNew(resolved.alerts().getFirst())).isTrue();
  }
}
