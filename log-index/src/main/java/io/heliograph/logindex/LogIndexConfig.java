package io.heliograph.logindex;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import java.time.Duration;

/**
 * Configuration of the log index.
 *
 * @param pageRows maximum records per page
 * @param pages the page store's configuration. A page is also flushed when its records, as sent,
 *     reach the configured live bytes
 */
public record LogIndexConfig(int pageRows, PageStoreConfig pages) {

  private static final int PAGE_ROWS_MAX = 1 << 16;

  /** Pages are large enough to compress well, and small enough for cheap selective searches. */
  public static final LogIndexConfig DEFAULT =
      new LogIndexConfig(
          8_192,
          new PageStoreConfig(
              Duration.ofMillis(100),
              4L << 20,
              Duration.ofSeconds(10),
              64L << 20,
              Duration.ofHours(6),
              8L << 30,
              Retention.UNLIMITED,
              1_000,
              PageStoreConfig.SAMPLE_ROWS));

  public LogIndexConfig {
    checkArgument(
        pageRows > 0 && pageRows <= PAGE_ROWS_MAX,
        "invalid page rows: %s (expected: 1 to %s)",
        pageRows,
        PAGE_ROWS_MAX);
  }
}
