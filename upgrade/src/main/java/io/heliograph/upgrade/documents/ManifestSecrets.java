package io.heliograph.upgrade.documents;

import io.heliograph.alerting.rulefile.FileObjects;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.query.alert.AlertDocuments;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the other objects of a manifest, such as Kubernetes Secrets, from {@code rule-file}
 * documents, which every viewer can read. Early releases stored whole manifests. Unlike the {@link
 * DocumentShapes}, this must change the files too. Thread-safe.
 */
public final class ManifestSecrets implements DocumentFilter {

  private static final Logger log = LoggerFactory.getLogger(ManifestSecrets.class);

  /** Saves parsing most versions at each startup. */
  private static final Pattern OTHER_KIND = Pattern.compile("kind(?!: PrometheusRule\n)\\W*:");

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
