package io.heliograph.cluster;

/**
 * A server as the last of its heartbeats tells.
 *
 * @param heardUnixNanos when that was sent, by the server's own clock
 */
public record Member(ServerReport report, long heardUnixNanos, State state) {

  /** The state of a server. */
  public enum State {
    /** It follows the log closely. */
    READY,
    /** It is heard, and says that it should not be asked. */
    BEHIND,
    /** It has said that it stops. */
    STOPPED,
    /** It is not heard any more. */
    SILENT
  }

  public String name() {
    return report.identity().name();
  }
}
