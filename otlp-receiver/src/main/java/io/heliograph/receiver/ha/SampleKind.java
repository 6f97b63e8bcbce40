package io.heliograph.receiver.ha;

/** The kinds of a series' items that deduplication treats differently. */
public enum SampleKind {
  /** A float or a histogram. */
  VALUE,

  /** The sender's scrape failed, or no longer had the series. */
  STALE_MARKER,

  EXEMPLAR;

  public static SampleKind of(boolean isStale) {
    return isStale ? STALE_MARKER : VALUE;
  }
}
