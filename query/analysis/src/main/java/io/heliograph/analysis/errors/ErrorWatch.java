package io.heliograph.analysis.errors;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.analysis.errors.scan.ExceptionReads;
import io.heliograph.analysis.errors.scan.FoundExceptions;
import io.heliograph.analysis.errors.scan.Sighting;
import io.heliograph.analysis.errors.scan.SourceFilter;
import io.heliograph.api.v1.ErrorAlert;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.query.call.Call;
import io.heliograph.query.detection.ServiceIdentities;
import io.heliograph.query.shard.Shards;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Stores regressions, and opens and closes the alerts of new and regressed groups. Runs on the
 * leader. Different tenants may be checked concurrently.
 */
public final class ErrorWatch {

  /** Each check covers this time, and an alert ends after this time without an exception. */
  private static final long RECENT_NANOS = Duration.ofHours(1).toNanos();

  /** The document of a new group that no user has changed is deleted this long after its alert. */
  private static final long RETENTION_NANOS = Duration.ofDays(1).toNanos();

  /** Twice the default delay of the SDKs' batch span processor. */
  private static final long EXPORT_NANOS = Duration.ofSeconds(10).toNanos();

  /**
   * Limits the notifications and documents if an application creates an unbounded number of groups.
   */
  private static final int NEW_GROUPS_PER_SERVICE_MAX = 100;

  /** The limit of all services together. One service must not use up the alerts of the others. */
  private static final int NEW_GROUPS_MAX = 1_000;

  private static final Limit NEW_GROUPS =
      new Limit(
          "new_error_alerts",
          "New error groups with a recent alert",
          "Further new groups get no NewError alert. Resolve or ignore new groups to make room.");

  private final ExceptionReads reads;
  private final ErrorDocuments documents;

  /** By tenant: the recent groups that are known not to be new, which saves reading the history. */
  private final Map<String, Set<MergedGroup>> oldGroups = new ConcurrentHashMap<>();

  public ErrorWatch(Shards shards, ErrorDocuments documents) {
    this.reads = new ExceptionReads(shards, documents::rules);
    this.documents = documents;
  }

  /**
   * Checks a tenant. Reads no telemetry unless a group can regress, end its alert or be new.
   *
   * @return whether the limit on new groups has left a group without its alert
   */
  public boolean check(Call call, long now) throws InterruptedException {
    String tenant = call.tenant();
    Map<String, ErrorGroupState> states = documents.states(tenant);
    ErrorNotifications settings = documents.notifications(tenant);
    for (Map.Entry<String, ErrorGroupState> each : states.entrySet()) {
      if (isExpired(each.getValue(), now)) {
        documents.delete(tenant, each.getKey());
      }
    }
    if (!settings.getOnNew() && states.values().stream().noneMatch(ErrorWatch::isWatched)) {
      return false;
    }
    TimeRange range = new TimeRange(now - RECENT_NANOS, Long.MAX_VALUE);
    FoundExceptions found = reads.sightings(call, range);
    // A source's first and last time say nothing about the present if its last is next year.
    Supplier<FoundExceptions> present =
        Suppliers.memoize(() ->
            reads.sample(
                call, new TimeRange(now - RECENT_NANOS, now + RECENT_NANOS), SourceFilter.ALL));
    Map<String, GroupHistory> recent =
        withRecurrences(
            Suppliers.memoize(
                () -> Occurrences.of(present.get().samples().values(), call.budget())),
            states,
            GroupHistory.byGroup(
                found.sightings().stream().filter(one -> range.contains(one.lastUnixNanos()))));
    GroupMerges merges = documents.merges(tenant).withSuccessors(recent);
    for (MergedGroup group : merges.groupsOf(states.keySet())) {
      Optional<GroupHistory> history = group.history(recent);
      if (history.isPresent()) {
        storeRegression(tenant, group, recent, settings, now);
      }
      if (found.warnings().isEmpty()) {
        for (String id : group.memberIds()) {
          if (history.isEmpty()
              || isOnlyInTheFuture(history.get(), documents.state(tenant, id), present, now)) {
            change(tenant, id, state -> withEndedAlert(state, now));
          }
        }
      }
    }
    boolean isLimited =
        settings.getOnNew()
            && alertNew(
                call,
                merges.groupsOf(new TreeSet<>(recent.keySet())),
                recent,
                states,
                settings,
                now);
    new StatusMigration(reads, documents).run(call, new FormerGroups(recent.values()), now);
    return isLimited;
  }

  /** Reads single occurrences only while a group needs them; see {@link FutureExceptions}. */
  private static Map<String, GroupHistory> withRecurrences(
      Supplier<Map<String, List<Occurrence>>> occurrences,
      Map<String, ErrorGroupState> states,
      Map<String, GroupHistory> recent) {
    Map<String, GroupHistory> histories = new HashMap<>(recent);
    states.forEach((id, state) ->
        histories.computeIfPresent(
            id,
            (_, history) ->
                history.mayHideRegression(state)
                    ? history.withRecurrences(state, occurrences.get().getOrDefault(id, List.of()))
                    : history));
    return histories;
  }

  /* An exception that is dated next year must not keep its group's alert firing until then. */
  private static boolean isOnlyInTheFuture(
      GroupHistory recent, ErrorGroupState state, Supplier<FoundExceptions> present, long now) {
    return isFiring(state)
        && now - state.getAlert().getStartUnixNano() > RECENT_NANOS
        && recent.last().lastUnixNanos() > now + RECENT_NANOS
        && present.get().warnings().isEmpty()
        && recent.sightings().stream()
            .noneMatch(one -> present.get().samples().containsKey(one.source().groupId()));
  }

  /*
   * The status changes in the members that occurred again. The alert is in the first member, which
   * has the group's ID. That is written first, so that a new leader completes an interrupted change.
   */
  private void storeRegression(
      String tenant,
      MergedGroup group,
      Map<String, GroupHistory> recent,
      ErrorNotifications settings,
      long now)
      throws InterruptedException {
    for (String id : group.memberIds()) {
      GroupHistory history = recent.get(id);
      change(
          tenant,
          id,
          state -> {
            ErrorGroupState changed = history == null ? state : history.current(state);
            return id.equals(group.id()) && settings.getOnRegression() && !isFiring(state)
                ? regression(tenant, group, recent)
                    .map(cause ->
                        changed.toBuilder().setAlert(alert(cause, now).setRegression(true)).build())
                    .orElse(changed)
                : changed;
          });
    }
  }

  /** The latest sighting that reopens a group; empty unless the group as a whole is resolved. */
  private Optional<Sighting> regression(
      String tenant, MergedGroup group, Map<String, GroupHistory> recent) {
    Function<String, ErrorGroupState> state = id -> documents.state(tenant, id);
    if (group.state(state).getStatus() != ErrorStatus.ERROR_STATUS_RESOLVED) {
      return Optional.empty();
    }
    return group.memberIds().stream()
        .flatMap(id ->
            Optional.ofNullable(recent.get(id))
                .flatMap(history -> history.regression(state.apply(id)))
                .stream())
        .max(Sighting.BY_LAST);
  }

  private void change(String tenant, String id, UnaryOperator<ErrorGroupState> change)
      throws InterruptedException {
    var _ = documents.change(tenant, id, "", change);
  }

  private static boolean isWatched(ErrorGroupState state) {
    return state.getStatus() == ErrorStatus.ERROR_STATUS_RESOLVED
        || isFiring(state)
        || FormerGroups.isPending(state);
  }

  private static boolean isFiring(ErrorGroupState state) {
    return state.hasAlert() && state.getAlert().getEndUnixNano() == 0;
  }

  private static boolean isExpired(ErrorGroupState state, long now) {
    long end = state.getAlert().getEndUnixNano();
    return state.getChangedUnixNano() == 0 && end != 0 && now - end > RETENTION_NANOS;
  }

  /** The state after a change of the status, which ends the group's alert. */
  static ErrorGroupState replacing(ErrorGroupState before, ErrorGroupState after, long now) {
    return before.hasAlert()
        ? withEndedAlert(after.toBuilder().setAlert(before.getAlert()).build(), now)
        : after;
  }

  /** Gives a firing alert an end time. */
  private static ErrorGroupState withEndedAlert(ErrorGroupState state, long now) {
    ErrorAlert alert = state.getAlert();
    return isFiring(state)
        ? state.toBuilder()
            .setAlert(alert.toBuilder().setEndUnixNano(Math.max(now, alert.getStartUnixNano())))
            .build()
        : state;
  }

  /** Returns whether the limit excludes a group that may be new. */
  private boolean alertNew(
      Call call,
      List<MergedGroup> recent,
      Map<String, GroupHistory> histories,
      Map<String, ErrorGroupState> states,
      ErrorNotifications settings,
      long now)
      throws InterruptedException {
    Set<MergedGroup> old = oldGroups.computeIfAbsent(call.tenant(), _ -> new HashSet<>());
    old.retainAll(Set.copyOf(recent));
    Multiset<String> alerted = alertedServices(states);
    List<MergedGroup> unknown =
        recent.stream()
            .filter(group -> !old.contains(group))
            .filter(group -> group.memberIds().stream().noneMatch(states::containsKey))
            .toList();
    List<MergedGroup> candidates =
        unknown.stream()
            .filter(
                group -> group.history(histories).stream().allMatch(one -> hasRoom(alerted, one)))
            .toList();
    boolean isLimited = candidates.size() < unknown.size();
    if (candidates.isEmpty()) {
      return isLimited;
    }
    TimeRange range = new TimeRange(now - RECENT_NANOS, Long.MAX_VALUE);
    GroupCounts counts = GroupCounts.read(reads, call, range, SourceFilter.ALL);
    long since = Math.max(range.startUnixNanos(), settings.getOnNewSinceUnixNano());
    for (MergedGroup group : candidates) {
      GroupHistory history = group.history(counts.histories()).orElse(null);
      if (history != null
          && (history.firstUnixNanos() < since
              || isInFrozenRollups(history, counts, histories, since))) {
        old.add(group);
      } else if (history != null && !hasRoom(alerted, history)) {
        isLimited = true;
      } else if (history != null
          && counts.warnings().isEmpty()
          && !FormerGroups.mayBeKnown(history, states)
          && isSettled(group.occurrences(counts.occurrences()), now)) {
        ErrorAlert alert = alert(history.last(), now).build();
        alerted.add(alert.getService());
        change(
            call.tenant(),
            group.id(),
            state ->
                isUntouched(state)
                    ? state.toBuilder()
                        .setAlert(alert)
                        .setGroupingVersion(FormerGroups.CURRENT_RULES)
                        .build()
                    : state);
      }
    }
    return isLimited;
  }

  /**
   * Whether a group is older under another ID. The rollups of thinned partitions cannot be rebuilt,
   * so their exceptions can stay in the groups of the earlier rules.
   */
  private static boolean isInFrozenRollups(
      GroupHistory history, GroupCounts counts, Map<String, GroupHistory> recent, long since) {
    return history.sightings().stream()
        .map(one -> one.source().fingerprint().version2Id())
        .filter(id -> !recent.containsKey(id))
        .flatMap(id -> Stream.ofNullable(counts.histories().get(id)))
        .anyMatch(former -> former.firstUnixNanos() < since);
  }

  /**
   * @param alerted the service of each new group that has an alert
   */
  private static boolean hasRoom(Multiset<String> alerted, GroupHistory group) {
    return alerted.size() < NEW_GROUPS_MAX
        && alerted.count(group.last().source().service()) < NEW_GROUPS_PER_SERVICE_MAX;
  }

  private static Multiset<String> alertedServices(Map<String, ErrorGroupState> states) {
    return states.values().stream()
        .filter(state -> state.getChangedUnixNano() == 0)
        .map(state -> state.getAlert().getService())
        .collect(Collectors.toCollection(HashMultiset::create));
  }

  /** The use of the limits on alerts for new groups, given a tenant's stored states. */
  public static Stream<LimitUse> limitUses(String tenant, Map<String, ErrorGroupState> states) {
    Multiset<String> alerted = alertedServices(states);
    Limit perService = NEW_GROUPS.perService();
    return Stream.concat(
        Stream.of(NEW_GROUPS.ofTenant(tenant, alerted.size(), NEW_GROUPS_MAX)),
        alerted.entrySet().stream()
            .map(one ->
                perService
                    .ofTenant(tenant, one.getCount(), NEW_GROUPS_PER_SERVICE_MAX)
                    .by(one.getElement())));
  }

  private static boolean isUntouched(ErrorGroupState state) {
    return !state.hasAlert() && state.getChangedUnixNano() == 0;
  }

  /* A longer recording of the same exception may still be in an exporter's batch. */
  private static boolean isSettled(List<Occurrence> occurrences, long now) {
    return occurrences.stream().anyMatch(one -> now - one.unixNanos() >= EXPORT_NANOS);
  }

  private static ErrorAlert.Builder alert(Sighting sighting, long now) {
    return ErrorAlert.newBuilder()
        .setService(sighting.source().service())
        .setIdentity(
            ServiceIdentities.of(sighting.source().service(), sighting.source().serviceId()))
        .setVersion(sighting.source().version())
        .setEnvironment(sighting.source().environment())
        .setType(sighting.source().fingerprint().type())
        .setMessage(sighting.message())
        .setStartUnixNano(now);
  }
}
