package io.heliograph.query.call;

import io.heliograph.query.count.RecentRate;
import io.heliograph.query.count.RecentTenants;
import io.heliograph.storage.budget.TenantBuckets;
import io.heliograph.storage.budget.TokenBucket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Counts each tenant's queries and enforces its rate limit. Thread-safe. */
public final class QueryRateLimiter {

  /**
   * Query rate limits.
   *
   * @param perSecond the allowed queries per second, keyed by tenant; {@code *} applies to each
   *     tenant that is not listed
   * @param burst how long a tenant can accumulate unused quota
   */
  public record Limits(Map<String, Integer> perSecond, Duration burst) {

    public static final Limits NONE = new Limits(Map.of(), Duration.ZERO);

    public Limits {
      perSecond = Map.copyOf(perSecond);
    }
  }

  /**
   * A tenant's query counts since startup.
   *
   * @param rejected how many of the queries were rejected
   * @param perSecond admitted queries per second, over about the last minute
   * @param limit queries per second; 0 if unlimited
   */
  public record QueryCounts(long queries, long rejected, double perSecond, long limit) {}

  private static final class Counts {

    final RecentRate admitted;
    long queries;
    long rejected;

    Counts(long nowNanos) {
      admitted = new RecentRate(nowNanos);
    }
  }

  private final LongSupplier nanoTime;
  private final TenantBuckets buckets;
  private final RecentTenants<Counts> counts;

  public QueryRateLimiter(Limits limits, LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.buckets = new TenantBuckets(limits.perSecond(), limits.burst(), nanoTime);
    this.counts = new RecentTenants<>(() -> new Counts(nanoTime.getAsLong()));
  }

  /**
   * Counts a query.
   *
   * @throws RetryableRejection if the tenant exceeds its rate limit
   */
  void admit(String tenant) {
    Optional<TokenBucket> bucket = buckets.of(tenant);
    Duration delay = bucket.map(state -> state.tryTake(1)).orElse(Duration.ZERO);
    counts.count(
        tenant,
        state -> {
          state.queries++;
          state.admitted.add(delay.isZero() ? 1 : 0, nanoTime.getAsLong());
        });
    if (!delay.isZero()) {
      throw RetryableRejection.of(
          RetryableRejection.Kind.RATE_LIMITED,
          "tenant %s exceeded its rate limit of %d queries per second (limits.queries-per-second)"
              .formatted(tenant, bucket.orElseThrow().tokensPerSecond()),
          delay);
    }
  }

  /** The token buckets, for sharing the rates with other servers. */
  public TenantBuckets buckets() {
    return buckets;
  }

  /** Counts a query that was rejected with a retryable error. */
  void rejected(String tenant) {
    counts.count(tenant, state -> state.rejected++);
  }

  public QueryCounts of(String tenant) {
    long limit = buckets.of(tenant).map(TokenBucket::tokensPerSecond).orElse(0L);
    return counts.read(
        tenant,
        state ->
            new QueryCounts(
                state.queries,
                state.rejected,
                state.admitted.perSecond(nanoTime.getAsLong()),
                limit));
  }
}
