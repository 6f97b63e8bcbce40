package io.heliograph.cluster;

import io.heliograph.base.upgrade.ClusterVersion;
import java.time.Duration;
import java.time.Instant;

/**
 * A server, as described by its last heartbeat.
 *
 * @param heardUnixNanos the send time of that heartbeat, by the server's own clock
 * @param details empty if the heartbeat comes from the roster file, which a running server's never
 *     does
 */
public record Member(ServerReport report, long heardUnixNanos, State state, ServerDetails details) {

  static final Duration UPGRADE_WAIT = Duration.ofMinutes(15);

  /** The state of a server. */
  public enum State {
    /** The server is keeping up with the log. */
    READY,
    /** The server sends heartbeats, but reports that a store lags or has an error. */
    BEHIND,
    /** The server has announced its shutdown. */
    STOPPED,
    /** The server's heartbeats have stopped. */
    SILENT
  }

  public String name() {
    return report.identity().name();
  }

  /** Whether the server is sending heartbeats. */
  public boolean isRunning() {
    return state == State.READY || state == State.BEHIND;
  }

  /** Whether the server is running, and all its stores are current. */
  boolean isReady() {
    return state == State.READY;
  }

  /** Whether the server is running, and its alerting stores are known to be current. */
  boolean canLead() {
    return isReady() || (isRunning() && details.canLead());
  }

  /**
   * Whether the cluster version must wait for this server. One that is down counts for 15 minutes:
   * a restart does not lock it out, and a removed server does not block the upgrade for long.
   */
  boolean holdsBackVersion(Instant now) {
    Duration silence = Duration.between(Instant.EPOCH.plusNanos(heardUnixNanos), now).abs();
    return details.version() < ClusterVersion.CURRENT
        && (isRunning() || silence.compareTo(UPGRADE_WAIT) < 0);
  }

  /** Whether the server stores only documents. */
  public boolean isReceiver() {
    return details.isReceiver();
  }
}
