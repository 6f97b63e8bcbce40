package io.heliograph.analysis.errors;

import io.heliograph.analysis.errors.scan.ExceptionReads;
import io.heliograph.analysis.errors.scan.FoundExceptions;
import io.heliograph.analysis.errors.scan.Sighting;
import io.heliograph.analysis.errors.scan.SourceFilter;
import io.heliograph.api.v1.ErrorAlert;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorNotifications;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * Stores regressions, and opens and closes the alerts of new and regressed groups. Runs on the
 * leader. Confined to one thread.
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
  private static final int NEW_GROUPS_MAX = 100;

  private final ExceptionReads reads;
  private final ErrorDocuments documents;

  /** By tenant: the recent groups that are known not to be new, which saves reading the history. */
  private final Map<String, Set<String>> oldGroups = new HashMap<>();

  public ErrorWatch(ExceptionReads reads, ErrorDocuments documents) {
    this.reads = reads;
    this.documents = documents;
  }

  /** Checks a tenant. Reads no telemetry unless a group can regress, end its alert or be new. */
  public void check(Call call, long now) throws InterruptedException {
    String tenant = call.tenant();
    Map<String, ErrorGroupState> states = documents.states(tenant);
    ErrorNotifications settings = documents.notifications(tenant);
    for (Map.Entry<String, ErrorGroupState> each : states.entrySet()) {
      if (isExpired(each.getValue(), now)) {
        documents.delete(tenant, each.getKey());
      }
    }
    if (!settings.getOnNew() && states.values().stream().noneMatch(ErrorWatch::isWatched)) {
      return;
    }
    TimeRange range = new TimeRange(now - RECENT_NANOS, Long.MAX_VALUE);
    FoundExceptions found = reads.sightings(call, range);
    Map<String, GroupHistory> recent =
        GroupHistory.byGroup(
            found.sightings().stream().filter(one -> range.contains(one.lastUnixNanos())));
    for (String id : states.keySet()) {
      GroupHistory history = recent.get(id);
      if (history != null) {
        change(tenant, id, state -> regressed(state, history, settings, now));
      } else if (found.warnings().isEmpty()) {
        change(tenant, id, state -> withEndedAlert(state, now));
      }
    }
    if (settings.getOnNew()) {
      alertNew(call, recent.keySet(), states, settings, now);
    }
  }

  private void change(String tenant, String id, UnaryOperator<ErrorGroupState> change)
      throws InterruptedException {
    var _ = documents.change(tenant, id, "", change);
  }

  private static boolean isWatched(ErrorGroupState state) {
    return state.getStatus() == ErrorStatus.ERROR_STATUS_RESOLVED
        || (state.hasAlert() && state.getAlert().getEndUnixNano() == 0);
  }

  private static boolean isExpired(ErrorGroupState state, long now) {
    long end = state.getAlert().getEndUnixNano();
    return state.getChangedUnixNano() == 0 && end != 0 && now - end > RETENTION_NANOS;
  }

  private static ErrorGroupState regressed(
      ErrorGroupState state, GroupHistory history, ErrorNotifications settings, long now) {
    return history
        .regression(state)
        .map(sighting -> {
          ErrorGroupState.Builder changed =
              state.toBuilder().setStatus(ErrorStatus.ERROR_STATUS_REGRESSED);
          if (settings.getOnRegression()) {
            changed.setAlert(alert(sighting, now).setRegression(true));
          }
          return changed.build();
        })
        .orElse(state);
  }

  /** Gives a firing alert an end time. */
  static ErrorGroupState withEndedAlert(ErrorGroupState state, long now) {
    ErrorAlert alert = state.getAlert();
    return state.hasAlert() && alert.getEndUnixNano() == 0
        ? state.toBuilder()
            .setAlert(alert.toBuilder().setEndUnixNano(Math.max(now, alert.getStartUnixNano())))
            .build()
        : state;
  }

  private void alertNew(
      Call call,
      Set<String> recent,
      Map<String, ErrorGroupState> states,
      ErrorNotifications settings,
      long now)
      throws InterruptedException {
    Set<String> old = oldGroups.computeIfAbsent(call.tenant(), _ -> new HashSet<>());
    old.retainAll(recent);
    Set<String> candidates = new TreeSet<>(recent);
    candidates.removeIf(id -> old.contains(id) || states.containsKey(id));
    long remaining =
        NEW_GROUPS_MAX
            - states.values().stream().filter(it -> it.getChangedUnixNano() == 0).count();
    if (candidates.isEmpty() || remaining <= 0) {
      return;
    }
    TimeRange range = new TimeRange(now - RECENT_NANOS, Long.MAX_VALUE);
    GroupCounts counts = GroupCounts.read(reads, call, range, SourceFilter.ALL);
    long since = Math.max(range.startUnixNanos(), settings.getOnNewSinceUnixNano());
    for (String id : candidates) {
      GroupHistory history = counts.histories().get(id);
      if (history != null && history.firstUnixNanos() < since) {
        old.add(id);
      } else if (history != null
          && counts.warnings().isEmpty()
          && isSettled(counts.occurrences().getOrDefault(id, List.of()), now)
          && remaining-- > 0) {
        ErrorAlert alert = alert(history.last(), now).build();
        change(
            call.tenant(),
            id,
            state -> isUntouched(state) ? state.toBuilder().setAlert(alert).build() : state);
      }
    }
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
        .setVersion(sighting.source().version())
        .setEnvironment(sighting.source().environment())
        .setType(sighting.source().fingerprint().type())
        .setMessage(sighting.message())
        .setStartUnixNano(now);
  }
}
