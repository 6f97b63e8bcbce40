package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Decides when to notify one receiver of an alert. Immutable.
 *
 * @param routes returns an alert's route; empty if the receiver does not get the alert
 * @param silences tests whether labels are silenced at a given time
 * @param endsBefore the number of alerts that had resolved when the receiver was added
 */
record NotificationPolicy(
    Destination destination,
    Function<Labels, Optional<Route>> routes,
    BiPredicate<Labels, Long> silences,
    long endsBefore) {

  /** How often a firing alert is resent to an Alertmanager. */
  static final Duration ALERTMANAGER_REPETITION = Duration.ofMinutes(1);

  /** The repeat interval for other receivers, unless the route sets one. Alertmanager's default. */
  private static final Duration DEFAULT_REPEAT_INTERVAL = Duration.ofHours(4);

  /** The group interval of chats and email, unless the route sets one. Programs have none. */
  private static final Duration DEFAULT_GROUP_INTERVAL = Duration.ofMinutes(1);

  /** An alert's effect on the next message of its group. */
  enum Urgency {
    /** The first message of a critical alert. It skips the group interval and the other groups. */
    URGENT,
    /** The message is sent once the group interval has passed. */
    DUE,
    /**
     * The change waits for the group wait or its root cause, but joins any message that is sent
     * earlier.
     */
    EARLY,
    /** Already sent. The alert is included because a message lists all firing alerts. */
    KNOWN,
    /** The alert is omitted from messages for now. */
    HELD
  }

  /** The urgency of a firing or resolved alert whose state the receiver does not have yet. */
  Urgency urgencyOfChange(AlertSource.ObservedAlert alert, Route route, long now) {
    // Resolving a PagerDuty alert pages nobody, and stops its escalation.
    boolean bypassesHold = alert.isResolved() && destination instanceof Destination.PagerDuty;
    if (!bypassesHold && isHeld(alert, route, now)) {
      return Urgency.HELD;
    }
    if (alert.cause().get().isPending()) {
      return Urgency.EARLY;
    }
    // The start time may come from a clock that was ahead.
    long age = Math.abs(now - Math.max(alert.startsAt(), alert.resolvedAt()));
    return route.groupWait().isZero() || age >= route.groupWait().toMillis()
        ? urgencyOfNews(alert)
        : Urgency.EARLY;
  }

  private static Urgency urgencyOfNews(AlertSource.ObservedAlert alert) {
    return !alert.isResolved() && NotifiedAlert.isCritical(alert.labels().get("severity"))
        ? Urgency.URGENT
        : Urgency.DUE;
  }

  Duration groupInterval(Route route) {
    return route
        .groupInterval()
        .orElse(destination.isReadByPeople() ? DEFAULT_GROUP_INTERVAL : Duration.ZERO);
  }

  /**
   * The urgency of a firing alert that the receiver was already notified of.
   *
   * @param sent the alert as it was last sent
   */
  Urgency urgencyOfRepeat(
      AlertSource source,
      AlertSource.ObservedAlert alert,
      Route route,
      Receipt.Entry sent,
      long now) {
    if (isHeld(alert, route, now)) {
      return Urgency.HELD;
    }
    // Only an incident changes while it fires.
    NotifiedAlert current = source.isIncident() ? alert.notified().get() : sent.alert();
    if (sent.notifiedAt() == Receipt.Entry.UNCONFIRMED
        || IncidentNotice.hasNewSeverity(sent.alert(), current)) {
      return urgencyOfNews(alert);
    }
    long ageMillis = Math.abs(source.unixMillis() - sent.notifiedAt());
    return isRepeated(source, route, ageMillis) ? Urgency.DUE : Urgency.KNOWN;
  }

  private boolean isHeld(AlertSource.ObservedAlert alert, Route route, long now) {
    return route.isQuiet(now) || silences.test(alert.labels(), now);
  }

  private boolean isRepeated(AlertSource source, Route route, long ageMillis) {
    if (destination instanceof Destination.Alertmanager) {
      return ageMillis >= ALERTMANAGER_REPETITION.toMillis();
    }
    return route.repeat().isZero()
        ? !source.isIncident() && ageMillis >= DEFAULT_REPEAT_INTERVAL.toMillis()
        : ageMillis >= route.repeat().toMillis();
  }

  /**
   * Whether an alert has resolved, but must still be sent as firing if it never was. People can
   * read a resolution alone, and an old alert should no longer page anybody.
   */
  boolean needsFiring(AlertSource.ObservedAlert alert, long now) {
    return alert.isResolved()
        && !destination.isReadByPeople()
        && now - alert.resolvedAt() <= Alert.RESOLVED_RETENTION.toMillis()
        && routes
            .apply(alert.labels())
            .filter(route -> hasMissed(alert, route) && !isHeld(alert, route, now))
            .isPresent();
  }

  /** Whether a resolved alert should have been sent to the receiver while it was firing. */
  boolean hasMissed(AlertSource.ObservedAlert end, Route route) {
    return end.endNumber() > endsBefore
        && !route.isQuiet(end.resolvedAt())
        && end.resolvedAt() - end.startsAt() >= route.groupWait().toMillis();
  }
}
