package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.documentstore.DocumentKey;
import io.heliograph.query.alert.AlertDocuments;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WeightedRuleCheckTest {
  private static void save(boolean isUpgraded, String query) {
    new WeightedRuleCheck(() -> isUpgraded)
        .check(
            "shop",
            new DocumentKey(AlertDocuments.RULE, "errors", ""),
            Optional.of("{\"expression\":\"%s\"}".formatted(query)));
  }

  @Test
  void ruleWithWeights_waitsForAllServers() {
    String weighted = "{ } | rate() with (exact=true, extrapolate = true)";
    save(true, weighted);
    save(false, "{ } | rate()");

    assertThatThrownBy(() -> save(false, weighted)).hasMessageContaining("upgrade all servers");
  }
}
