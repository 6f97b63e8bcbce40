package io.heliograph.analysis.slo.openslo;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.io.Resources;
import com.google.protobuf.ByteString;
import io.heliograph.api.v1.ImportSlosResponse;
import io.heliograph.api.v1.ImportedSlo;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloFile;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenSloImportTest {

  private static final Slo CHECKOUT =
      AlertDocuments.slo(
          """
          {title: 'Checkout availability', description: 'Orders can be placed.', service: 'checkout',
           labels: {team: 'shop,payments', cost_centre: '17'}, targetPercent: 99.95,
           ratio: {bad: 'sum(orders_total{code=~"5.."})', total: 'sum(orders_total)'},
           window: {duration: '1M', calendar: true, timeZone: 'America/New_York',
                    start: '2026-01-01T09:30:00'},
           alerts: [{severity: 'page', burnRate: 10, longWindow: '2h', pendingPeriod: '5m'}]}
          """);

  private static String checkout;

  @BeforeAll
  static void readSample() throws IOException {
    checkout =
        Resources.toString(Resources.getResource(OpenSloImportTest.class, "checkout.yaml"), UTF_8);
  }

  private static SloFile file(byte[] content) {
    return SloFile.newBuilder().setName("a.yaml").setContent(ByteString.copyFrom(content)).build();
  }

  private static ImportSlosResponse read(String... files) {
    return OpenSloImport.read(Stream.of(files).map(text -> file(text.getBytes(UTF_8))).toList());
  }

  @Test
  void v1_is_read_with_its_references() {
    ImportSlosResponse result = read(checkout);

    assertThat(result.getSlosList())
        .containsExactly(ImportedSlo.newBuilder().setName("checkout").setSlo(CHECKOUT).build());
    assertThat(result.getNoticesList()).isEmpty();
    assertThat(result.getErrorsList()).isEmpty();
  }

  @Test
  void files_are_read_as_editors_and_users_write_them() {
    assertThat(
            List.of(
                read(checkout.split("---\n")),
                read("\uFEFF" + checkout.replace("\n", "\r\n")),
                read(checkout.replace("  ", "\u00A0\u00A0")),
                read(checkout.replace("target: 0.9995", "target: 99.95 %")),
                read(checkout.replace("target: 0.9995", "targetPercent: '99.95'")),
                read(
                    checkout
                        .replace("Occurrences", "occurrences")
                        .replace("- alertPolicyRef:", "-")),
                OpenSloImport.read(List.of(file(checkout.getBytes(UTF_16))))))
        .allSatisfy(result -> assertThat(result.getSlos(0).getSlo()).isEqualTo(CHECKOUT));
  }

  @Test
  void v1alpha_in_a_json_list_yields_one_slo_per_objective() {
    String ratio =
        """
        {"good": {"source": "prometheus", "query": "rate(good[{{.window}}])"},
         "total": {"source": "prometheus", "query": "rate(all[{{.window}}])"}}\
        """;
    ImportSlosResponse result =
        read(
            """
            [{"apiVersion": "openslo/v1alpha", "kind": "SLO", "metadata": {"name": "api"},
              "spec": {"timeWindows": [{"unit": "Day", "count": 28}], "objectives": [
                {"displayName": "Gold tier", "target": 0.999, "ratioMetrics": %1$s},
                {"target": 0.99, "ratioMetrics": %1$s}]}}]
            """
                .formatted(ratio));

    assertThat(result.getSlosList())
        .extracting(ImportedSlo::getName)
        .containsExactly("api-gold-tier", "api-2");
    assertThat(result.getSlos(0).getSlo())
        .isEqualTo(
            AlertDocuments.slo(
                """
                {title: 'api: Gold tier', targetPercent: 99.9, window: {duration: '28d'},
                 ratio: {good: 'rate(good[5m])', total: 'rate(all[5m])'}}
                """));
  }

  @Test
  void v2alpha_with_a_raw_ratio_and_time_slices_is_read() {
    ImportSlosResponse result =
        read(
            """
            apiVersion: openslo.com/v2alpha
            kind: SLO
            metadata: {name: feed}
            spec:
              serviceRef: quotes
              sli:
                spec:
                  ratioMetric: {rawType: failure, raw: {dataSourceRef: elsewhere, spec: {query: loss}}}
              timeWindow: [{duration: 1Q, isRolling: true}]
              budgetingMethod: Timeslices
              objectives: [{targetPercent: 99, timeSliceTarget: 0.95, timeSliceWindow: 10, unit: x}]
            """);

    assertThat(result.getSlos(0).getSlo())
        .isEqualTo(
            AlertDocuments.slo(
                """
                {title: 'feed', service: 'quotes', targetPercent: 99, window: {duration: '90d'},
                 ratio: {bad: 'loss', total: '(loss) >= bool -Inf', sampled: true},
                 slices: {duration: '10m', targetPercent: 95}}
                """));
    assertThat(result.getNoticesList())
        .containsExactly(
            "a.yaml:9:16: read the window 1Q as 90d",
            "a.yaml:11:86: ignored the unknown field unit");
  }

  @Test
  void inexact_expression_is_imported_with_a_notice() {
    assertThat(read(checkout.replace("query: sum(", "query: max(")).getNoticesList())
        .singleElement()
        .asString()
        .contains("SLO checkout: ratio.bad cannot be counted exactly: max(orders_total");
  }

  @Test
  void unsupported_slo_is_reported_and_the_others_are_imported() {
    ImportSlosResponse result =
        read(checkout, "{kind: SLO, metadata: {name: b}, spec: {objectives: [{target: 0.9}]}}");

    assertThat(result.getSlosList()).extracting(ImportedSlo::getName).containsExactly("checkout");
    assertThat(result.getErrorsList()).singleElement().asString().contains("1:40: no indicator");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          0.9995          ; 99.95        ; a.yaml:22:15: target: '99.95' (expected: a fraction
          0.9995          ; 0,9995       ; a.yaml:22:15: target: '0,9995' (expected: a number with a decimal point
          0.9995          ; 1            ; a.yaml:2:1: SLO checkout: target_percent: 100.0
          type: Prometheus; type: Datadog; type: 'Datadog' (expected: a data source that takes PromQL
          Ref: checkout-  ; Ref: other-  ; a.yaml:13:17: indicatorRef: 'other-errors'
          isRolling: false; isRolling: on; a rolling window with a calendar
          "5.."           ; “5..”        ; a.yaml:37:18: query: 1:
          kind: SLO       ; kind: Widget ; a.yaml:2:1: unknown kind 'widget'
          kind: SLO       ; kind: Service; no SLO found
          kind: SLO       ; kind: [SLO   ; invalid YAML
          """)
  void invalid_file_is_rejected_with_its_position(String part, String replacement, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(checkout.replace(part, replacement)))
        .withMessageContaining(message);
  }

  @Test
  void deep_nesting_and_cyclic_merges_are_rejected() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("[".repeat(20_000)))
        .withMessageContaining("nested too deeply");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read("&a [{<<: *a}]"))
        .withMessageContaining("too many merged mappings");
  }

  @Test
  @Tag("slow")
  void mutated_files_are_imported_or_rejected_with_a_message() {
    SplittableRandom random = Seeds.random("OpenSloImportTest");
    List<String> values =
        List.of(
            "", "[]", "{}", "[[a]]", "{a: b}", "-1", "1e99", "999999999Y", "0m", "%", "~", "no");
    int imported = 0;
    for (int round = 0; round < Rounds.of(400, 50_000); round++) {
      List<String> lines = new ArrayList<>(checkout.lines().toList());
      for (int i = random.nextInt(1, 4); i > 0; i--) {
        int at = random.nextInt(lines.size());
        String value = values.get(random.nextInt(values.size()));
        lines.set(at, random.nextBoolean() ? "" : lines.get(at).replaceFirst(":.*", ": " + value));
      }
      try {
        imported += read(String.join("\n", lines)).getSlosCount();
      } catch (IllegalArgumentException e) {
        assertThat(e.getMessage()).containsAnyOf("a.yaml:", "no SLO found");
      }
    }
    assertThat(imported).isPositive();
  }
}
