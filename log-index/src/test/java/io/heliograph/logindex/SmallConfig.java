package io.heliograph.logindex;

import io.heliograph.storage.engine.stripe.PageStoreConfig;
import java.time.Duration;

/** Configurations with bounds so small that a few requests go through every stage. */
final class SmallConfig {

  private SmallConfig() {}

  /** The defaults, except for the page size and the age and size at which partitions are sealed. */
  static LogIndexConfig of(int pageRows, Duration partitionAge) {
    PageStoreConfig pages = LogIndexConfig.DEFAULT.pages();
    return new LogIndexConfig(
        pageRows,
        new PageStoreConfig(
            pages.publishInterval(),
            pages.liveBytes(),
            pages.checkpointInterval(),
            pages.checkpointBytes(),
            partitionAge,
            8 << 20,
            pages.retention(),
            pages.maxTenants(),
            PageStoreConfig.SAMPLE_ROWS));
  }
}
