package io.heliograph.receiver.connection;

import java.time.Duration;

/**
 * The limits on one port's connections.
 *
 * @param maxConnections maximum concurrent connections; further ones are closed immediately
 * @param firstBytesTimeout the time in which a connection must send the start of a request
 * @param idleTimeout the time after which a connection without a request is closed
 */
public record ConnectionLimits(
    int maxConnections, Duration firstBytesTimeout, Duration idleTimeout) {

  /** Many more than exporters and their proxies open; each may hold a flow-control window. */
  private static final int MAX_CONNECTIONS = 10_000;

  /** A client needs only one round trip. */
  private static final Duration FIRST_BYTES_TIMEOUT_MAX = Duration.ofSeconds(10);

  /**
   * The idle timeout, as a multiple of the request timeout. Keeps the connection of an exporter
   * that sends about once per request timeout.
   */
  private static final int IDLE_REQUEST_TIMEOUTS = 3;

  /** The age at which a connection is drained, so that clients rebalance across the servers. */
  public Duration maxAge() {
    return Duration.ofMinutes(30);
  }

  /**
   * The number of calls that a client may cancel per {@link #resetWindow} before its connection is
   * closed.
   */
  public int maxResets() {
    return 400;
  }

  /** The time in which {@link #maxResets} are counted. */
  public Duration resetWindow() {
    return Duration.ofMinutes(1);
  }

  /**
   * The limits of a server that waits {@code requestTimeout} for a request to arrive.
   *
   * <p>An idle timeout equal to an exporter's interval would close connections on which the next
   * request is already in transit.
   */
  public static ConnectionLimits forRequestTimeout(Duration requestTimeout) {
    Duration firstBytes =
        requestTimeout.compareTo(FIRST_BYTES_TIMEOUT_MAX) < 0
            ? requestTimeout
            : FIRST_BYTES_TIMEOUT_MAX;
    return new ConnectionLimits(
        MAX_CONNECTIONS, firstBytes, requestTimeout.multipliedBy(IDLE_REQUEST_TIMEOUTS));
  }
}
