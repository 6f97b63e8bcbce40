package io.heliograph.storage.engine.lane;

/**
 * The number of lanes that a store dispatches frames to.
 *
 * @param sinceOffset the first frame that uses this count; all earlier frames are committed
 */
public record LaneCount(int count, long sinceOffset) {

  /** The default, for a log that has never set a lane count. */
  public static final LaneCount ONE = new LaneCount(1, 0);
}
