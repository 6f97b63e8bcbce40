package io.heliograph.tracestore;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.Retention;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import java.time.Duration;

/**
 * Configuration of a trace store.
 *
 * @param quietTime idle timeout: a trace without a new span for this long is considered complete
 * @param pageSpans maximum spans per page; only a larger trace is split across pages
 * @param pages the page store's configuration. At half of its live bytes, idle traces are flushed
 *     to pages, followed if necessary by the least recently updated traces
 */
public record TraceStoreConfig(Duration quietTime, int pageSpans, PageStoreConfig pages) {

  private static final int PAGE_SPANS_MAX = 1 << 20;

  public static final TraceStoreConfig DEFAULT =
      new TraceStoreConfig(
          Duration.ofSeconds(5),
          8_192,
          new PageStoreConfig(
              Duration.ofMillis(20),
              128L << 20,
              Duration.ofSeconds(30),
              256L << 20,
              Duration.ofHours(6),
              10L << 30,
              new Retention(Duration.ofDays(14), 0),
              1_000,
              PageStoreConfig.SAMPLE_ROWS));

  public TraceStoreConfig {
    checkArgument(quietTime.isPositive(), "invalid quiet time: %s (expected: positive)", quietTime);
    checkArgument(
        pageSpans >= 1 && pageSpans <= PAGE_SPANS_MAX,
        "invalid spans per page: %s (expected: 1 to %s)",
        pageSpans,
        PAGE_SPANS_MAX);
  }

  /** Size of a stripe's live spans that triggers a partial flush. A large frame can exceed it. */
  long liveBytes() {
    return pages.liveBytes() / 2;
  }
}
