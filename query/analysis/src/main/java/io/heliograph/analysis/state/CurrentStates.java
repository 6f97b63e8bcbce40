package io.heliograph.analysis.state;

import io.heliograph.query.cache.DataVersions;
import java.time.Duration;
import java.util.Map;

/**
 * The own states of all services of a tenant, from a complete read. Immutable.
 *
 * <p>Judging 600 services is too slow for each page. So every server does it in the background, and
 * a query that allows the age only adds the incidents and alerts. For example, states are judged at
 * 12:00:00, and an incident opens at 12:00:08. A page at 12:00:09 shows the incident's services as
 * failing, with the figures of 12:00:00.
 *
 * @param time in Unix nanoseconds
 * @param versions those of the tenant's spans, taken before they were read
 * @param settings see {@link Reading#settings}
 */
record CurrentStates(
    long time, DataVersions versions, Object settings, Map<Subject, OwnState> states) {

  private static final Duration AGE_MAX = Duration.ofSeconds(30);

  /** Whether they can stand for the states at a time. A viewer's clock may be a little behind. */
  boolean areRecent(long wanted, long now, Duration maxAge) {
    return time <= Math.min(now, wanted + Timeline.SLICE)
        && now - time < Math.min(maxAge.toNanos(), AGE_MAX.toNanos());
  }
}
