package io.heliograph.query.shard.transport;

/** Thrown when no replica of a shard can respond. The message is the last replica's failure. */
public final class ShardUnavailableException extends Exception {

  /** Starts the reason of a server that lacks a method. Releases send it, so it cannot change. */
  public static final String UNKNOWN_METHOD = "unknown method ";

  private static final long serialVersionUID = 1L;

  ShardUnavailableException(String reason) {
    super(reason, null, false, false);
  }

  /** Whether the replica runs a version without the requested method. */
  public boolean isUnknownMethod() {
    return reason().contains(UNKNOWN_METHOD);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
