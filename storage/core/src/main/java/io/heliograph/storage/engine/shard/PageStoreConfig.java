package io.heliograph.storage.engine.shard;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.Retention;
import java.time.Duration;

/**
 * How a page store behaves.
 *
 * @param publishInterval after which applied frames become visible while others keep coming
 * @param liveBytes of rows in a shard after which they are cut to pages
 * @param checkpointInterval after which rows that are not committed are
 * @param checkpointBytes of pages that are not committed after which they are
 * @param partitionAge since its first frame was received, at which a partition ends
 * @param partitionBytes of its frames' payloads, at most, unless a single one has more
 * @param retention what of the sealed partitions is kept, by the times of frames
 * @param maxTenants tenants that may exist
 */
public record PageStoreConfig(
    Duration publishInterval,
    long liveBytes,
    Duration checkpointInterval,
    long checkpointBytes,
    Duration partitionAge,
    long partitionBytes,
    Retention retention,
    int maxTenants) {

  public PageStoreConfig {
    checkArgument(
        publishInterval.isPositive(), "publish interval: %s (expected: positive)", publishInterval);
    checkArgument(liveBytes > 0, "live bytes: %s (expected: > 0)", liveBytes);
    checkArgument(
        checkpointInterval.isPositive(),
        "checkpoint interval: %s (expected: positive)",
        checkpointInterval);
    checkArgument(checkpointBytes > 0, "checkpoint bytes: %s (expected: > 0)", checkpointBytes);
    checkArgument(partitionAge.isPositive(), "partition age: %s (expected: > 0)", partitionAge);
    checkArgument(partitionBytes > 0, "partition bytes: %s (expected: > 0)", partitionBytes);
    checkArgument(maxTenants > 0, "tenants: %s (expected: > 0)", maxTenants);
  }

  /** The same with other bounds on what is kept, and of how many tenants. */
  public PageStoreConfig keeping(Retention limits, int tenants) {
    return new PageStoreConfig(
        publishInterval,
        liveBytes,
        checkpointInterval,
        checkpointBytes,
        partitionAge,
        partitionBytes,
        limits,
        tenants);
  }
}
