package io.heliograph.alertingruntime.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RuleStatus;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.gateway.prometheus.PrometheusParameters;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.syntax.RegexBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The rule filter of a request. An invalid parameter causes INVALID_ARGUMENT.
 *
 * @param type {@code alert}, {@code record}, or empty for both
 * @param names rule names; empty for any
 * @param groups group names; empty for any
 * @param files group files; empty for any
 * @param matchers the label matchers; if not empty, at least one must match a rule's labels
 */
record RuleFilter(
    String type,
    List<String> names,
    List<String> groups,
    List<String> files,
    List<SeriesMatcher> matchers) {

  /**
   * The pagination parameters.
   *
   * @param limit the maximum number of groups; 0 for unlimited
   * @param token the token of the page's first group; empty for the first page
   */
  record Page(int limit, String token) {}

  /**
   * The groups of a page, with their matching rules.
   *
   * @param nextToken the token of the next page; empty if there is none
   */
  record Selection(List<GroupStatus> groups, String nextToken) {}

  static RuleFilter of(PrometheusParameters parameters) {
    String type = parameters.text("type").toLowerCase(Locale.ROOT);
    if (!List.of("", "alert", "record").contains(type)) {
      throw ApiErrors.invalid("type", "not supported value \"" + type + "\"");
    }
    RegexBudget regexes = new RegexBudget();
    return new RuleFilter(
        type,
        parameters.given().getAll("rule_name[]"),
        parameters.given().getAll("rule_group[]"),
        parameters.given().getAll("file[]"),
        parameters.selectors().stream().map(selector -> matcher(selector, regexes)).toList());
  }

  private static SeriesMatcher matcher(String selector, RegexBudget regexes) {
    return ApiErrors.parsed(
        PrometheusParameters.SELECTORS,
        () -> new SeriesMatcher(Parser.parseSelector(selector, regexes).matchers()));
  }

  static Page page(PrometheusParameters parameters) {
    String limit = parameters.text("group_limit");
    String token = parameters.text("group_next_token");
    if (limit.isEmpty() && !token.isEmpty()) {
      throw ApiErrors.invalid(
          "group_next_token",
          "group_limit needs to be present in order to paginate over the groups");
    }
    try {
      int count = limit.isEmpty() ? 0 : Integer.parseInt(limit);
      if (!limit.isEmpty() && count <= 0) {
        throw ApiErrors.invalid("group_limit", "group_limit needs to be greater than 0");
      }
      return new Page(count, token);
    } catch (NumberFormatException e) {
      throw ApiErrors.invalid(
          "group_limit", "group_limit needs to be a valid number: \"" + limit + "\"");
    }
  }

  /**
   * Selects the groups that have a matching rule.
   *
   * @throws io.grpc.StatusRuntimeException if the page token names a group that does not exist
   */
  Selection select(List<GroupStatus> all, Page page) {
    List<GroupStatus> selected = new ArrayList<>();
    boolean isReached = page.token.isEmpty();
    for (GroupStatus group : all) {
      isReached = isReached || page.token.equals(token(group.group()));
      List<RuleStatus> rules = isReached ? rules(group) : List.of();
      if (rules.isEmpty()) {
        continue;
      }
      if (page.limit > 0 && selected.size() == page.limit) {
        return new Selection(selected, token(group.group()));
      }
      selected.add(new GroupStatus(group.group(), group.lastRun(), rules));
    }
    if (!isReached) {
      throw ApiErrors.invalid(
          "group_next_token",
          "invalid group_next_token '" + page.token + "'. were rule groups changed?");
    }
    return new Selection(selected, "");
  }

  private List<RuleStatus> rules(GroupStatus group) {
    return isAmong(groups, group.group().name()) && isAmong(files, group.group().file())
        ? group.rules().stream().filter(status -> isRequested(status.rule())).toList()
        : List.of();
  }

  private static boolean isAmong(List<String> wanted, String name) {
    return wanted.isEmpty() || wanted.contains(name);
  }

  private boolean isRequested(Rule rule) {
    boolean isOfType =
        switch (type) {
          case "alert" -> rule instanceof Rule.Alerting;
          case "record" -> rule instanceof Rule.Recording;
          default -> true;
        };
    Labels labels = Labels.of(rule.writtenLabels());
    return isOfType
        && isAmong(names, rule.name())
        && (matchers.isEmpty() || matchers.stream().anyMatch(one -> one.matches(labels)));
  }

  /** The token of a page that begins with this group. */
  private static String token(RuleGroup group) {
    return Hashing.sha256().hashString(group.key(), UTF_8).toString();
  }
}
