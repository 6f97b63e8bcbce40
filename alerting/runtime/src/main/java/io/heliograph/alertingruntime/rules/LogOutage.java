package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.notification.OutageNotice;
import io.heliograph.alerting.notification.Receipts;
import io.heliograph.cluster.Lease;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides how one server of a cluster notifies while it cannot write to the shared log. The lease
 * lives in that log, so no server can hold it then. Each server reports its own outage, and the
 * last leader keeps sending as a stand-in: a duplicate notification is better than a missed one.
 * Thread-safe.
 */
public final class LogOutage {

  private static final Logger log = LoggerFactory.getLogger(LogOutage.class);

  /** Longer than a leader election in Kafka, and than a takeover of the lease. */
  private static final Duration THRESHOLD = Duration.ofSeconds(30);

  /** A process that was paused in the middle of a heartbeat is not in an outage. */
  private static final int CONFIRMATIONS = 3;

  /** After an outage of this length, missing data may be the reason that a rule has no result. */
  private static final Duration MISSING_DATA_THRESHOLD = Duration.ofSeconds(5);

  /** After an outage, exporters need time to retry. */
  private static final Duration CATCH_UP = Duration.ofMinutes(1);

  /** How long a former stand-in resolves the alerts that it sent. */
  private static final Duration HANDOVER = Duration.ofHours(1);

  private final Lease lease;
  private final LongSupplier nanoTime;

  /** This field and all below are guarded by this. */
  private int confirmations;

  private Optional<OutageNotice> ongoing = Optional.empty();
  private long endedNanos;
  private long standInEpoch;

  /**
   * @param nanoTime monotonic clock
   */
  public LogOutage(Lease lease, LongSupplier nanoTime) {
    this.lease = lease;
    this.nanoTime = nanoTime;
    this.endedNanos = nanoTime.getAsLong() - HANDOVER.toNanos();
  }

  /**
   * Updates the state. To be called every second.
   *
   * @return the alert: firing during an outage, and resolved once at its end
   */
  synchronized Optional<OutageNotice> check(long unixMillis) {
    Duration unavailable = lease.logUnavailableFor();
    confirmations = unavailable.compareTo(THRESHOLD) >= 0 ? confirmations + 1 : 0;
    if (ongoing.isEmpty() && confirmations >= CONFIRMATIONS) {
      ongoing =
          Optional.of(
              new OutageNotice(
                  OutageNotice.Kind.KAFKA, lease.name(), unixMillis - unavailable.toMillis(), 0));
      standInEpoch = lease.lastEpoch();
      log.warn(
          "Kafka is unavailable, sending notifications without the leader lease: sends_rule_alerts={}",
          standInEpoch != 0);
    } else if (ongoing.isPresent() && confirmations == 0) {
      OutageNotice ended = ongoing.get();
      ongoing = Optional.empty();
      endedNanos = nanoTime.getAsLong();
      log.info("Kafka is available again; only the lease holder sends notifications");
      return Optional.of(
          new OutageNotice(OutageNotice.Kind.KAFKA, ended.subject(), ended.startsAt(), unixMillis));
    }
    if (ongoing.isEmpty() && (lease.isHeld() || !hasEndedWithin(HANDOVER))) {
      standInEpoch = 0;
    }
    return ongoing;
  }

  private boolean hasEndedWithin(Duration duration) {
    return nanoTime.getAsLong() - endedNanos < duration.toNanos();
  }

  /** The epoch in which this server sends, as the leader or as a stand-in; 0 if it does not. */
  synchronized long epoch() {
    long held = lease.epoch();
    return held != 0 ? held : standInEpoch;
  }

  synchronized Receipts.Role role() {
    if (lease.isHeld() || standInEpoch == 0) {
      return Receipts.Role.HOLDER;
    }
    // A server that still reads the log can see that another one has taken over.
    return ongoing.isPresent() && lease.lastEpoch() == standInEpoch
        ? Receipts.Role.STAND_IN
        : Receipts.Role.FORMER_STAND_IN;
  }

  synchronized boolean isDataMissing() {
    return ongoing.isPresent()
        || hasEndedWithin(CATCH_UP)
        || lease.logUnavailableFor().compareTo(MISSING_DATA_THRESHOLD) >= 0;
  }
}
