package io.heliograph.alerting.rulefile;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class FileObjectsTest {

  private static final String MANIFEST =
      """
      # language: logql
      # password: swordfish 🐟
      apiVersion: v1
      kind: List
      items:
        - apiVersion: v1
          kind: Secret
          metadata: {name: a, name: b, labels: &labels {team: '007'}}
          stringData:
            key: |
              hunter2 🐟
              ---
        - apiVersion: openslo/v1
          kind: SLO
        - kind: PrometheusRule
          metadata: {name: 1.10, namespace: ops, annotations: {applied: hunter2}}
          spec:
            groups:
              - name: g
                source_tenants: [a]
                partial_response_strategy: warn
                evaluation_delay: 2m
                rules:
                  - &first {alert: A, expr: 'rate({a="b"}[1m])', labels: *labels, annotations: }
                  - <<: *first
                    annotations:
                      folded: >+
                        one
                          two

                      quoted: "a\\tb \\n"
      ---
      {apiVersion: example.com/v1, kind: AllowList, spec: hunter2}
      ---
      {apiVersion: security.openshift.io/v1, kind: Constraints, groups: [hunter2]}
      """;

  private static List<String> rules(String text) {
    return RuleFile.parse("f", text, new RuleFile.Options(Duration.ofMinutes(1), false), _ -> {})
        .stream()
        .flatMap(group ->
            group.rules().stream()
                .map(rule ->
                    List.of(
                            group.key(),
                            group.queryOffset(),
                            rule.expression().language(),
                            rule.expression().text(),
                            rule.writtenLabels(),
                            ((Rule.Alerting) rule).writtenAnnotations())
                        .toString()))
        .toList();
  }

  @Test
  void rulesText_hasTheSameRules_andNothingElse() {
    FileObjects objects = new FileObjects(MANIFEST);
    objects.requireIdentified();
    String text = objects.rulesText();

    assertThat(rules(text))
        .hasSize(2)
        .isEqualTo(rules(MANIFEST))
        .allMatch(rule -> rule.contains("PT2M"));
    assertThat(text)
        .doesNotContain("hunter2", "swordfish", "SLO")
        .isEqualTo(new FileObjects(text).rulesText());
    assertThat(objects.skippedKinds()).containsExactly("Secret", "AllowList", "Constraints");
  }

  @Test
  void openSloText_keepsPositions_andNoOtherObject() {
    String text = new FileObjects(MANIFEST).openSloText().orElseThrow();

    assertThat(text).doesNotContain("hunter2");
    assertThat(FileObject.parseAll(text))
        .map(object -> object.kind() + " " + object.value().position())
        .containsExactly("SLO 13:5");
  }
}
