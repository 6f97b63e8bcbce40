package io.heliograph.analysis.state;

import io.heliograph.api.v1.SubjectState.State;
import io.heliograph.base.file.HumanUnits;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;

/**
 * The ways in which work can be worse than its baseline.
 *
 * <p>Each measure classifies some spans as <i>bad</i>, so that one test of {@link Share shares}
 * serves errors and latency alike. "The median has doubled" becomes "over half of the spans take
 * more than twice the usual median". With a median of 20 ms and a 90th percentile of 30 ms, spans
 * over 40 ms are bad. If 55 % of the requests take 1 ms from a cache and the others 50 ms, a few
 * more cache misses would multiply the median by 50. There, only spans over 50 ms are bad.
 *
 * <p>An error ratio must double, and rise by 0.2 percentage points: from 2 % to 4 %, or from 0 to
 * 0.2 %.
 */
enum Measure {
  ERRORS(State.STATE_FAILING, "errors", 0, 0),
  MEDIAN(State.STATE_SLOW, "median", 0.5, 0.9),
  TAIL(State.STATE_SLOW, "p90", 0.9, 0.99);

  /** No baseline makes a higher error ratio normal. */
  static final double MOST = 0.5;

  private static final double ERROR_RISE_MIN = 0.002;
  private static final long LATENCY_RISE_MIN_NANOS = 1_000_000;

  final State state;
  private final String label;
  private final double quantile;
  private final double nextQuantile;

  Measure(State state, String label, double quantile, double nextQuantile) {
    this.state = state;
    this.label = label;
    this.quantile = quantile;
    this.nextQuantile = nextQuantile;
  }

  /**
   * The duration above which a span is bad. A percentile must double, and rise by 1 ms or fivefold.
   * It must also pass the baseline's next one: between two modes, it multiplies by chance.
   */
  long threshold(Durations baseline) {
    if (this == ERRORS) {
      return 0;
    }
    double usual = (double) Math.max(1_000, baseline.quantile(quantile));
    double matters = Math.clamp(usual + LATENCY_RISE_MIN_NANOS, 2 * usual, 5 * usual);
    return Math.max((long) matters, baseline.quantile(nextQuantile));
  }

  Share share(Requests requests, long threshold) {
    return this == ERRORS
        ? requests.errors()
        : requests.errors().withRatio(requests.durations().shareAbove(threshold));
  }

  /** Whether enough spans are bad to matter, regardless of chance. */
  boolean matters(double ratio, double usual) {
    return this == ERRORS
        ? ratio > MOST || ratio >= Math.max(2 * usual, usual + ERROR_RISE_MIN)
        : ratio > 1 - quantile;
  }

  /** The bad spans that it takes to prove a change. */
  int badSamplesMin(WorkKind kind) {
    return switch (this) {
      case ERRORS -> 3;
      case MEDIAN -> kind == WorkKind.RUNS ? 3 : Requests.FEW / 2;
      case TAIL -> Requests.FEW / 2;
    };
  }

  /** Such as "11 % errors" or "median 9 ms". */
  String describe(Requests requests) {
    return this == ERRORS ? value(requests) + " " + label : label + " " + value(requests);
  }

  String value(Requests requests) {
    return this == ERRORS
        ? percent(requests.errors().ratio())
        : HumanUnits.latency(requests.durations().quantile(quantile), RoundingMode.HALF_UP);
  }

  private static String percent(double ratio) {
    BigDecimal percent = BigDecimal.valueOf(Math.rint(1e4 * ratio) / 100);
    return percent.round(new MathContext(3)).stripTrailingZeros().toPlainString() + " %";
  }
}
