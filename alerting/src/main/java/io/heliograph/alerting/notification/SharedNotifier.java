package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.rulefile.Rule;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Tells of a tenant's alerts and incidents on one of several servers that see the same.
 * Thread-safe.
 */
final class SharedNotifier {

  /*
   * A server that is alone tells what has changed since its last evaluation. That would lose what
   * changes while nobody holds the lease, and what a holder had not delivered when it went. So each
   * server keeps how all subjects stand, and the holder tells each receiver the difference between
   * that and what the receiver has taken: from the receipts when its epoch begins, then from memory.
   */

  /** For so long the end of an alert is told to a receiver that has not heard of its begin. */
  private static final Duration END_RETENTION = Duration.ofMinutes(15);

  /** Rules are evaluated once a day at least. */
  private static final Duration FORGOTTEN = Duration.ofHours(25);

  private final Receipts receipts;
  private final BiFunction<RuleAlerts, Alert, Alert> links;
  private final Silences silences;
  private final NotifierConfig config;
  private final NotifierConfig unlabelled;

  private final Object lock = new Object();

  /** Guarded by the lock, as all below. */
  private final Map<String, Subject> subjects = new HashMap<>();

  private Map<String, Subscription> subscriptions = Map.of();
  private long ends;

  /** In which all subjects were told. */
  private long toldEpoch;

  SharedNotifier(
      Receipts receipts,
      BiFunction<RuleAlerts, Alert, Alert> links,
      Silences silences,
      NotifierConfig config) {
    this.receipts = receipts;
    this.links = links;
    this.silences = silences;
    this.config = config;
    this.unlabelled = config.unlabelled();
  }

  /**
   * Goes over to other receivers.
   *
   * @param notifiers by names that are the same on all servers
   */
  void use(Map<String, Notifier> notifiers) {
    synchronized (lock) {
      Map<String, Subscription> next = new HashMap<>();
      notifiers.forEach((owner, notifier) -> {
        for (Recipient recipient : notifier.recipients()) {
          String name =
              owner
                  + (recipient instanceof Recipient.Webhook ? " webhook " : " alertmanager ")
                  + recipient.address();
          Subscription known = subscriptions.get(name);
          next.put(
              name,
              known != null && known.recipient().equals(recipient)
                  ? known
                  : new Subscription(recipient, name, ends, receipts, config));
        }
      });
      subscriptions = next;
    }
  }

  /** Takes an evaluation of a rule. */
  void put(RuleAlerts alerts) {
    Map<String, Subject.Seen> seen = new HashMap<>();
    for (Alert alert : alerts.alerts()) {
      long since = alert.phase().since();
      long startsAt =
          alert.phase() instanceof Alert.Phase.Resolved(long firedAt, long _) ? firedAt : since;
      seen.put(
          fingerprint(alert.labels()),
          new Subject.Seen(
              alert.labels(),
              startsAt,
              alert.isResolved() ? since : 0,
              0,
              () -> ToldAlert.of(links.apply(alerts, alert), alerts, unlabelled)));
    }
    Set<String> pending =
        alerts.pending().stream().map(SharedNotifier::fingerprint).collect(Collectors.toSet());
    put(
        key(alerts),
        new Subject(
            WebhookMessage.groupKey(alerts),
            alerts.rule().name(),
            alerts.unixMillis(),
            alerts.group().interval(),
            seen,
            pending));
  }

  /** Several rules of a group may have the same name and labels. */
  private static String key(RuleAlerts alerts) {
    Rule rule = alerts.rule();
    long namesakes =
        alerts.group().rules().stream()
            .filter(other -> other.name().equals(rule.name()))
            .takeWhile(other -> !other.equals(rule))
            .filter(other -> other.writtenLabels().equals(rule.writtenLabels()))
            .count();
    return alerts.ruleKey() + ";" + namesakes;
  }

  private static String fingerprint(Labels labels) {
    return ToldAlert.fingerprint(new TreeMap<>(labels.toMap()));
  }

  /** Takes an incident as it is now. It stays the same alert when its severity changes. */
  void put(IncidentNotice incident, long unixMillis) {
    Subject.Seen seen =
        new Subject.Seen(
            incident.labels(),
            incident.openedAt(),
            incident.closedAt(),
            0,
            () -> incident.told(unlabelled));
    put(
        "incident " + incident.id(),
        new Subject(
            WebhookMessage.groupKey(IncidentNotice.ALERT_NAME, incident.id()),
            IncidentNotice.ALERT_NAME,
            unixMillis,
            Duration.ZERO,
            Map.of(incident.id(), seen),
            Set.of()));
  }

  private void put(String key, Subject seen) {
    synchronized (lock) {
      Subject before = subjects.get(key);
      Subject subject = withEnds(seen, before == null ? Map.of() : before.alerts());
      subjects.put(key, subject);
      tell(key, subject, seen.unixMillis());
    }
  }

  /** Numbers the ends that are new, and keeps those that the rule has forgotten early. */
  private Subject withEnds(Subject seen, Map<String, Subject.Seen> before) {
    long now = seen.unixMillis();
    Map<String, Subject.Seen> alerts = new HashMap<>(before);
    alerts.values().removeIf(alert -> !alert.isResolved() || isOld(alert.resolvedAt(), now));
    seen.alerts()
        .forEach((fingerprint, alert) -> {
          Subject.Seen earlier = before.get(fingerprint);
          long number = 0;
          if (alert.isResolved() && earlier != null && earlier.isResolved()) {
            number = earlier.endNumber();
          } else if (alert.isResolved() && earlier != null && !isSilenced(alert.labels(), now)) {
            number = ++ends;
          }
          alerts.put(fingerprint, alert.numbered(number));
        });
    return new Subject(seen.groupKey(), seen.name(), now, seen.interval(), alerts, seen.pending());
  }

  private static boolean isOld(long unixMillis, long now) {
    return now - unixMillis > END_RETENTION.toMillis();
  }

  private boolean isSilenced(Labels labels, long unixMillis) {
    return silences.covering(labels, unixMillis).isPresent();
  }

  private void tell(String key, Subject subject, long now) {
    long epoch = receipts.epoch();
    if (epoch != 0) {
      subscriptions
          .values()
          .forEach(each -> each.tell(key, subject, epoch, labels -> isSilenced(labels, now)));
    }
  }

  /**
   * Tells all that is due when an epoch has begun, and the ends that no evaluation comes back to.
   * Forgets what is over.
   */
  void repeat(long now) {
    synchronized (lock) {
      long epoch = receipts.epoch();
      boolean isNew = epoch != toldEpoch;
      toldEpoch = epoch;
      subjects.forEach((key, subject) -> {
        if (isNew || (subject.isOver() && !subject.alerts().isEmpty())) {
          tell(key, subject, now);
        }
      });
      List<String> over =
          subjects.entrySet().stream()
              .filter(each -> isForgotten(each.getKey(), each.getValue(), now))
              .map(Map.Entry::getKey)
              .toList();
      for (String key : over) {
        subjects.remove(key);
        subscriptions.values().forEach(each -> each.forget(key));
      }
    }
  }

  private boolean isForgotten(String key, Subject subject, long now) {
    return now - subject.unixMillis() > FORGOTTEN.toMillis()
        || (subject.isOver()
            && isOld(subject.unixMillis() + subject.interval().toMillis(), now)
            && subscriptions.values().stream().noneMatch(each -> each.awaitsEnd(key)));
  }
}
