package io.heliograph.storage;

import java.time.Duration;
import java.util.Map;

/**
 * How long and how much of a signal is kept. Immutable.
 *
 * @param age after which data is dropped; zero keeps it for ever
 * @param sizeBytes of all tenants together above which the oldest data is dropped; zero doesn't
 *     bound it
 * @param tenantAges ages of single tenants, each instead of {@code age}
 * @param tenantSizesBytes of single tenants, above which the tenant's own oldest data is dropped;
 *     it counts in {@code sizeBytes} all the same. See {@link TenantValues} for {@code *}
 */
public record Retention(
    Duration age,
    long sizeBytes,
    Map<String, Duration> tenantAges,
    Map<String, Long> tenantSizesBytes) {

  public static final Retention FOR_EVER = new Retention(Duration.ZERO, 0);

  public Retention {
    tenantAges = Map.copyOf(tenantAges);
    tenantSizesBytes = Map.copyOf(tenantSizesBytes);
    if (age.isNegative() || tenantAges.values().stream().anyMatch(Duration::isNegative)) {
      throw new IllegalArgumentException("retention: negative age (expected: >= 0)");
    }
    if (sizeBytes < 0 || tenantSizesBytes.values().stream().anyMatch(size -> size < 0)) {
      throw new IllegalArgumentException("retention: negative size (expected: >= 0)");
    }
  }

  /** The same for all tenants. */
  public Retention(Duration age, long sizeBytes) {
    this(age, sizeBytes, Map.of(), Map.of());
  }

  /** Age after which a tenant's data is dropped; zero keeps it for ever. */
  public Duration ageOf(String tenant) {
    return tenantAges.getOrDefault(tenant, age);
  }

  /** Bytes that the data of all tenants may take; the greatest long if that is not bounded. */
  public long sizeBytesOfAll() {
    return sizeBytes == 0 ? Long.MAX_VALUE : sizeBytes;
  }

  /** Bytes that a tenant's data may take; the greatest long if only the sum is bounded. */
  public long sizeBytesOf(String tenant) {
    long own = TenantValues.of(tenantSizesBytes, tenant).orElse(0L);
    return own == 0 ? Long.MAX_VALUE : own;
  }
}
