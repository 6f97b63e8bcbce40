package io.heliograph.analysis.slo.objective;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Slo;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.syntax.Literals;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives an SLO's alerting rules. Each severity has one rule, so an outage that satisfies several
 * conditions notifies once.
 */
public final class BurnRules {

  /** The folder of the rules in the UI. */
  public static final String FOLDER = "SLOs";

  private static final String TITLE_PREFIX = "SLO: ";
  private static final String NAME_LABEL = "slo";
  private static final int EVALUATIONS_PER_SHORT_WINDOW = 10;
  private static final Duration INTERVAL_MAX = Duration.ofMinutes(10);

  private BurnRules() {}

  /**
   * Returns the rules by severity. The value of an alert is a burn rate.
   *
   * @param name the name of the SLO's document
   * @param tenant the tenant, for the link to the SLO's page
   */
  public static Map<String, AlertRule> of(Objective objective, String name, String tenant) {
    Slo slo = objective.slo();
    Map<String, AlertRule> rules = new LinkedHashMap<>();
    objective
        .rules()
        .forEach((severity, conditions) -> {
          AlertRule.Builder rule =
              AlertRule.newBuilder()
                  .setTitle(TITLE_PREFIX + slo.getTitle())
                  .setFolder(FOLDER)
                  .setPaused(slo.getAlertsPaused())
                  .setLanguage(slo.hasInterval() ? "traceql" : "")
                  .setExpression(expression(objective, conditions))
                  .setForNanos(conditions.getFirst().pendingPeriod().toNanos())
                  .setIntervalNanos(intervalNanos(conditions))
                  .putAnnotations("summary", summary(slo))
                  .putAnnotations("description", description(slo, name, tenant));
          labels(slo, name, severity)
              .forEach((label, value) -> rule.putLabels(label, literal(value)));
          rules.put(severity, rule.build());
        });
    return rules;
  }

  /** The name of the SLO from which a rule was derived. */
  public static Optional<String> sloOf(FiredRule rule) {
    return rule.getName().startsWith(TITLE_PREFIX)
        ? Optional.ofNullable(rule.getLabelsMap().get(NAME_LABEL))
        : Optional.empty();
  }

  /** TraceQL cannot express the conditions, so the rule of an interval only shows its burn rate. */
  private static String expression(Objective objective, List<BurnCondition> conditions) {
    return objective.intervals().isPresent()
        ? objective.burnRateQuery(conditions.getFirst().valueWindow())
        : conditions.stream().map(one -> one.query(objective)).collect(joining(" or "));
  }

  /** Rules with long windows read much data, and need no frequent evaluation. */
  private static long intervalNanos(List<BurnCondition> conditions) {
    return conditions.stream()
        .mapToLong(alert -> alert.shortWindow().toNanos() / EVALUATIONS_PER_SHORT_WINDOW)
        .reduce(INTERVAL_MAX.toNanos(), Math::min);
  }

  private static Map<String, String> labels(Slo slo, String name, String severity) {
    Map<String, String> labels = new LinkedHashMap<>(slo.getLabelsMap());
    labels.put(NAME_LABEL, name);
    labels.put("severity", severity);
    if (!slo.getService().isEmpty()) {
      labels.put("service", serviceLabel(slo));
    }
    if (!slo.getEnvironment().isEmpty()) {
      labels.put(RequestSelection.ENVIRONMENT_LABEL, slo.getEnvironment());
    }
    return labels;
  }

  /**
   * A route for {@code service="api"} must match the SLO of {@code shop/api}. A name can contain a
   * slash too, so it is split only if the SLO has the label {@code service_namespace="shop"}.
   */
  private static String serviceLabel(Slo slo) {
    String namespace = slo.getLabelsOrDefault("service_namespace", "");
    return !namespace.isEmpty() && slo.getService().startsWith(namespace + "/")
        ? slo.getService().substring(namespace.length() + 1)
        : slo.getService();
  }

  private static String summary(Slo slo) {
    return literal(slo.getTitle())
        + " is burning its error budget at {{ printf \"%.1f\" $value }} times the sustainable rate";
  }

  private static String description(Slo slo, String name, String tenant) {
    return "Target: %s%%. Error budget: {{ $externalURL }}/slos/%s?tenant=%s"
        .formatted(GoNumbers.plain(slo.getTargetPercent()), name, URLEncoder.encode(tenant, UTF_8));
  }

  /** A template that expands to exactly this text. */
  private static String literal(String text) {
    return text.contains("{{") ? "{{ " + Literals.quoted(text) + " }}" : text;
  }
}
