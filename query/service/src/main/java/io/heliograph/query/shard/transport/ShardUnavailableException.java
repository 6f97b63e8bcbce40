package io.heliograph.query.shard.transport;

/** Thrown when no replica of a shard can respond. The message is the last replica's failure. */
public final class ShardUnavailableException extends Exception {

  private static final long serialVersionUID = 1L;

  ShardUnavailableException(String reason) {
    super(reason, null, false, false);
  }

  public String reason() {
    return String.valueOf(getMessage());
  }
}
