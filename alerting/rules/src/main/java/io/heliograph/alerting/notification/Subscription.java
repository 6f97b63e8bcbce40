package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.notification.Knowledge.Standing;
import io.heliograph.alerting.notification.Policy.Urgency;
import io.heliograph.promql.series.Labels;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One receiver of a tenant, with its notification state in the current epoch. Confined to one
 * thread at a time.
 */
final class Subscription {

  private final String name;
  private final Outbox<Notification> outbox;
  private final Notification.Tenant tenant;

  /** By subject. */
  private final Map<String, Knowledge> known = new HashMap<>();

  /** Subjects with alerts that may become due between evaluations. */
  private final Set<String> waiting = new HashSet<>();

  private Policy policy;
  private long epoch;

  /** The epoch in which all subjects were checked against the current routes. */
  private long sweptEpoch;

  /**
   * @param name identifies the receiver within the tenant; the same on all servers
   */
  Subscription(
      String name, Outbox<Notification> outbox, Policy policy, Notification.Tenant tenant) {
    this.name = name;
    this.outbox = outbox;
    this.policy = policy;
    this.tenant = tenant;
  }

  Outbox<Notification> outbox() {
    return outbox;
  }

  /** Replaces the routes. */
  void use(Function<Labels, Optional<Route>> routes) {
    policy = new Policy(policy.destination(), routes, policy.silences(), policy.endsBefore());
    sweptEpoch = 0;
  }

  /** Sends notifications that became due between evaluations. A new epoch checks all subjects. */
  void sweep(Collection<Subject> all, long presentEpoch, long now) {
    boolean isNew = sweptEpoch != presentEpoch;
    sweptEpoch = presentEpoch;
    for (Subject subject : all) {
      Knowledge knowledge = known.get(subject.key());
      if (isNew
          || waiting.contains(subject.key())
          || (knowledge != null && knowledge.hasDiscarded())) {
        tell(subject, all, presentEpoch, now);
      }
    }
  }

  /** Sends a message for each group in which an alert of a subject is due. */
  void tell(Subject subject, Collection<Subject> all, long presentEpoch, long now) {
    if (epoch != presentEpoch) {
      epoch = presentEpoch;
      known.clear();
    }
    Map<String, GroupMessage> due = new TreeMap<>();
    boolean spansSubjects = false;
    waiting.remove(subject.key());
    boolean isResolvingOnly = tenant.receipts().role() == Receipts.Role.FORMER_STAND_IN;
    for (Standing alert : knowledge(subject).compare(subject, policy, now)) {
      if (alert.urgency() == Urgency.DUE
          && (!isResolvingOnly || knowledge(subject).isOwnToResolve(alert))) {
        due.computeIfAbsent(GroupMessage.id(subject, alert), _ -> new GroupMessage(subject, alert));
        spansSubjects |= !alert.group().isEmpty();
      } else if (alert.urgency() != Urgency.KNOWN) {
        waiting.add(subject.key());
      }
    }
    if (!due.isEmpty()) {
      send(due, spansSubjects ? all : List.of(subject), now);
    }
  }

  private void send(Map<String, GroupMessage> due, Collection<Subject> subjects, long now) {
    for (Subject subject : subjects) {
      for (Standing alert : knowledge(subject).compare(subject, policy, now)) {
        GroupMessage message = due.get(GroupMessage.id(subject, alert));
        if (message != null) {
          message.add(subject, knowledge(subject), alert);
        }
      }
    }
    Map<Knowledge, Map<String, Receipt.Entry>> sent = new HashMap<>();
    for (GroupMessage message : due.values()) {
      Notification notification = message.finish(tenant, epoch);
      notification
          .alerts()
          .forEach((each, told) -> sent.computeIfAbsent(each, _ -> new HashMap<>()).putAll(told));
      outbox.add(notification);
    }
    sent.forEach((knowledge, alerts) -> knowledge.onSent(alerts, tenant.receipts().role()));
  }

  private Knowledge knowledge(Subject subject) {
    return known.computeIfAbsent(subject.key(), this::inherit);
  }

  private Knowledge inherit(String key) {
    if (policy.destination() instanceof Destination.Alertmanager) {
      return new Knowledge(Receipt.NONE, _ -> {});
    }
    long inEpoch = epoch;
    return new Knowledge(
        policy.destination() instanceof Destination.PagerDuty ? dueAgain(kept(key)) : kept(key),
        receipt -> tenant.receipts().put(receiptName(key), ReceiptJson.write(receipt), inEpoch));
  }

  /**
   * A group may have been resolved before this server had evaluated all its rules. So its alerts
   * are triggered once more, which changes nothing if it is still open.
   */
  private static Receipt dueAgain(Receipt kept) {
    Map<String, Receipt.Entry> alerts = new HashMap<>(kept.alerts());
    alerts.replaceAll((_, told) ->
        told.group().isEmpty()
            ? told
            : new Receipt.Entry(told.alert(), told.group(), Receipt.Entry.LONG_AGO));
    return new Receipt(kept.unixMillis(), alerts);
  }

  private Receipt kept(String key) {
    return tenant.receipts().find(receiptName(key)).map(ReceiptJson::read).orElse(Receipt.NONE);
  }

  private String receiptName(String key) {
    return Hashing.sha256().hashString(name + '\n' + key, UTF_8).toString().substring(0, 32);
  }

  /** Whether a subject has notifications that are deferred. */
  boolean holds(Subject subject) {
    return epoch == tenant.receipts().epoch() && waiting.contains(subject.key());
  }

  /** Whether the stored receipt, from any server, still lists a firing alert of the subject. */
  boolean awaitsEnd(Subject subject) {
    return kept(subject.key()).hasFiring();
  }

  /** Drops the state of a removed subject. */
  void forget(Subject subject) {
    known.remove(subject.key());
    waiting.remove(subject.key());
  }
}
