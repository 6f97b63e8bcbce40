package io.heliograph.alerting.evaluation;

import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One series of an alerting rule's result, and what became of it. All times are unix milliseconds
 * of evaluations. Immutable.
 *
 * <pre>
 *   a result ──► pending ──held long enough──► firing ──no result──► resolved ──► forgotten
 *                   └──no result──► forgotten     └──a result, or not long ago──┘ (keeps firing)
 * </pre>
 *
 * @param labels what tells it from others, with {@code alertname}
 * @param annotations of the last result
 * @param value of the last result; 0 if that is a histogram
 * @param activeAt since when there are results
 */
public record Alert(
    Labels labels,
    SortedMap<String, String> annotations,
    double value,
    long activeAt,
    Phase phase) {

  /** The label that has the rule's name. */
  public static final String NAME_LABEL = "alertname";

  /** A resolved alert is told again for a while, in case that nobody heard it. */
  static final Duration RESOLVED_RETENTION = Duration.ofMinutes(15);

  /** The clocks of the servers that share an alert may differ by this much. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);

  public Alert {
    annotations = Collections.unmodifiableSortedMap(new TreeMap<>(annotations));
  }

  /** How far an alert is. */
  public sealed interface Phase {

    /** When it began. */
    long since();

    /** The name that Prometheus has for it. */
    String text();

    /** There are results, not yet for long enough. */
    record Pending(long since) implements Phase {
      @Override
      public String text() {
        return "pending";
      }
    }

    /**
     * There were results for long enough.
     *
     * @param keptSince since when there are none, if it goes on firing without
     */
    record Firing(long since, OptionalLong keptSince) implements Phase {
      @Override
      public String text() {
        return "firing";
      }
    }

    /** It fired, and there are no results any more. */
    record Resolved(long firedAt, long since) implements Phase {
      @Override
      public String text() {
        return "inactive";
      }
    }
  }

  /** The alert of a series that had none. */
  static Alert begin(Labels labels, SortedMap<String, String> annotations, double value, long now) {
    return new Alert(labels, annotations, value, now, new Phase.Pending(now));
  }

  public boolean isFiring() {
    return phase instanceof Phase.Firing;
  }

  public boolean isResolved() {
    return phase instanceof Phase.Resolved;
  }

  /** The alert when there is a result again. */
  Alert with(Alert latest, long now, Duration holdDuration) {
    return isResolved()
        ? latest.held(OptionalLong.empty(), now, holdDuration)
        : new Alert(labels, latest.annotations, latest.value, activeAt, phase)
            .held(OptionalLong.empty(), now, holdDuration);
  }

  /**
   * Fires when it has been active for long enough; a rule may also have come to want more.
   *
   * @param keptSince as in {@link Phase.Firing}
   */
  Alert held(OptionalLong keptSince, long now, Duration holdDuration) {
    if (activeAt - now > CLOCK_SKEW.toMillis()) {
      // The clock was set back: a firing alert keeps firing, and a pending one starts again.
      long since = isFiring() ? now - holdDuration.toMillis() : now;
      Phase next = isFiring() ? phase : new Phase.Pending(now);
      return new Alert(labels, annotations, value, since, next).held(keptSince, now, holdDuration);
    }
    boolean isLongEnough = now - activeAt >= holdDuration.toMillis();
    if (phase instanceof Phase.Firing firing) {
      return in(
          isLongEnough ? new Phase.Firing(firing.since(), keptSince) : new Phase.Pending(now));
    }
    return isLongEnough ? in(new Phase.Firing(now, keptSince)) : this;
  }

  /** The alert when nobody looks at it any more. */
  Alert resolved(long now) {
    return in(new Phase.Resolved(phase.since(), now));
  }

  private Alert in(Phase next) {
    return new Alert(labels, annotations, value, activeAt, next);
  }

  /** The alert as if it had been active since another time. */
  Alert activeSince(long time) {
    return new Alert(labels, annotations, value, time, phase);
  }

  /** The alert when there is no result; empty if it is forgotten. */
  Optional<Alert> without(long now, Duration holdDuration, Duration keepFiringFor) {
    return switch (phase) {
      case Phase.Pending ignored -> Optional.empty();
      case Phase.Firing(long firedAt, OptionalLong keptSince) -> {
        long since = Math.min(keptSince.orElse(now), now);
        yield Optional.of(
            now - since < keepFiringFor.toMillis()
                ? held(OptionalLong.of(since), now, holdDuration)
                : in(new Phase.Resolved(firedAt, now)));
      }
      case Phase.Resolved(long firedAt, long resolvedAt) ->
          now - resolvedAt > RESOLVED_RETENTION.toMillis() ? Optional.empty() : Optional.of(this);
    };
  }
}
