package io.heliograph.analysis.slo;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares the results of single SLOs among requests that allow an age. Thread-safe.
 *
 * <p>Thirty viewers of different teams and environments list the same SLOs in different requests.
 * If all results expired together, one page would wait for 300 evaluations. So each key has its own
 * phase. With an age of 30 s, one result expires at :07 and :37, and another at :19 and :49. A
 * request that follows another by a second then evaluates ten SLOs.
 */
final class RecentResults<T> {
  /**
   * Up to this many SLOs are evaluated by each request, so a small system shows its newest data.
   */
  private static final int ON_DEMAND_SLOS_MAX = 20;

  private static final Duration AGE_MAX = Duration.ofSeconds(30);
  private static final int ENTRIES_MAX = 5_000;

  /** Guarded by its monitor, so concurrent requests wait for one evaluation. */
  private static final class Entry<T> {
    @Nullable T result;
    long period = Long.MIN_VALUE;
  }

  private final Cache<Object, Entry<T>> entries =
      CacheBuilder.newBuilder()
          .maximumSize(ENTRIES_MAX)
          .expireAfterAccess(AGE_MAX)
          .softValues()
          .build();

  /**
   * Whether a request for a time may use and share results.
   *
   * @param allowedAge see {@link io.heliograph.query.call.CallScope#maxAge}
   */
  static boolean applies(Duration allowedAge, int tenantSlos, long unixMillis, long nowUnixMillis) {
    return tenantSlos > ON_DEMAND_SLOS_MAX
        && allowedAge.compareTo(AGE_MAX) >= 0
        && nowUnixMillis - unixMillis < AGE_MAX.toMillis();
  }

  /**
   * @param key has all inputs except the time and the data
   * @param isComplete called after an evaluation. A result with a warning is not shared
   */
  T get(Object key, long unixMillis, Supplier<T> evaluation, BooleanSupplier isComplete) {
    long phase = Hashing.murmur3_32_fixed().hashInt(key.hashCode()).padToLong();
    long period = (unixMillis + phase) / AGE_MAX.toMillis();
    Entry<T> entry = entries.asMap().computeIfAbsent(key, _ -> new Entry<>());
    synchronized (entry) {
      // A request that started later may already have stored the next period's result.
      if (entry.period != period && entry.period != period + 1) {
        T result = evaluation.get();
        entry.result = isComplete.getAsBoolean() ? result : null;
        entry.period = period;
        return result;
      }
      if (entry.result != null) {
        return entry.result;
      }
    }
    // While results are incomplete, each request needs its own, and must not wait for the others'.
    return evaluation.get();
  }
}
