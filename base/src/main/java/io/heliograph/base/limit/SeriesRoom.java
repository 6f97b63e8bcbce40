package io.heliograph.base.limit;

import java.util.Map;

/**
 * Lower bounds of the new series for which a metric store has room. Immutable.
 *
 * @param appliedOffset the bounds include the series of all frames below this offset
 * @param shared the room below the server-wide limit, in which long labels count as further series
 * @param tenants by tenant or {@link #OTHER_TENANTS}, the room below its own limits
 */
public record SeriesRoom(long appliedOffset, long shared, Map<String, Long> tenants) {
  public static final String OTHER_TENANTS = "*";

  /** For a store whose room is unknown, or that has a replica that ignores admissions. */
  public static final SeriesRoom NONE = new SeriesRoom(Long.MAX_VALUE, 0, Map.of());

  public long of(String tenant) {
    return tenants.getOrDefault(tenant, tenants.getOrDefault(OTHER_TENANTS, 0L));
  }
}
