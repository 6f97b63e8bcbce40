package io.heliograph.analysis.slo;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.Hashing;
import java.time.Duration;
import java.util.Optional;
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

  /** Younger results would save too little. */
  static final Duration AGE_MIN = Duration.ofSeconds(30);

  /**
   * A status takes about 20 queries, so a busy server may not finish 300 within {@link #AGE_MIN}.
   */
  static final Duration AGE_MAX = Duration.ofMinutes(2);

  private static final int ENTRIES_MAX = 5_000;

  /**
   * @param isComplete a result with a warning is not shared
   */
  record Evaluated<T>(T result, boolean isComplete) {}

  /** Guarded by its monitor, so concurrent requests wait for one evaluation. */
  private static final class Entry<T> {
    @Nullable T result;
    long unixMillis = Long.MIN_VALUE / 2;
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
        && allowedAge.compareTo(AGE_MIN) >= 0
        && nowUnixMillis - unixMillis < AGE_MIN.toMillis();
  }

  /** Supplies the result of a key at a time, by an evaluation or from an earlier one. */
  @FunctionalInterface
  interface Source<T> {
    T get(Object key, long unixMillis, Supplier<Evaluated<T>> evaluation);
  }

  /**
   * @param key has all inputs except the time and the data
   */
  T get(Object key, long unixMillis, Duration allowedAge, Supplier<Evaluated<T>> evaluation) {
    // While results are incomplete, each request needs its own, and must not wait for the others'.
    return oncePerPeriod(key, unixMillis, allowedAge, evaluation)
        .orElseGet(() -> evaluation.get().result);
  }

  /** Empty if an earlier evaluation in this period was incomplete, or failed. */
  Optional<T> oncePerPeriod(
      Object key, long unixMillis, Duration allowedAge, Supplier<Evaluated<T>> evaluation) {
    long ageMillis = Math.clamp(allowedAge.toMillis(), AGE_MIN.toMillis(), AGE_MAX.toMillis());
    long phase = Hashing.murmur3_32_fixed().hashInt(key.hashCode()).padToLong();
    long periodStart = unixMillis - (unixMillis + phase) % ageMillis;
    Entry<T> entry = entries.asMap().computeIfAbsent(key, _ -> new Entry<>());
    synchronized (entry) {
      // A request that started later may already have stored the next period's result.
      if (entry.unixMillis < periodStart || entry.unixMillis >= periodStart + 2 * ageMillis) {
        // A failure counts as incomplete, or it would be precomputed again in each round.
        entry.result = null;
        entry.unixMillis = unixMillis;
        Evaluated<T> evaluated = evaluation.get();
        entry.result = evaluated.isComplete ? evaluated.result : null;
        return Optional.of(evaluated.result);
      }
      return Optional.ofNullable(entry.result);
    }
  }
}
