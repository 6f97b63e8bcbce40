package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.FormerGroups.CURRENT_RULES;

import io.heliograph.analysis.errors.scan.ExceptionReads;
import io.heliograph.analysis.errors.scan.FoundExceptions;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.ErrorStatus;
import io.heliograph.query.call.Call;
import java.util.Map;

/**
 * Stores the statuses that groups inherit from {@link FormerGroups}, and marks the former ones as
 * passed on, so that no later fault inherits them. An interrupted run is completed by the next.
 * Runs on the leader. Thread-safe.
 */
record StatusMigration(ExceptionReads reads, ErrorDocuments documents) {

  /**
   * @param recent the groups of the latest exceptions
   */
  void run(Call call, FormerGroups recent, long now) throws InterruptedException {
    String tenant = call.tenant();
    Map<String, ErrorGroupState> states = documents.states(tenant);
    if (states.entrySet().stream().noneMatch(each -> isDue(each, recent))) {
      return;
    }
    FoundExceptions found = reads.sightings(call, GroupCounts.historyOf(now));
    FormerGroups former =
        new FormerGroups(GroupHistory.byGroup(found.sightings().stream()).values());
    if (!found.warnings().isEmpty()) {
      return;
    }
    for (Map.Entry<String, ErrorGroupState> heir : former.inherited(states).entrySet()) {
      var _ =
          documents.change(
              tenant, heir.getKey(), "", own -> withStatusOf(heir.getValue(), own, now));
    }
    for (Map.Entry<String, ErrorGroupState> each : states.entrySet()) {
      if (isDue(each, former)) {
        long changed = each.getValue().getChangedUnixNano();
        var _ =
            documents.change(
                tenant,
                each.getKey(),
                "",
                state ->
                    state.getChangedUnixNano() == changed
                        ? state.toBuilder().setGroupingVersion(CURRENT_RULES).build()
                        : state);
      }
    }
  }

  /* A resolved group usually has no exceptions. It waits for one, which is then a regression. */
  private static boolean isDue(Map.Entry<String, ErrorGroupState> state, FormerGroups groups) {
    return FormerGroups.isPending(state.getValue())
        && (state.getValue().getStatus() != ErrorStatus.ERROR_STATUS_RESOLVED
            || groups.history(state.getValue().getGroupingVersion(), state.getKey()).isPresent());
  }

  private static ErrorGroupState withStatusOf(
      ErrorGroupState inherited, ErrorGroupState own, long now) {
    return own.getChangedUnixNano() >= inherited.getChangedUnixNano()
        ? own
        : ErrorWatch.replacing(own, inherited, now);
  }
}
