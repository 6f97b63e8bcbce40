package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.query.alert.AlertDocuments;
import org.junit.jupiter.api.Test;

class OnlyRulesTest {

  @Test
  void secretInAManifest_isRemovedBeforeTheLog() {
    String rules = "groups:\n- name: g\n";
    String secret = "---\n{apiVersion: v1, \"kind\": Secret, data: {key: swordfish}}";

    assertThat(RuleTrials.onlyRules(AlertDocuments.withText("{}", rules + secret)))
        .isEqualTo(AlertDocuments.withText("{}", rules));
  }
}
