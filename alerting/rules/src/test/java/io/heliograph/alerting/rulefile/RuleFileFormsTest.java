package io.heliograph.alerting.rulefile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real-world rule files: manifests, multiple documents, other encodings. */
class RuleFileFormsTest {

  private static final String PLAIN = "groups:\r\n- name: Köln\r\n";

  @TempDir Path directory;
  private final List<String> omitted = new ArrayList<>();

  /** The keys of the groups, without the directory. */
  private List<String> read(byte[] bytes) throws IOException {
    Path file = Files.write(directory.resolve("r.yml"), bytes);
    return RuleFile.read(file, new RuleFile.Options(Duration.ofMinutes(1), false), omitted::add)
        .stream()
        .map(group -> group.key().substring(directory.toString().length() + 1))
        .toList();
  }

  @Test
  void manifests_giveTheirGroups_andOtherKindsAreNamed() throws IOException {
    String text =
        """
        ---
        apiVersion: monitoring.coreos.com/v1
        kind: PrometheusRule
        metadata: {name: node, namespace: ops, labels: {role: rules}}
        spec:
          groups:
            - {name: general, partial_response_strategy: warn, rules: [{record: one, expr: 1}]}
        ---
        ---
        kind: List
        items:
          - {kind: Service, metadata: {name: web}, spec: {ports: []}}
          - {kind: PrometheusRule, metadata: {name: web}, spec: {groups: [{name: general}]}}
        ---
        kind: PrometheusRuleList
        items: [{metadata: {name: db}, spec: {groups: [{name: db}]}}]
        ---
        groups: [{name: general}]
        """;

    assertThat(read(text.getBytes(UTF_8)))
        .containsExactly(
            "r.yml#ops/node;general", "r.yml#web;general", "r.yml#db;db", "r.yml;general");
    assertThat(omitted).singleElement().asString().endsWith(": 12:5: Service web is skipped");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kind: ConfigMap | 1:7: kind: ConfigMap (expected: PrometheusRule, or",
        "kind: PrometheusRule;spec: {group: []} | 2:8: unknown field group (expected: one of groups,",
        "kind: PrometheusRule;spec: {groups: [{name: g, rules: [{alert: A}]}]} | 2:35: group",
        "groups: [{name: g}];---;groups: [{name: g}] | 3:10: groupname: \"g\" is repeated",
        "groups: [{name: g, partial_response: warn}] | field partial_response",
        "&a {kind: List, items: [*a]} | recursive alias",
        "&a {<<: *a} | recursive alias"
      })
  void errors_areReportedWithTheirPosition(String lines, String problem) {
    assertThatThrownBy(() -> read(lines.replace(';', '\n').getBytes(UTF_8)))
        .isInstanceOf(RuleFileException.class)
        .hasMessageContaining(problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
  void unicode_isRead_withAndWithoutByteOrderMark(String name) throws IOException {
    Charset encoding = Charset.forName(name);

    assertThat(read(PLAIN.getBytes(encoding))).containsExactly("r.yml;Köln");
    assertThat(read(("\uFEFF" + PLAIN).getBytes(encoding))).containsExactly("r.yml;Köln");
  }

  @Test
  void otherEncodings_areNamed() {
    assertThatThrownBy(() -> read(PLAIN.getBytes(ISO_8859_1)))
        .isInstanceOf(RuleFileException.class)
        .hasMessageContaining("r.yml: 2:10: encoding: Latin-1, Windows-1252 or another code page")
        .hasMessageContaining("0xF6");
    assertThatThrownBy(() -> read(Arrays.copyOf(PLAIN.getBytes(UTF_16LE), 7)))
        .hasMessageContaining("1:4: encoding: UTF-16LE that is truncated");
  }
}
