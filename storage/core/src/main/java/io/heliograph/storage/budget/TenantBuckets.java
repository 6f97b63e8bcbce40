package io.heliograph.storage.budget;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A token bucket for each tenant that has a rate limit.
 *
 * <p>Memory is bounded for any number of tenant names. Only full buckets are evicted, which does
 * not affect rate limiting. If none can be evicted, additional tenants share one bucket.
 *
 * <p>Thread-safe.
 */
public final class TenantBuckets {

  /** The key of the default rate, for tenants without their own. */
  public static final String OTHERS = "*";

  /** About 2 MB. */
  static final int OTHERS_MAX = 10_000;

  /** The number of buckets examined when looking for one to evict. */
  private static final int PROBES = 4;

  private final Map<String, TokenBucket> named = new HashMap<>();
  private final Duration burst;
  private final LongSupplier nanoClock;

  /** Least recently used first. Guarded by itself. */
  private final LinkedHashMap<String, TokenBucket> others = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * @param rates tokens per second, by tenant or {@link #OTHERS}
   * @param nanoClock as {@link System#nanoTime}
   */
  public TenantBuckets(
      Map<String, ? extends Number> rates, Duration burst, LongSupplier nanoClock) {
    rates.forEach(
        (tenant, rate) -> named.put(tenant, new TokenBucket(rate.longValue(), burst, nanoClock)));
    this.burst = burst;
    this.nanoClock = nanoClock;
  }

  /** The tenant's bucket, for immediate use only; empty if the tenant has no limit. */
  public Optional<TokenBucket> of(String tenant) {
    TokenBucket own = named.get(tenant);
    TokenBucket shared = named.get(OTHERS);
    return own != null || shared == null
        ? Optional.ofNullable(own)
        : Optional.of(ofOther(tenant, shared));
  }

  private TokenBucket ofOther(String tenant, TokenBucket shared) {
    synchronized (others) {
      TokenBucket bucket = others.get(tenant);
      if (bucket != null) {
        return bucket;
      }
      if (others.size() >= OTHERS_MAX && !forgetOne()) {
        return shared;
      }
      bucket = new TokenBucket(shared.tokensPerSecond(), burst, nanoClock);
      others.put(tenant, bucket);
      return bucket;
    }
  }

  private boolean forgetOne() {
    for (int i = 0; i < PROBES; i++) {
      Map.Entry<String, TokenBucket> eldest = others.pollFirstEntry();
      if (eldest.getValue().isFull()) {
        return true;
      }
      others.put(eldest.getKey(), eldest.getValue());
    }
    return false;
  }
}
