package io.heliograph.server.ingest;

import io.heliograph.receiver.ingest.IngestOutcome.Limited;
import io.heliograph.receiver.ingest.RateLimit;
import io.heliograph.server.config.ConfigKey;
import io.heliograph.storage.budget.TenantBuckets;
import io.heliograph.storage.budget.TokenBucket;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Rate limits in bytes and items per second, by tenant. Thread-safe. */
final class TenantRates implements RateLimit {

  private final TenantBuckets bytes;
  private final TenantBuckets items;

  TenantRates(TenantBuckets bytes, TenantBuckets items) {
    this.bytes = bytes;
    this.items = items;
  }

  @Override
  public Optional<Limited> tryTake(String tenant, Amount amount) {
    Optional<TokenBucket> byteBucket = bytes.of(tenant);
    Optional<TokenBucket> itemBucket = items.of(tenant);
    Optional<Limited> bytesLimited = byteBucket.flatMap(b -> take(b, amount.bytes(), Unit.BYTES));
    Optional<Limited> itemsLimited = itemBucket.flatMap(b -> take(b, amount.items(), Unit.ITEMS));
    if (bytesLimited.isEmpty() && itemsLimited.isEmpty()) {
      return Optional.empty();
    }
    if (bytesLimited.isEmpty()) {
      byteBucket.ifPresent(bucket -> bucket.release(amount.bytes()));
    }
    if (itemsLimited.isEmpty()) {
      itemBucket.ifPresent(bucket -> bucket.release(amount.items()));
    }
    return Stream.concat(bytesLimited.stream(), itemsLimited.stream())
        .max(Comparator.comparing(Limited::retryAfter));
  }

  private static Optional<Limited> take(TokenBucket bucket, long count, Unit unit) {
    Duration delay = bucket.tryTake(count);
    if (delay.isZero()) {
      return Optional.empty();
    }
    String reason =
        "%s: tenant rate limit exceeded (expected: at most %s %s per second)"
            .formatted(unit.setting.key(), bucket.tokensPerSecond(), unit.word);
    return Optional.of(new Limited(reason, Duration.ofMillis(delay.plusNanos(999_999).toMillis())));
  }

  @Override
  public void refund(String tenant, Amount amount) {
    bytes.of(tenant).ifPresent(bucket -> bucket.release(amount.bytes()));
    items.of(tenant).ifPresent(bucket -> bucket.release(amount.items()));
  }

  private enum Unit {
    BYTES(ConfigKey.LIMITS_BYTES, "bytes"),
    ITEMS(ConfigKey.LIMITS_ITEMS, "items");

    private final ConfigKey setting;
    private final String word;

    Unit(ConfigKey setting, String word) {
      this.setting = setting;
      this.word = word;
    }
  }
}
