package io.heliograph.alerting.message;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.Alert.Phase;
import io.heliograph.alerting.query.RuleExpression;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An alert as it appears in a notification.
 *
 * @param startsAt when it started firing, in unix milliseconds
 * @param resolvedAt when it was resolved, in unix milliseconds; 0 while it fires
 * @param generatorUrl the page that shows the results of the rule's expression
 * @param formerLabels the label sets of an incident that the receiver got earlier, oldest first
 */
public record NotifiedAlert(
    SortedMap<String, String> labels,
    SortedMap<String, String> annotations,
    long startsAt,
    long resolvedAt,
    String generatorUrl,
    List<SortedMap<String, String>> formerLabels) {

  /** The alert name of incidents from anomaly detection. */
  public static final String INCIDENT_NAME = "Incident";

  /** The annotation with the result of root-cause analysis. */
  static final String ROOT_CAUSE = "root_cause";

  private static final long FNV_BASIS = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;
  private static final byte[] SEPARATOR = {(byte) 0xff};

  /** Creates an alert whose labels have never changed. */
  public NotifiedAlert(
      SortedMap<String, String> labels,
      SortedMap<String, String> annotations,
      long startsAt,
      long resolvedAt,
      String generatorUrl) {
    this(labels, annotations, startsAt, resolvedAt, generatorUrl, List.of());
  }

  /** Converts an alert of the rule with the given expression. */
  public static NotifiedAlert of(Alert alert, RuleExpression expression, UiLinks pages) {
    long since = alert.phase().since();
    long startsAt = alert.phase() instanceof Phase.Resolved(long firedAt, long _) ? firedAt : since;
    long resolvedAt = alert.isResolved() ? since : 0;
    return new NotifiedAlert(
        new TreeMap<>(alert.labels().toMap()),
        alert.annotations(),
        startsAt,
        resolvedAt,
        pages.query(expression, startsAt, resolvedAt));
  }

  /** Returns a copy with the external labels added. The alert's own labels take precedence. */
  public NotifiedAlert with(SortedMap<String, String> externalLabels) {
    UnaryOperator<SortedMap<String, String>> extended =
        own -> {
          SortedMap<String, String> all = new TreeMap<>(externalLabels);
          all.putAll(own);
          return all;
        };
    return labelled(extended.apply(labels), formerLabels.stream().map(extended).toList());
  }

  /** Returns a copy that continues an alert that was sent earlier, perhaps with other labels. */
  public NotifiedAlert continuing(NotifiedAlert sent) {
    boolean isUnchanged = sent.labels.isEmpty() || sent.labels.equals(labels);
    return labelled(labels, isUnchanged ? sent.formerLabels : sent.labelSets())
        .alsoLabelled(formerLabels);
  }

  /** Returns a copy that also fires with further label sets in an Alertmanager. */
  public NotifiedAlert alsoLabelled(List<SortedMap<String, String>> others) {
    return labelled(
        labels, Stream.concat(formerLabels.stream(), others.stream()).distinct().toList());
  }

  /** Returns a copy with the labels of another alert. */
  public NotifiedAlert labelledAs(NotifiedAlert other) {
    return labelled(other.labels, other.formerLabels);
  }

  private NotifiedAlert labelled(
      SortedMap<String, String> current, List<SortedMap<String, String>> former) {
    return new NotifiedAlert(current, annotations, startsAt, resolvedAt, generatorUrl, former);
  }

  /** The distinct label sets that the alert has had, oldest first. */
  public List<SortedMap<String, String>> labelSets() {
    return Stream.concat(formerLabels.stream(), Stream.of(labels)).distinct().toList();
  }

  /** Whether a value of the label {@code severity} puts an alert before the others. */
  public static boolean isCritical(@Nullable String severity) {
    return "critical".equalsIgnoreCase(severity);
  }

  /** Returns a copy with a root cause, unless it is empty or the rule has its own annotation. */
  public NotifiedAlert withRootCause(String summary) {
    SortedMap<String, String> all = new TreeMap<>(annotations);
    if (!summary.isEmpty()) {
      all.putIfAbsent(ROOT_CAUSE, summary);
    }
    return new NotifiedAlert(labels, all, startsAt, resolvedAt, generatorUrl, formerLabels);
  }

  /** The same alert with another start time. */
  public NotifiedAlert startingAt(long unixMillis) {
    return new NotifiedAlert(
        labels, annotations, unixMillis, resolvedAt, generatorUrl, formerLabels);
  }

  /** Returns a copy that is resolved at the given time. */
  public NotifiedAlert resolved(long unixMillis) {
    return new NotifiedAlert(labels, annotations, startsAt, unixMillis, generatorUrl, formerLabels);
  }

  public boolean isResolved() {
    return resolvedAt > 0;
  }

  /**
   * Identifies the alert for a webhook. It is the hash of the first labels, so it never changes.
   */
  String fingerprint() {
    return fingerprint(formerLabels.isEmpty() ? labels : formerLabels.getFirst());
  }

  /** The Alertmanager fingerprint of labels that are sorted by name. */
  public static String fingerprint(SortedMap<String, String> labels) {
    long hash = FNV_BASIS;
    for (Map.Entry<String, String> label : labels.entrySet()) {
      hash = hashed(hash, label.getKey().getBytes(UTF_8));
      hash = hashed(hash, SEPARATOR);
      hash = hashed(hash, label.getValue().getBytes(UTF_8));
      hash = hashed(hash, SEPARATOR);
    }
    return "%016x".formatted(hash);
  }

  private static long hashed(long hash, byte[] bytes) {
    long next = hash;
    for (byte octet : bytes) {
      next = (next ^ (octet & 0xff)) * FNV_PRIME;
    }
    return next;
  }
}
