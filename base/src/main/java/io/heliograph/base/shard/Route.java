package io.heliograph.base.shard;

/** One of the lists of periods in a {@link ShardMap}. Several signals can share one. */
public enum Route {
  SPANS,
  LOGS,
  POINTS;

  public Periods in(ShardMap map) {
    return switch (this) {
      case SPANS -> map.spans();
      case LOGS -> map.logs();
      case POINTS -> map.points();
    };
  }
}
