package io.heliograph.cluster;

/**
 * A server, as described by its last heartbeat.
 *
 * @param heardUnixNanos the send time of that heartbeat, by the server's own clock
 */
public record Member(ServerReport report, long heardUnixNanos, State state) {

  /** The state of a server. */
  public enum State {
    /** The server is keeping up with the log. */
    READY,
    /** The server sends heartbeats, but reports that it is not ready for queries. */
    BEHIND,
    /** The server has announced its shutdown. */
    STOPPED,
    /** The server's heartbeats have stopped. */
    SILENT
  }

  public String name() {
    return report.identity().name();
  }
}
