package io.heliograph.metricstore.write;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.Tenant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides the server-wide series limit among tenants. Series are counted by {@link
 * Generation#weight}.
 *
 * <p>Tenants share the limit in order of arrival. A reserve of a quarter lies above it, and a
 * tenant may use at most half of the part that the others have left. An equal part of a twentieth
 * is always available, even after the limit was lowered. When generations end, each tenant's series
 * are reserved for some minutes, so a flood cannot take the room of series that are exported once
 * per minute.
 */
public final class SeriesShares {

  private static final int RESERVE_DIVISOR = 4;
  private static final int GUARANTEE_DIVISOR = 20;

  private SeriesShares() {}

  /**
   * The most series that a tenant may have, given those of the others.
   *
   * @param reserved series by tenant that count as used
   */
  public static int allowance(
      Tenant tenant, Collection<Tenant> all, int limit, Map<String, Integer> reserved) {
    long withReserve = (long) limit + limit / RESERVE_DIVISOR;
    // Reservations that were made under a higher limit shrink in proportion.
    long scale = Math.max(withReserve, reserved.values().stream().mapToLong(n -> n).sum());
    long own = 0;
    long others = 0;
    for (Tenant each : all) {
      long reservation = reserved.getOrDefault(each.name(), 0) * withReserve / scale;
      if (each.name().equals(tenant.name())) {
        own = reservation;
      } else {
        others += Math.max(reservation, used(each));
      }
    }
    // The server's own metrics report the flood, so they need not share the guaranteed part.
    long guaranteed = limit / GUARANTEE_DIVISOR / (tenant.name().startsWith("_") ? 1 : all.size());
    return Ints.saturatedCast(
        Longs.max(limit - others, (withReserve - others) / 2, own, guaranteed));
  }

  /** The series of a tenant that count towards the limit. Any thread. */
  public static long used(Tenant tenant) {
    return weight(tenant, false);
  }

  /** The series of a tenant's generations that have ended and are not sealed yet. Any thread. */
  static long unsealed(Tenant tenant) {
    return weight(tenant, true);
  }

  private static long weight(Tenant tenant, boolean isEnded) {
    long weight = 0;
    for (GenerationView view : tenant.view().generations()) {
      weight += view.isEnded() == isEnded ? view.generation().weight() : 0;
    }
    return weight;
  }

  /** The series to reserve for each tenant when the generations of a log partition end. */
  public static Map<String, Integer> toReserve(Collection<Tenant> all, int partition) {
    Map<String, Integer> series = new HashMap<>();
    for (Tenant tenant : all) {
      tenant
          .currentGeneration(partition)
          .filter(generation -> !generation.isEmpty())
          .ifPresent(generation -> series.put(tenant.name(), generation.weightWithoutOverflow()));
    }
    return series;
  }
}
