package io.heliograph.alerting.notification;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides whether a receiver is failing. One accepted message does not end a failure while another
 * group, whose last attempt failed, is still due. Confined to one thread at a time.
 */
final class ReceiverHealth {

  /**
   * A failure ends after this time if nothing is left to retry, as after a silence. A new leader
   * has this long to evaluate its rules and try again.
   */
  private static final Duration EXPIRY = Duration.ofMinutes(5);

  private final Set<String> failedGroups = new HashSet<>();
  private Optional<ReceiverFailure> failure = Optional.empty();
  private boolean wasLastAccepted;
  private long failedAt;

  void onAccepted(List<String> groupIds) {
    groupIds.forEach(failedGroups::remove);
    wasLastAccepted = true;
  }

  /** Starts or continues a failure, which keeps its earliest start. */
  void onFailed(List<String> groupIds, ReceiverFailure latest, long now) {
    failedGroups.addAll(groupIds);
    failure = Optional.of(failure.map(latest::continuing).orElse(latest));
    wasLastAccepted = false;
    failedAt = now;
  }

  /** Continues the failure that an earlier leader saw, unless this one has seen the recovery. */
  void inherit(ReceiverFailure earlier, long now) {
    if (!wasLastAccepted) {
      onFailed(List.of(), failure.orElse(earlier).continuing(earlier), now);
    }
  }

  /**
   * @param isDue tests the ID of a group
   */
  Optional<ReceiverFailure> failure(Predicate<String> isDue, long now) {
    failedGroups.removeIf(isDue.negate());
    if (failedGroups.isEmpty()
        && (wasLastAccepted || Math.abs(now - failedAt) >= EXPIRY.toMillis())) {
      failure = Optional.empty();
    }
    return failure;
  }
}
