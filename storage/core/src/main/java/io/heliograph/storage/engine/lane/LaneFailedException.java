package io.heliograph.storage.engine.lane;

/**
 * A lane has come upon a bug, at a frame that the consumer has long left behind. After a {@code
 * PageStore.rollBack} the store does its lanes' work on the consumer thread for a while, so that
 * the frame is known if it happens again.
 */
public final class LaneFailedException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  LaneFailedException(Throwable cause) {
    super("lane has failed (expected: a roll-back)", cause);
  }
}
