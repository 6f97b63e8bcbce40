package io.heliograph.incidents.source;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.Incident;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.incidents.store.AlertKey;
import io.heliograph.incidents.store.IncidentList;
import io.heliograph.incidents.store.Incidents;
import io.heliograph.incidents.tracking.Grouping;
import io.heliograph.storage.Intervals;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * When a tenant's alerts fired recently, and which of their documents must change. Thread-safe.
 *
 * <p>The rules take turns, so the only alert of one rule does not wait for 8,000 of another.
 */
final class TenantAlerts {
  /** How long ended episodes are kept in case this server becomes the leader. */
  private static final Duration RETENTION = Duration.ofMinutes(15);

  /** Bounds the memory of an alert that flaps. The leader has stored the older episodes. */
  private static final int EPISODES_MAX = 8;

  /** A rule that is this late with its next evaluation is considered gone. */
  private static final Duration TIMEOUT = Duration.ofMinutes(15);

  /** How often the open documents are compared with the alerts, even if no rule reports those. */
  private static final Duration REVIEW_INTERVAL = Duration.ofMinutes(1);

  /** Each is a separate write to the log. */
  private static final int DOCUMENTS_PER_BATCH = 100;

  /**
   * The documents of a rule with more open alerts keep their annotations until they close. Each
   * update is a write, and a version that stays in memory.
   */
  private static final int UPDATED_PER_RULE_MAX = 500;

  /** The alerts of a rule that are written even if memory is short. */
  private static final int GUARANTEED_PER_RULE = 3;

  /** The size of a document with its history, relative to its encoded incident. */
  private static final int JSON_PER_PROTOBUF = 4;

  private record RuleName(String group, String name) {
    static RuleName of(AlertKey key) {
      return new RuleName(key.group(), key.name());
    }
  }

  /** The documents of each alert, as of a list of incidents. */
  private record Written(IncidentList list, ListMultimap<AlertKey, Incident> byAlert) {}

  private final String tenant;
  private final Incidents incidents;

  /** Oldest first; only the last can be ongoing. */
  private final Map<AlertKey, List<AlertEpisode>> episodes = new HashMap<>();

  /** The alerts that may differ from their documents. */
  private final SetMultimap<RuleName, AlertKey> changed = LinkedHashMultimap.create();

  /** The alerts without a document, because their rule has used up its share. */
  private final Set<AlertKey> omitted = new HashSet<>();

  /** By ID: the open documents that no local rule reports, and when that was first seen. */
  private final Map<String, Instant> withoutAlertSince = new HashMap<>();

  private @Nullable Written written;

  /** Null unless this server leads. */
  private @Nullable Instant reviewedAt;

  TenantAlerts(String tenant, Incidents incidents) {
    this.tenant = tenant;
    this.incidents = incidents;
  }

  synchronized void fires(FiredRule rule, Instant since, Instant evaluatedAt) {
    List<AlertEpisode> known = changing(rule);
    if (known.isEmpty() || known.getLast().isOver()) {
      boolean wasGivenUp = !known.isEmpty() && known.getLast().end().isAfter(since);
      known.add(new AlertEpisode(rule, wasGivenUp ? evaluatedAt : since, evaluatedAt, false));
      known.subList(0, Math.max(0, known.size() - EPISODES_MAX)).clear();
    } else {
      known.add(known.removeLast().until(evaluatedAt, rule));
    }
  }

  synchronized void resolved(FiredRule rule, Instant at) {
    List<AlertEpisode> known = changing(rule);
    if (known.isEmpty()) {
      known.add(new AlertEpisode(rule, AlertEpisode.UNKNOWN_START, at, true));
    } else if (!known.getLast().isOver()) {
      known.add(new AlertEpisode(rule, known.removeLast().start(), at, true));
    }
  }

  private List<AlertEpisode> changing(FiredRule rule) {
    AlertKey key = AlertKey.of(tenant, rule);
    markChanged(key);
    return episodes.computeIfAbsent(key, _ -> new ArrayList<>());
  }

  private void markChanged(AlertKey key) {
    changed.put(RuleName.of(key), key);
  }

  synchronized Optional<String> id(FiredRule rule) {
    AlertKey key = AlertKey.of(tenant, rule);
    return Optional.ofNullable(episodes.get(key))
        .filter(_ -> !omitted.contains(key))
        .flatMap(known -> document(key, known, known.size() - 1))
        .map(Incident::getId);
  }

  private Optional<Incident> document(AlertKey key, List<AlertEpisode> known, int index) {
    // Reading the list for each of 1,000 notifications would be slow while their documents are
    // written.
    Written last = written == null ? reread() : written;
    return known.get(index).document(key, last.byAlert.get(key), known.subList(0, index));
  }

  @SuppressWarnings("ReferenceEquality") // see Incidents.list
  private Written reread() {
    IncidentList list = incidents.list(tenant);
    if (written == null || written.list != list) {
      Iterator<Incident> alerts =
          incidents.stream(tenant).filter(Incident::hasRule).map(Grouping::asReported).iterator();
      written =
          new Written(list, Multimaps.index(alerts, one -> AlertKey.of(tenant, one.getRule())));
    }
    return written;
  }

  /** Ends the episodes of silent rules, and drops old ones. */
  synchronized void expire(Instant now) {
    for (List<AlertEpisode> known : episodes.values()) {
      AlertEpisode last = known.getLast();
      if (!last.isOver() && isSilent(last.rule(), last.end(), now)) {
        resolved(last.rule(), now);
      }
      known.removeIf(episode -> episode.isOver() && episode.end().plus(RETENTION).isBefore(now));
    }
    episodes.values().removeIf(List::isEmpty);
    omitted.removeIf(key -> !episodes.containsKey(key));
  }

  private static boolean isSilent(FiredRule rule, Instant since, Instant now) {
    return since.plusNanos(rule.getIntervalNanos()).plus(TIMEOUT).isBefore(now);
  }

  /** Forgets the leader's state, because another server changes the documents. */
  synchronized void follow() {
    written = null;
    reviewedAt = null;
    changed.clear();
    omitted.clear();
    withoutAlertSince.clear();
  }

  /**
   * Removes and returns some of the documents that must change, from each rule that has any.
   *
   * @param roomBytes the JSON that fits into the tenant's memory
   */
  synchronized List<Incident> takeDue(Instant now, long roomBytes) {
    Written stored = reread();
    review(stored, now);
    List<Incident> due = new ArrayList<>();
    if (changed.isEmpty()) {
      return due;
    }
    Multiset<RuleName> open = HashMultiset.create();
    stored.byAlert.forEach((key, one) -> open.add(RuleName.of(key), isOpen(one) ? 1 : 0));
    List<RuleName> rules = List.copyOf(changed.keySet());
    for (RuleName rule : rules) {
      int end = due.size() + Math.ceilDiv(DOCUMENTS_PER_BATCH, rules.size());
      while (due.size() < end && changed.containsKey(rule)) {
        AlertKey key = changed.get(rule).iterator().next();
        changed.remove(rule, key);
        for (Incident alert : outdated(key, stored, now)) {
          boolean isStored = incidents.find(tenant, alert.getId()).isPresent();
          if (isStored
              ? !isOpen(alert) || open.count(rule) <= UPDATED_PER_RULE_MAX
              : admit(key, alert, open, roomBytes)) {
            due.add(alert);
          }
        }
      }
    }
    return due;
  }

  private void review(Written stored, Instant now) {
    if (reviewedAt == null) {
      episodes.keySet().forEach(this::markChanged);
    } else if (!Intervals.isOver(reviewedAt, REVIEW_INTERVAL, now)) {
      return;
    }
    reviewedAt = now;
    Set<String> openIds = new HashSet<>();
    stored.byAlert.forEach((key, one) -> {
      if (isOpen(one)) {
        openIds.add(one.getId());
        markChanged(key);
      }
    });
    withoutAlertSince.keySet().retainAll(openIds);
  }

  /** The documents of an alert that differ from the stored ones. */
  private List<Incident> outdated(AlertKey key, Written stored, Instant now) {
    Map<String, Incident> wanted = new LinkedHashMap<>();
    List<AlertEpisode> known = episodes.getOrDefault(key, new ArrayList<>());
    for (int i = 0; i < known.size(); i++) {
      document(key, known, i).ifPresent(one -> wanted.put(one.getId(), one));
    }
    for (Incident alert : stored.byAlert.get(key)) {
      if (wanted.containsKey(alert.getId()) || !isOpen(alert)) {
        withoutAlertSince.remove(alert.getId());
      } else if (isSilent(
          alert.getRule(), withoutAlertSince.computeIfAbsent(alert.getId(), _ -> now), now)) {
        wanted.put(alert.getId(), alert.toBuilder().setClosedUnixNano(UnixNanos.of(now)).build());
      }
    }
    List<Incident> outdated = wanted.values().stream().filter(one -> !isWritten(one)).toList();
    if (known.size() > 1 && outdated.stream().allMatch(TenantAlerts::isOpen)) {
      // These are stored. They would be written again after retention has deleted them.
      known.subList(0, known.size() - 1).clear();
    }
    return outdated;
  }

  private boolean isWritten(Incident alert) {
    return incidents
        .find(tenant, alert.getId())
        .map(GetIncidentResponse::getIncident)
        .map(Grouping::asReported)
        .filter(old -> !isOpen(old) || (isOpen(alert) && old.getRule().equals(alert.getRule())))
        .isPresent();
  }

  /** Decides whether an alert gets a new document, and counts it. */
  private boolean admit(AlertKey key, Incident alert, Multiset<RuleName> open, long roomBytes) {
    RuleName rule = RuleName.of(key);
    if (!isOpen(alert)) {
      return !omitted.contains(key);
    }
    // A rule leaves room for a whole batch, so its own writes do not fail.
    boolean fits =
        open.count(rule) < GUARANTEED_PER_RULE
            || (long) DOCUMENTS_PER_BATCH * JSON_PER_PROTOBUF * alert.getSerializedSize()
                <= roomBytes;
    if (!fits || !incidents.hasRoomForAlert(open.count(rule), open.size())) {
      omitted.add(key);
      return false;
    }
    omitted.remove(key);
    open.add(rule);
    return true;
  }

  private static boolean isOpen(Incident alert) {
    return alert.getClosedUnixNano() == 0;
  }

  /**
   * Takes back documents that were not written. The rule of the first one goes last, so that a
   * document that always fails does not block the other rules.
   */
  synchronized void retry(List<Incident> unwritten) {
    List<AlertKey> keys =
        unwritten.stream().map(one -> AlertKey.of(tenant, one.getRule())).toList();
    keys.subList(1, keys.size()).forEach(this::markChanged);
    changed.removeAll(RuleName.of(keys.getFirst())).forEach(this::markChanged);
    markChanged(keys.getFirst());
  }

  synchronized boolean hasChanges() {
    return !changed.isEmpty();
  }

  /** Whether a firing alert has no document for lack of room. */
  synchronized boolean omitsAlerts() {
    return omitted.stream()
        .map(episodes::get)
        .anyMatch(known -> known != null && !known.getLast().isOver());
  }
}
