package io.heliograph.base.limit;

/**
 * The effect of the series limits on the points of an export. The metric store decides it.
 *
 * @param rejected the points that were dropped
 * @param histograms how many of those are not numbers
 * @param exemplars how many of those are numbers with exemplars
 * @param overflowed the points that were added to an overflow series
 * @param reason the limit that was reached, and the remedy; empty if none was
 */
public record SeriesVerdict(
    long rejected, long histograms, long exemplars, long overflowed, String reason) {
  /** No point has reached a limit. */
  public static final SeriesVerdict STORED = new SeriesVerdict(0, 0, 0, 0, "");

  public SeriesVerdict plus(SeriesVerdict other) {
    return new SeriesVerdict(
        rejected + other.rejected,
        histograms + other.histograms,
        exemplars + other.exemplars,
        overflowed + other.overflowed,
        reason.isEmpty() ? other.reason : reason);
  }

  /** The text for the exporter; empty if no point has reached a limit. */
  public String message() {
    return reason.isEmpty()
        ? ""
        : "points of new series: %d rejected, %d added to an overflow series; %s"
            .formatted(rejected, overflowed, reason);
  }
}
