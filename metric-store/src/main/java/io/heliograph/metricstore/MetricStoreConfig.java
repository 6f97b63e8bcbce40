package io.heliograph.metricstore;

import io.heliograph.metricstore.manifest.SeriesCapacity;
import io.heliograph.storage.Retention;
import io.heliograph.storage.TenantValues;
import java.time.Duration;
import java.util.Map;

/**
 * Bounds and habits of the metric store.
 *
 * @param retention what is kept, by the points' own time; points that are too old are refused, too
 * @param checkpointInterval longest time between two checkpoints of the head
 * @param headBytes size of the head, of all tenants, at which a checkpoint is made earlier
 * @param maxSeriesPerTenant most series in a tenant's head; points of further ones go to overflow
 *     series if they add up, else they are refused
 * @param maxSeriesPerMetric the same for each metric of a tenant
 * @param maxTenants most tenants; points of further ones are refused
 * @param futureTolerance points later than this after they were received are refused
 * @param indexCacheBytes most memory for indexes of blocks kept between reads; cached selections of
 *     series take up to a quarter as much again
 * @param makesSpanMetrics whether metrics are made of the spans in the log
 * @param tenantSeries of single tenants, each instead of {@code maxSeriesPerTenant}; see {@link
 *     TenantValues} for {@code *}
 * @param capacity of this server, for all tenants; the limit applies once a {@link
 *     CapacityAnnouncement} has it in the log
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

  /** As the server starts without a configuration. */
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

  /** With metrics of spans, the same series limit for each tenant, and no server-wide one. */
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
    requirePositive("retention bytes", retention.sizeBytes());
    requirePositive("head bytes", headBytes);
    requirePositive("max series per tenant", maxSeriesPerTenant);
    requirePositive("max series per metric", maxSeriesPerMetric);
    requirePositive("max tenants", maxTenants);
    requirePositive("index cache bytes", indexCacheBytes);
  }

  /** Most series in a tenant's head. */
  public int maxSeriesOf(String tenant) {
    return TenantValues.of(tenantSeries, tenant).orElse(maxSeriesPerTenant);
  }

  private static void requirePositive(String what, Duration value) {
    if (!value.isPositive()) {
      throw new IllegalArgumentException(what + ": " + value + " (expected: > 0)");
    }
  }

  private static void requirePositive(String what, long value) {
    if (value <= 0) {
      throw new IllegalArgumentException(what + ": " + value + " (expected: > 0)");
    }
  }
}
