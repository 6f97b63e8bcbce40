package io.heliograph.metricstore;

import io.heliograph.metricstore.head.SeriesLimits;
import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.storage.Retention;
import io.heliograph.storage.TenantValues;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;

/**
 * Configuration of the metric store.
 *
 * @param retention retention by point timestamp; incoming points that are too old are also rejected
 * @param checkpointInterval maximum time between checkpoints of the head
 * @param headBytes total head size of all tenants that triggers an early checkpoint, at most; few
 *     series get a smaller head
 * @param maxSeriesPerTenant maximum number of series in a tenant's head; points of further series
 *     go to an overflow series if they can be summed, and are rejected otherwise. May be {@link
 *     #AUTO}
 * @param maxSeriesPerMetric the corresponding limit for each metric of a tenant, or {@link #AUTO}
 * @param maxTenants maximum number of tenants; points of further tenants are rejected
 * @param futureTolerance points are rejected if their timestamp is further than this after their
 *     receive time
 * @param indexCacheBytes maximum memory for block indexes cached between reads; cached series
 *     selections use up to 25% in addition
 * @param makesSpanMetrics whether span metrics are generated from the spans in the log
 * @param tenantSeries per-tenant overrides of {@code maxSeriesPerTenant}; see {@link TenantValues}
 *     for {@code *}
 * @param capacity this server's series capacity for all tenants; the limit applies once a {@link
 *     CapacityAnnouncement} has written it to the log
 */
public record MetricStoreConfig(
    Retention retention,
    Duration checkpointInterval,
    long headBytes,
    int maxSeriesPerTenant,
    int maxSeriesPerMetric,
    int maxTenants,
    Duration futureTolerance,
    long indexCacheBytes,
    boolean makesSpanMetrics,
    Map<String, Integer> tenantSeries,
    SeriesCapacity capacity) {

  /** A series limit that follows from the announced capacity. */
  public static final int AUTO = SeriesLimits.AUTO;

  /** The server's default configuration. */
  public static final MetricStoreConfig DEFAULT =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(30), 64L << 30),
          Duration.ofMinutes(1),
          32L << 20,
          5_000_000,
          100_000,
          1_000,
          Duration.ofHours(1),
          64L << 20);

  /** Enables span metrics, with the same series limit for each tenant and no server-wide limit. */
  public MetricStoreConfig(
      Retention retention,
      Duration checkpointInterval,
      long headBytes,
      int maxSeriesPerTenant,
      int maxSeriesPerMetric,
      int maxTenants,
      Duration futureTolerance,
      long indexCacheBytes) {
    this(
        retention,
        checkpointInterval,
        headBytes,
        maxSeriesPerTenant,
        maxSeriesPerMetric,
        maxTenants,
        futureTolerance,
        indexCacheBytes,
        true,
        Map.of(),
        SeriesCapacity.UNLIMITED);
  }

  public MetricStoreConfig {
    tenantSeries = Map.copyOf(tenantSeries);
    tenantSeries.forEach((tenant, series) -> requirePositive("series of " + tenant, series));
    requirePositive("retention", retention.age());
    retention.tenantAges().forEach((tenant, age) -> requirePositive("retention of " + tenant, age));
    requirePositive("checkpoint interval", checkpointInterval);
    requirePositive("future tolerance", futureTolerance);
    requirePositive("head bytes", headBytes);
    requireLimit("max series per tenant", maxSeriesPerTenant);
    requireLimit("max series per metric", maxSeriesPerMetric);
    requirePositive("max tenants", maxTenants);
    requirePositive("index cache bytes", indexCacheBytes);
  }

  /** The maximum number of series in a tenant's head; empty if only the capacity limits them. */
  public OptionalInt maxSeriesOf(String tenant) {
    int limit = TenantValues.of(tenantSeries, tenant).orElse(maxSeriesPerTenant);
    return limit == AUTO ? OptionalInt.empty() : OptionalInt.of(limit);
  }

  private static void requireLimit(String subject, int series) {
    if (series != AUTO) {
      requirePositive(subject, series);
    }
  }

  private static void requirePositive(String subject, Duration value) {
    if (!value.isPositive()) {
      throw new IllegalArgumentException(subject + ": " + value + " (expected: > 0)");
    }
  }

  private static void requirePositive(String subject, long value) {
    if (value <= 0) {
      throw new IllegalArgumentException(subject + ": " + value + " (expected: > 0)");
    }
  }
}
