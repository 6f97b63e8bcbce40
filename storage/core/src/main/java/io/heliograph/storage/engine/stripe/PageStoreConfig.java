package io.heliograph.storage.engine.stripe;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.Retention;
import java.time.Duration;

/**
 * The settings of a page store.
 *
 * @param publishInterval how often applied frames become visible while frames keep arriving
 * @param liveBytes the size of a stripe's live rows at which they are written to pages
 * @param checkpointInterval the time after which uncommitted rows are committed
 * @param checkpointBytes the size of uncommitted data that triggers a commit
 * @param partitionAge the time after its first frame was received at which a partition ends
 * @param partitionBytes the maximum payload bytes in a partition, unless a single frame is larger
 * @param retention the age and size limits, based on the received times of frames
 * @param maxTenants the maximum number of tenants
 * @param sampleRows the rows that are sampled together. A tenant with fewer has no sample
 */
public record PageStoreConfig(
    Duration publishInterval,
    long liveBytes,
    Duration checkpointInterval,
    long checkpointBytes,
    Duration partitionAge,
    long partitionBytes,
    Retention retention,
    int maxTenants,
    long sampleRows) {

  /** One in 128 of these rows is sampled, and about as many more by their importance. */
  public static final long SAMPLE_ROWS = 1 << 20;

  public PageStoreConfig {
    checkArgument(
        publishInterval.isPositive(),
        "invalid publish interval: %s (expected: positive)",
        publishInterval);
    checkArgument(
        liveBytes > 0,
        "invalid size limit for rows in memory, in bytes: %s (expected: > 0)",
        liveBytes);
    checkArgument(
        checkpointInterval.isPositive(),
        "invalid checkpoint interval: %s (expected: positive)",
        checkpointInterval);
    checkArgument(
        checkpointBytes > 0,
        "invalid checkpoint threshold in bytes: %s (expected: > 0)",
        checkpointBytes);
    checkArgument(
        partitionAge.isPositive(), "invalid partition age: %s (expected: > 0)", partitionAge);
    checkArgument(
        partitionBytes > 0, "invalid partition size in bytes: %s (expected: > 0)", partitionBytes);
    checkArgument(
        maxTenants > 0, "invalid maximum number of tenants: %s (expected: > 0)", maxTenants);
    checkArgument(sampleRows > 0, "invalid rows per sample: %s (expected: > 0)", sampleRows);
  }

  /** Returns a copy with different {@link #sampleRows}. */
  public PageStoreConfig sampling(long rows) {
    return new PageStoreConfig(
        publishInterval,
        liveBytes,
        checkpointInterval,
        checkpointBytes,
        partitionAge,
        partitionBytes,
        retention,
        maxTenants,
        rows);
  }

  /** Returns a copy with different retention and tenant limits. */
  public PageStoreConfig keeping(Retention limits, int tenants) {
    return new PageStoreConfig(
        publishInterval,
        liveBytes,
        checkpointInterval,
        checkpointBytes,
        partitionAge,
        partitionBytes,
        limits,
        tenants,
        sampleRows);
  }
}
