package io.heliograph.alerting.preview;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Computes when a series' alerts would have fired, given evaluations at a fixed step. */
public final class Firings {

  private final long stepMillis;
  private final long holdMillis;

  /**
   * @param stepMillis the time from one evaluation to the next
   * @param holdDuration how long there must be a result before an alert fires
   */
  public Firings(long stepMillis, Duration holdDuration) {
    this.stepMillis = stepMillis;
    this.holdMillis = holdDuration.toMillis();
  }

  /**
   * A period in which an alert fires.
   *
   * @param startUnixMillis the evaluation in which it starts firing
   * @param endUnixMillis the first evaluation without a result
   */
  public record Firing(long startUnixMillis, long endUnixMillis) {}

  /**
   * Returns the firing periods of one series.
   *
   * @param resultUnixMillis the times of the evaluations that had a result, in order
   */
  public List<Firing> of(long[] resultUnixMillis) {
    List<Firing> firings = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= resultUnixMillis.length; next++) {
      boolean isLast =
          next == resultUnixMillis.length
              || resultUnixMillis[next] - resultUnixMillis[next - 1] > stepMillis;
      if (isLast) {
        long activeAt = resultUnixMillis[first];
        long start = activeAt + Math.ceilDiv(holdMillis, stepMillis) * stepMillis;
        long end = resultUnixMillis[next - 1] + stepMillis;
        if (start < end) {
          firings.add(new Firing(start, end));
        }
        first = next;
      }
    }
    return firings;
  }
}
