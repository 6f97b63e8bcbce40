package io.heliograph.analysis.schedule;

/**
 * A time in which spans started. Times are Unix nanoseconds.
 *
 * @param count the stored spans
 * @param durationNanos their typical duration
 */
public record Period(long start, long end, long count, long errors, long durationNanos) {

  long nanos() {
    return end - start;
  }

  /** A part of the period, with its share of the spans. */
  Period part(long from, long until) {
    double share = (double) (until - from) / nanos();
    return new Period(
        from, until, Math.round(share * count), Math.round(share * errors), durationNanos);
  }

  /** Adds a period that does not start earlier. */
  public Period plus(Period next) {
    long duration = next.count > count ? next.durationNanos : durationNanos;
    return new Period(
        start, Math.max(end, next.end), count + next.count, errors + next.errors, duration);
  }
}
