package io.heliograph.storage;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Map;

/**
 * The age and size limits for one signal's data. Immutable.
 *
 * @param age the age after which data is dropped; zero keeps it forever
 * @param sizeBytes the total size of all tenants above which data is dropped; zero means unlimited
 * @param tenantAges per-tenant overrides of {@code age}
 * @param tenantSizesBytes per-tenant sizes above which that tenant's data is dropped; the data also
 *     counts towards {@code sizeBytes}. See {@link TenantValues} for {@code *}
 */
public record Retention(
    Duration age,
    long sizeBytes,
    Map<String, Duration> tenantAges,
    Map<String, Long> tenantSizesBytes) {

  public static final Retention UNLIMITED = new Retention(Duration.ZERO, 0);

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

  /** Creates a retention policy without per-tenant overrides. */
  public Retention(Duration age, long sizeBytes) {
    this(age, sizeBytes, Map.of(), Map.of());
  }

  /** Age after which a tenant's data is dropped; zero keeps it forever. */
  public Duration ageOf(String tenant) {
    return tenantAges.getOrDefault(tenant, age);
  }

  /** The longest age of any tenant; zero if one keeps its data forever. */
  public Duration longestAge() {
    return tenantAges.containsValue(Duration.ZERO)
        ? Duration.ZERO
        : tenantAges.values().stream().reduce(age, Retention::extend);
  }

  /** An age that is at least {@code period}. Zero, which keeps data forever, stays. */
  public static Duration extend(Duration age, Duration period) {
    return age.isZero() ? age : Comparators.max(age, period);
  }

  /** The size limit for all tenants together, or {@code Long.MAX_VALUE} if unlimited. */
  public long sizeBytesOfAll() {
    return sizeBytes == 0 ? Long.MAX_VALUE : sizeBytes;
  }

  /** A tenant's size limit, or {@code Long.MAX_VALUE} if only the total is limited. */
  public long sizeBytesOf(String tenant) {
    long limitBytes = TenantValues.of(tenantSizesBytes, tenant).orElse(0L);
    return limitBytes == 0 ? Long.MAX_VALUE : limitBytes;
  }
}
