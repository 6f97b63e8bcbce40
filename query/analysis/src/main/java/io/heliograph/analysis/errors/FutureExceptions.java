package io.heliograph.analysis.errors;

import static io.heliograph.analysis.errors.scan.ExceptionReads.PROPAGATION_NANOS;

import com.google.common.math.LongMath;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.ErrorGroupState;
import io.heliograph.api.v1.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Distinguishes a regression from an exception that was already stored when its group was resolved.
 * Times are Unix nanoseconds.
 *
 * <p>An exception has only the time of its sender's clock. Say a group is resolved at 12:00, and a
 * phone with a wrong clock has reported it for 18:00. That exception must not reopen the group, but
 * one at 12:05 must. So the state lists the periods of the exceptions that were in the future.
 */
final class FutureExceptions {

  /** Bounds the size of a state. More periods are joined across their shortest gaps. */
  private static final int PERIODS_MAX = 20;

  /** A state without periods has only the latest time. Its clock's others are shortly before. */
  private static final long ASSUMED_NANOS = Duration.ofHours(1).toNanos();

  private FutureExceptions() {}

  /** The periods that contain the times, in order. */
  static List<TimeRange> periods(LongStream times) {
    long[] sorted = times.sorted().toArray();
    List<TimeRange> periods = joined(sorted, 2 * PROPAGATION_NANOS);
    for (long gap = 4 * PROPAGATION_NANOS; periods.size() > PERIODS_MAX; gap *= 2) {
      periods = joined(sorted, gap);
    }
    return periods;
  }

  private static List<TimeRange> joined(long[] sorted, long gapMax) {
    List<TimeRange> periods = new ArrayList<>();
    int first = 0;
    for (int next = 1; next <= sorted.length; next++) {
      if (next == sorted.length || sorted[next] - sorted[next - 1] > gapMax) {
        periods.add(period(sorted[first], sorted[next - 1]));
        first = next;
      }
    }
    return periods;
  }

  /** It has a margin for the other recordings of the first and the last exception. */
  static TimeRange period(long first, long last) {
    return TimeRanges.of(first - PROPAGATION_NANOS, LongMath.saturatedAdd(last, PROPAGATION_NANOS));
  }

  /** Whether the group had exceptions in the future when it was resolved. */
  static boolean exist(ErrorGroupState state) {
    return state.getChangedUnixNano() != 0
        && state.getResolvedUnixNano() > state.getChangedUnixNano();
  }

  /** Whether an exception with this time has arrived since the group was resolved. */
  static boolean isAfterResolution(ErrorGroupState state, long time) {
    long latest = state.getResolvedUnixNano();
    if (time > latest || !exist(state) || time <= state.getChangedUnixNano()) {
      return time > latest;
    }
    return state.getFuturePeriodsCount() == 0
        ? time < latest - ASSUMED_NANOS
        : state.getFuturePeriodsList().stream()
            .noneMatch(one -> time >= one.getStartUnixNano() && time < one.getEndUnixNano());
  }
}
