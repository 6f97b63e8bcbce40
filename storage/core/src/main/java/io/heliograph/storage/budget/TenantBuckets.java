package io.heliograph.storage.budget;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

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

  /** A report lists this many tenants at most. The servers divide other tenants' rates equally. */
  private static final int REPORTED_MAX = 1_000;

  private final Map<String, TokenBucket> named = new HashMap<>();
  private final Duration burst;
  private final LongSupplier nanoClock;

  /** Least recently used first. Guarded by itself. */
  private final LinkedHashMap<String, TokenBucket> others = new LinkedHashMap<>(16, 0.75f, true);

  /** The number of other servers that enforce the same rates. */
  private volatile int otherServers;

  /**
   * @param rates tokens per second, by tenant or {@link #OTHERS}
   * @param nanoClock a monotonic clock, such as {@link System#nanoTime}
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
        : Optional.of(defaultRateBucket(tenant, shared));
  }

  /** The tenants' tokens per second on this server since the last call, for the other servers. */
  public Map<String, Long> takeDemand() {
    return all().entrySet().stream()
        .map(tenant -> Map.entry(tenant.getKey(), tenant.getValue().takeDemand()))
        .filter(tenant -> tenant.getValue() > 0)
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(REPORTED_MAX)
        .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /**
   * Limits each tenant to this server's share of its rate.
   *
   * @param own the last result of {@link #takeDemand}
   * @param peerDemands the demand of each other server
   */
  public void share(Map<String, Long> own, List<Map<String, Long>> peerDemands) {
    otherServers = peerDemands.size();
    all()
        .forEach((tenant, bucket) ->
            bucket.share(
                own.getOrDefault(tenant, 0L),
                peerDemands.stream()
                    .mapToLong(demand -> demand.getOrDefault(tenant, 0L))
                    .toArray()));
  }

  private Map<String, TokenBucket> all() {
    Map<String, TokenBucket> all = new HashMap<>(named);
    synchronized (others) {
      all.putAll(others);
    }
    return all;
  }

  private TokenBucket defaultRateBucket(String tenant, TokenBucket shared) {
    synchronized (others) {
      TokenBucket bucket = others.get(tenant);
      if (bucket != null) {
        return bucket;
      }
      if (others.size() >= OTHERS_MAX && !evictOne()) {
        return shared;
      }
      bucket = new TokenBucket(shared.tokensPerSecond(), burst, nanoClock);
      bucket.share(0, new long[otherServers]);
      others.put(tenant, bucket);
      return bucket;
    }
  }

  private boolean evictOne() {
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
