package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.document.UserRule;
import io.heliograph.alerting.rulefile.FileObjects;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.query.alert.AlertDocuments;
import java.time.Duration;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps other objects of a manifest, such as Kubernetes Secrets, out of {@code rule-file}
 * documents, which every viewer can read. Thread-safe.
 */
public final class RuleFileFilter implements DocumentFilter {

  private static final Logger log = LoggerFactory.getLogger(RuleFileFilter.class);

  /** Saves parsing most versions at each startup. */
  private static final Pattern OTHER_KIND = Pattern.compile("kind(?!: PrometheusRule\n)\\W*:");

  /**
   * Validates a client's document, and returns the JSON for the ingest log.
   *
   * @throws IllegalArgumentException if it is invalid, empty or only partly understood
   */
  static String accept(String json) {
    String text = AlertDocuments.ruleFile(json).getText();
    var _ = UserRule.ofFile(AlertDocuments.RULE_FILE, text, Duration.ofMinutes(1));
    FileObjects objects = new FileObjects(text);
    objects.requireIdentified();
    if (objects.kindsWithoutRules().isEmpty()) {
      return json;
    }
    String rules = AlertDocuments.withText(json, objects.rulesText());
    // Reformatted rules may exceed the size limit.
    var _ = AlertDocuments.ruleFile(rules);
    return rules;
  }

  @Override
  public boolean appliesTo(DocumentKey key) {
    return key.kind().equals(AlertDocuments.RULE_FILE);
  }

  @Override
  public String filter(String tenant, Document document) {
    try {
      String text = AlertDocuments.ruleFile(document.json()).getText();
      if (!OTHER_KIND.matcher(text).find()) {
        return document.json();
      }
      FileObjects objects = new FileObjects(text);
      if (objects.kindsWithoutRules().isEmpty()) {
        return document.json();
      }
      String rules = AlertDocuments.withText(document.json(), objects.rulesText());
      log.warn(
          "removed objects of the kinds {} from version {} of {} in tenant {}; every viewer could read them, so rotate the secrets that they contain",
          new TreeSet<>(objects.kindsWithoutRules()),
          document.version().version(),
          document.version().key(),
          tenant);
      return rules;
    } catch (IllegalArgumentException e) {
      // No release has accepted this as a rule file. It is listed as an invalid rule.
      return document.json();
    }
  }
}
