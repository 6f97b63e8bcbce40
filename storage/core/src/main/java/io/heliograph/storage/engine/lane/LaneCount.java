package io.heliograph.storage.engine.lane;

/**
 * How many lanes a store deals frames to.
 *
 * @param sinceOffset the first frame for which that holds; all before it are committed
 */
public record LaneCount(int count, long sinceOffset) {

  /** The count of a log that has never set another. */
  public static final LaneCount ONE = new LaneCount(1, 0);
}
