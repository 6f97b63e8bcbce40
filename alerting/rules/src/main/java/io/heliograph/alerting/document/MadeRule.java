package io.heliograph.alerting.document;

import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RuleStatus;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.time.Duration;
import java.util.List;

/**
 * A rule of a document, in a group of its own, so that none holds up another. Immutable.
 *
 * @param group whose file is the document
 * @param isPaused whether it is shown, but not evaluated
 * @param problem why it can't be evaluated; empty if it can
 */
public record MadeRule(RuleGroup group, boolean isPaused, String problem) {

  /** The group of rules without a folder. */
  private static final String NO_FOLDER = "made here";

  /**
   * Where a rule is and how often it is looked at.
   *
   * @param document such as {@code alert-rule/errors}, unique
   * @param folder may be empty
   */
  public record Place(String document, String folder, Duration interval) {

    private RuleGroup group(Rule.Alerting rule) {
      return new RuleGroup(
          document,
          folder.isBlank() ? NO_FOLDER : folder,
          interval,
          Duration.ZERO,
          0,
          List.of(rule));
    }
  }

  /** The rule of a draft, or what is wrong with it. */
  public static MadeRule of(RuleDraft draft, Place place, boolean isPaused) {
    try {
      return new MadeRule(place.group(draft.rule()), isPaused, "");
    } catch (IllegalArgumentException e) {
      return broken(draft, place, String.valueOf(e.getMessage()));
    }
  }

  /** A rule that can't be evaluated, with what can be shown of it. */
  public static MadeRule broken(RuleDraft draft, Place place, String problem) {
    return new MadeRule(place.group(draft.unread()), false, problem);
  }

  public boolean isEvaluated() {
    return !isPaused && problem.isEmpty();
  }

  /** How a rule that isn't evaluated does. */
  public GroupStatus status() {
    return new GroupStatus(
        group,
        RuleStatus.Run.NEVER,
        group.rules().stream()
            .map(rule -> new RuleStatus(rule, RuleStatus.Run.NEVER, problem, List.of()))
            .toList());
  }
}
