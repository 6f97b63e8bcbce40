package io.heliograph.metricstore.write;

import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.state.GenerationView;
import io.heliograph.metricstore.state.Tenant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ToIntFunction;

/**
 * Divides the server-wide series limit among tenants. Series are counted by {@link
 * Generation#weight}.
 *
 * <p>Tenants share the limit first come, first served. Above it is a 25% reserve, but a tenant may
 * then hold at most half of the capacity that the others have left. 5% of the limit is divided
 * equally and always available, even after the limit is lowered. When generations end, each
 * tenant's series count is reserved for some minutes, so that a burst of new series cannot displace
 * series that are exported once per minute.
 */
public final class SeriesShares {

  private static final int RESERVE_DIVISOR = 4;
  private static final int GUARANTEE_DIVISOR = 20;

  private SeriesShares() {}

  /**
   * The maximum number of series for a tenant, given the usage of the others.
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
    // The server's own metrics must report an overload, so they get the whole guaranteed part.
    long guaranteed = limit / GUARANTEE_DIVISOR / (tenant.name().startsWith("_") ? 1 : all.size());
    return Ints.saturatedCast(
        Longs.max(limit - others, (withReserve - others) / 2, own, guaranteed));
  }

  /** The series of a tenant that count towards the limit. Thread-safe. */
  public static long used(Tenant tenant) {
    return sum(tenant, false, Generation.Size::weight);
  }

  /** The series that a tenant's open or ended generations hold in memory. Thread-safe. */
  static long stored(Tenant tenant, boolean isEnded) {
    return sum(tenant, isEnded, Generation.Size::storedWeight);
  }

  private static long sum(Tenant tenant, boolean isEnded, ToIntFunction<Generation.Size> weight) {
    long sum = 0;
    for (GenerationView view : tenant.view().generations()) {
      sum += view.isEnded() == isEnded ? weight.applyAsInt(view.generation().size()) : 0;
    }
    return sum;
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
