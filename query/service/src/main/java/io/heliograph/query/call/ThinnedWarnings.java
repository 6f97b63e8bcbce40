package io.heliograph.query.call;

import com.google.common.math.LongMath;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.storage.budget.ThinnedRange;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** The form in which a response says that retention rules have affected it. */
final class ThinnedWarnings {

  private ThinnedWarnings() {}

  static String sentence(ThinnedRange range) {
    return "retention rules have removed some %s between %s and %s; %s"
        .formatted(
            range.signal(),
            second(range.firstUnixNanos()),
            second(range.lastUnixNanos()).plusSeconds(1),
            range.isEstimated()
                ? "counts at the bounds of the range and its steps are estimated"
                : "results cover only the remaining ones");
  }

  private static Instant second(long unixNanos) {
    return Instant.EPOCH.plusNanos(unixNanos).truncatedTo(ChronoUnit.SECONDS);
  }

  static io.heliograph.api.v1.ThinnedRange message(ThinnedRange range) {
    return io.heliograph.api.v1.ThinnedRange.newBuilder()
        .setSignal(range.signal())
        .setRange(
            TimeRanges.of(
                Math.max(0, range.firstUnixNanos()),
                LongMath.saturatedAdd(range.lastUnixNanos(), 1)))
        .build();
  }
}
