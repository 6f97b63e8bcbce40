package io.heliograph.alerting.notification;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;

/**
 * Says whether it is time to tell one receiver of an alert. Immutable.
 *
 * @param routes gives the route of an alert; empty if the receiver is not told of it
 * @param silences says whether labels are silenced at a time
 * @param endsBefore how many alerts had ended when the receiver came
 */
record Policy(
    Destination destination,
    Function<Labels, Optional<Route>> routes,
    BiPredicate<Labels, Long> silences,
    long endsBefore) {

  /** How often an Alertmanager is told of an alert that fires. */
  static final Duration ALERTMANAGER_REPETITION = Duration.ofMinutes(1);

  /** How often others are, unless their route says: Alertmanager's default. */
  private static final Duration REPETITION = Duration.ofHours(4);

  /** An alert's effect on the next message of its group. */
  enum Urgency {
    /** The message goes now. */
    DUE,
    /** It is news that waits for more, and is in a message that goes before. */
    EARLY,
    /** The receiver knows of it. It is in the message, which has all that fires. */
    KNOWN,
    /** It is in no message for now. */
    HELD
  }

  /** Of an alert that fires, or has ended, and that the receiver does not know so. */
  Urgency ofNews(Subject.Seen alert, Route route, long now) {
    // To resolve wakes nobody, and ends an escalation.
    boolean isWelcome = alert.isResolved() && destination instanceof Destination.PagerDuty;
    if (!isWelcome && isHeld(alert, route, now)) {
      return Urgency.HELD;
    }
    // An alert may have started by a clock that was ahead.
    long age = Math.abs(now - Math.max(alert.startsAt(), alert.resolvedAt()));
    return route.groupWait().isZero() || age >= route.groupWait().toMillis()
        ? Urgency.DUE
        : Urgency.EARLY;
  }

  /**
   * Of an alert that fires, as the receiver knows.
   *
   * @param toldAt the evaluation that it was told of last
   */
  Urgency ofKnown(Subject subject, Subject.Seen alert, Route route, long toldAt, long now) {
    if (isHeld(alert, route, now)) {
      return Urgency.HELD;
    }
    return toldAt == Receipt.Entry.LONG_AGO
            || isRepeated(subject, route, Math.abs(subject.unixMillis() - toldAt))
        ? Urgency.DUE
        : Urgency.KNOWN;
  }

  private boolean isHeld(Subject.Seen alert, Route route, long now) {
    return route.isQuiet(now) || silences.test(alert.labels(), now);
  }

  private boolean isRepeated(Subject subject, Route route, long ageMillis) {
    if (destination instanceof Destination.Alertmanager) {
      return ageMillis >= ALERTMANAGER_REPETITION.toMillis();
    }
    return route.repeat().isZero()
        ? !subject.isIncident() && ageMillis >= REPETITION.toMillis()
        : ageMillis >= route.repeat().toMillis();
  }

  /** Whether the receiver should have heard of an alert that has ended without that. */
  boolean hasMissed(Subject.Seen end, Route route) {
    return end.endNumber() > endsBefore
        && !route.isQuiet(end.resolvedAt())
        && end.resolvedAt() - end.startsAt() >= route.groupWait().toMillis();
  }
}
