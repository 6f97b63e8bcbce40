package io.heliograph.alertingruntime.incident;

import io.heliograph.api.v1.FiredRule;
import io.heliograph.api.v1.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A time in which an alert fired, as this server saw it. Immutable.
 *
 * @param start when it came to fire
 * @param end when it was resolved, or was last seen to fire
 */
record Episode(FiredRule rule, Instant start, Instant end, boolean isOver) {

  /** The same after another evaluation. Annotations follow once a minute: each is a new version. */
  Episode until(Instant evaluatedAt, FiredRule latest) {
    boolean isDue =
        Duration.between(start, evaluatedAt).toMinutes() > Duration.between(start, end).toMinutes();
    return new Episode(isDue ? latest : rule, start, evaluatedAt, false);
  }

  /**
   * The incident that it is. Other servers saw the same alert at somewhat other times: an incident
   * that one of them has written is this one if their times overlap.
   *
   * @param written all incidents of the alert
   * @param earlier what this server saw of the alert before, the oldest first
   */
  RuleIncident incident(AlertKey key, List<Incident> written, List<Episode> earlier) {
    Instant from = start;
    Incident same = null;
    for (Incident each : written) {
      Instant closed = closed(each, earlier);
      boolean isOverlapping = closed.isAfter(start) && (!isOver || start(each).isBefore(end));
      if ((isOverlapping || each.getId().equals(key.id(start)))
          && (same == null || start(each).isAfter(start(same)))) {
        same = each;
      }
    }
    if (same != null && !isOver && end.isAfter(closed(same, earlier))) {
      // Another server saw it end, and yet it fires.
      from = closed(same, earlier);
      same = null;
    }
    return new RuleIncident(
        key.tenant(),
        same == null ? key.id(from) : same.getId(),
        rule,
        from,
        isOver ? end : Instant.EPOCH);
  }

  private static Instant start(Incident incident) {
    return Instant.EPOCH.plusNanos(incident.getStartUnixNano());
  }

  /** When an incident was closed, or is about to be; never if neither. */
  private static Instant closed(Incident incident, List<Episode> earlier) {
    return incident.getClosedUnixNano() != 0
        ? Instant.EPOCH.plusNanos(incident.getClosedUnixNano())
        : earlier.stream()
            .map(Episode::end)
            .filter(start(incident)::isBefore)
            .findFirst()
            .orElse(Instant.MAX);
  }
}
