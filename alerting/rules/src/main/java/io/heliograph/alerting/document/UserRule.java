package io.heliograph.alerting.document;

import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RuleStatus;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleFile;
import io.heliograph.alerting.rulefile.RuleFileException;
import io.heliograph.alerting.rulefile.RuleGroup;
import java.time.Duration;
import java.util.List;

/**
 * A user-created rule, which has its own group so that it delays no other, or a group of a stored
 * rule file. Immutable.
 *
 * @param group the rule's group; its file name is the name of the rule's document
 * @param isPaused whether it is shown, but not evaluated
 * @param problem why it can't be evaluated; empty if it can
 */
public record UserRule(RuleGroup group, boolean isPaused, String problem) {

  /** The group name for rules without a folder. */
  private static final String NO_FOLDER = "made here";

  private static final int FILE_RULES_MAX = 2_000;
  private static final Duration FILE_INTERVAL_MIN = Duration.ofSeconds(1);

  /**
   * A rule's location and evaluation interval.
   *
   * @param document the unique name of the rule's document, such as {@code alert-rule/errors}
   * @param folder may be empty
   */
  public record Placement(String document, String folder, Duration interval) {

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

  /** Parses a draft. An invalid draft yields a rule with a problem. */
  public static UserRule of(RuleDraft draft, Placement placement, boolean isPaused) {
    try {
      return new UserRule(placement.group(draft.rule()), isPaused, "");
    } catch (IllegalArgumentException e) {
      return broken(draft, placement, String.valueOf(e.getMessage()));
    }
  }

  /**
   * The groups of a rule file that is stored as a document.
   *
   * @param interval the default evaluation interval
   * @throws IllegalArgumentException that lists all problems
   */
  public static List<UserRule> ofFile(String document, String text, Duration interval) {
    List<RuleGroup> groups;
    try {
      groups = RuleFile.parse(document, text, new RuleFile.Options(interval, false), _ -> {});
    } catch (RuleFileException e) {
      throw new IllegalArgumentException(String.join("; ", e.problems()), e);
    }
    int count = groups.stream().mapToInt(group -> Math.max(1, group.rules().size())).sum();
    if (count > FILE_RULES_MAX) {
      throw new IllegalArgumentException(
          "%d rules (expected: at most %d per file)".formatted(count, FILE_RULES_MAX));
    }
    for (RuleGroup group : groups) {
      if (group.interval().compareTo(FILE_INTERVAL_MIN) < 0 && !group.interval().equals(interval)) {
        throw new IllegalArgumentException(
            "interval: too short in group \"%s\" (expected: at least 1s)".formatted(group.name()));
      }
    }
    return groups.stream().map(group -> new UserRule(group, false, "")).toList();
  }

  /** A rule that can't be evaluated, with the parts that can still be displayed. */
  public static UserRule broken(RuleDraft draft, Placement placement, String problem) {
    return new UserRule(placement.group(draft.unread()), false, problem);
  }

  /**
   * @param team empty for none
   */
  public UserRule ownedBy(String team) {
    return team.isEmpty() ? this : new UserRule(group.ownedBy(team), isPaused, problem);
  }

  public boolean isEvaluated() {
    return !isPaused && problem.isEmpty();
  }

  /** The status of a rule that is not evaluated. */
  public GroupStatus status() {
    return new GroupStatus(
        group,
        RuleStatus.Run.NEVER,
        group.rules().stream()
            .map(rule -> new RuleStatus(rule, RuleStatus.Run.NEVER, problem, List.of()))
            .toList());
  }
}
