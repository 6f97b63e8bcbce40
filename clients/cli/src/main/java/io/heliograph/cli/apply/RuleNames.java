package io.heliograph.cli.apply;

import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleFile;
import io.heliograph.alerting.rulefile.RuleFileException;
import java.time.Duration;
import java.util.List;

/** Names the rules of a document, so that a run can list those that it removes. */
final class RuleNames {

  static final RuleFile.Options OPTIONS = new RuleFile.Options(Duration.ofMinutes(1), false);

  private RuleNames() {}

  /**
   * @param text the {@linkplain DocumentKind#comparable comparable} content
   */
  static List<String> of(DocumentId id, String text) {
    return switch (id.kind()) {
      case RULE_FILE -> ofFile(text);
      case RULE -> List.of("alert " + JsonText.parse(text).path("title").asString(id.name()));
      case SLO ->
          JsonText.parse(text).path("alertsPaused").asBoolean(false)
              ? List.of()
              : List.of("burn rate alerts of " + id.name());
      case JOB_SCHEDULE -> List.of("schedule " + id.name());
      case TEAM, RECEIVER, RETENTION_RULE, DASHBOARD -> List.of();
    };
  }

  private static List<String> ofFile(String text) {
    try {
      return RuleFile.parse("", text, OPTIONS, _ -> {}).stream()
          .flatMap(group -> group.rules().stream())
          .map(rule -> (rule instanceof Rule.Alerting ? "alert " : "recording rule ") + rule.name())
          .toList();
    } catch (RuleFileException e) {
      return List.of("rules that this version cannot read");
    }
  }
}
