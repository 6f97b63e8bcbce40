package io.heliograph.alertingruntime.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.delivery.DestinationPolicy;
import io.heliograph.alerting.document.UserRule;
import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.alert.AlertDocuments;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AlertDefinitionsTest {
  private static final String RULE =
      "{\"title\": \"Down\", \"expression\": \"up == 0\", \"team\": \"%s\"}";
  private static final String SILENCE =
      """
      {"title": "s", "startUnixNano": 1, "endUnixNano": 9000000,
       "matchers": [{"name": "a", "comparison": "COMPARISON_EQUAL", "value": "b"}]}
      """;

  @AutoClose private final DocumentStore store;
  private final AlertDefinitions defined;
  private long offset;

  AlertDefinitionsTest(@TempDir Path directory) {
    store = DocumentStore.open(directory, () -> 0);
    defined =
        new AlertDefinitions(
            "t",
            store,
            Duration.ofMinutes(1),
            receiver ->
                ReceiverMessages.receiver(
                    receiver, UnaryOperator.identity(), DestinationPolicy.ANY));
  }

  private void put(DocumentKey key, long base, @Nullable String json) {
    store
        .consumer()
        .apply(
            new DocumentChange(key, base, "", json).toFrame("t", 1, new UUID(1, offset)),
            new LogPosition(0, offset++));
  }

  private static DocumentKey rule(int number) {
    return new DocumentKey(AlertDocuments.RULE, "r" + number, "");
  }

  @Test
  void change_parses_only_its_document() {
    for (int i = 0; i < 50; i++) {
      put(rule(i), 0, RULE.formatted(""));
    }
    var _ = defined.update();
    assertThat(defined.update()).isEqualTo(new AlertDefinitions.Changes(false, false));

    put(new DocumentKey(AlertDocuments.SILENCE, "s", ""), 0, SILENCE);
    assertThat(defined.update()).isEqualTo(new AlertDefinitions.Changes(false, true));
    assertThat(defined.silences().values()).hasSize(1);

    put(rule(0), 1, RULE.formatted(""));
    put(rule(1), 1, null);
    assertThat(defined.update()).isEqualTo(new AlertDefinitions.Changes(true, false));
    assertThat(defined.rules()).hasSize(49).allMatch(UserRule::isEvaluated);
    assertThat(defined.parsedCount()).isEqualTo(52);
  }

  @Test
  void unchanged_rule_runs_only_while_its_team_exists() {
    put(rule(0), 0, RULE.formatted("shop"));
    assertChangedRuleRuns(false);
    put(DocumentKey.ofTeam("shop"), 0, "{}");
    assertChangedRuleRuns(true);
    put(DocumentKey.ofTeam("shop"), 1, null);
    assertChangedRuleRuns(false);
  }

  private void assertChangedRuleRuns(boolean expected) {
    assertThat(defined.update().ofRules()).isTrue();
    assertThat(defined.rules()).map(UserRule::isEvaluated).containsExactly(expected);
  }
}
