package io.heliograph.alerting.notification;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.heliograph.alerting.delivery.MessageSource;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.notification.AlertGroup.Member;
import io.heliograph.alerting.notification.NotificationLog.AlertStatus;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The groups of one receiver's alerts. It keeps exactly the due ones in the outbox. Confined to one
 * thread at a time.
 */
final class AlertGroups {

  private final Outbox outbox;
  private final MessageSource messages;
  private final Map<String, AlertGroup> byId = new HashMap<>();

  /** The group of each alert, by source key and fingerprint. */
  private final Table<String, String, AlertGroup> byAlert = HashBasedTable.create();

  /** The groups that {@link #schedule} must look at. */
  private final Set<AlertGroup> changed = new LinkedHashSet<>();

  private final Set<String> waiting = new LinkedHashSet<>();
  private final Set<String> due = new HashSet<>();

  AlertGroups(Outbox outbox, MessageSource messages) {
    this.outbox = outbox;
    this.messages = messages;
  }

  /** Adds or updates an alert. */
  void put(AlertSource source, String fingerprint, AlertStatus status) {
    Member member = new Member(source.key(), fingerprint);
    AlertGroup group = byAlert.get(source.key(), fingerprint);
    AlertStatus before = group == null ? null : group.members().get(member);
    if (group == null || before == null || !before.group().equals(status.group())) {
      remove(source.key(), fingerprint);
      group = byId.computeIfAbsent(AlertGroup.id(source, status), AlertGroup::new);
      byAlert.put(source.key(), fingerprint, group);
      changed.add(group);
    } else if (before.urgency() != status.urgency()) {
      changed.add(group);
    }
    group.members().put(member, status);
  }

  void remove(String sourceKey, String fingerprint) {
    AlertGroup group = byAlert.remove(sourceKey, fingerprint);
    if (group != null) {
      group.members().remove(new Member(sourceKey, fingerprint));
      changed.add(group);
    }
  }

  /** The fingerprints of a source's alerts that are in a group. */
  List<String> fingerprints(String sourceKey) {
    return List.copyOf(byAlert.row(sourceKey).keySet());
  }

  /** Passes the alerts of some groups to an update, and has those groups scheduled again. */
  void refresh(List<String> ids, Consumer<Member> update) {
    for (String id : ids) {
      AlertGroup group = byId.get(id);
      if (group != null) {
        changed.add(group);
        List.copyOf(group.members().keySet()).forEach(update);
      }
    }
  }

  /** Updates the outbox after a change. */
  void schedule(long now) {
    // The outbox's thread selects a group at once, so it must see the urgent ones first.
    List<AlertGroup> ordinary = new ArrayList<>();
    for (AlertGroup group : changed) {
      waiting.remove(group.id());
      switch (group.state(now)) {
        case URGENT -> enqueue(group, true);
        case DUE -> ordinary.add(group);
        case CONFIRMED -> dequeue(group);
        case WAITING -> {
          dequeue(group);
          waiting.add(group.id());
        }
      }
    }
    ordinary.forEach(group -> enqueue(group, false));
    changed.clear();
  }

  private void enqueue(AlertGroup group, boolean isUrgent) {
    due.add(group.id());
    outbox.put(messages, group.id(), isUrgent, group.members().size());
  }

  private void dequeue(AlertGroup group) {
    if (due.remove(group.id())) {
      outbox.remove(messages, group.id());
    }
    if (group.members().isEmpty()) {
      byId.remove(group.id());
    }
  }

  List<String> waiting() {
    return List.copyOf(waiting);
  }

  /** Returns a group if it is due. */
  Optional<AlertGroup> due(String id) {
    return due.contains(id) ? Optional.ofNullable(byId.get(id)) : Optional.empty();
  }

  /** Forgets all groups, and takes them out of the outbox. */
  void clear() {
    due.forEach(id -> outbox.remove(messages, id));
    due.clear();
    waiting.clear();
    changed.clear();
    byId.clear();
    byAlert.clear();
  }
}
