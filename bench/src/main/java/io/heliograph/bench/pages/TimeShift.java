package io.heliograph.bench.pages;

import java.time.Duration;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Moves the times in a recorded request, so that "the last 15 minutes" end at the present again.
 *
 * <p>The UI aligns the range of a chart to its step, and the server's result cache and rollups
 * depend on that. An aligned time therefore moves by whole steps: a start by the shift rounded
 * down, and an end by the shift rounded up. With a step of 30 s and a shift of 70 s, the range from
 * 12:00:00 to 12:15:00 becomes 12:01:00 to 12:16:30. An unaligned 12:15:07 becomes 12:16:17.
 */
final class TimeShift {

  /** Unix nanoseconds from 2001 to 2033, with the name of the field if they end a range. */
  private static final Pattern TIME =
      Pattern.compile("(end(?:UnixNano\":\"|=))?(?<![\\w.])(1\\d{18})(?!\\w)");

  private static final Pattern STEP = Pattern.compile("\"stepNanos\":\"?([1-9]\\d*)");

  /** Without a step, the UI aligns to this the requests whose responses viewers can share. */
  private static final long SHARED_STEP_NANOS = Duration.ofSeconds(10).toNanos();

  private TimeShift() {}

  /** Shifts the times in a JSON body or a URL. */
  static String apply(String request, Duration shift) {
    Matcher step = STEP.matcher(request);
    long stepNanos = step.find() ? Long.parseLong(step.group(1)) : SHARED_STEP_NANOS;
    return TIME.matcher(request).replaceAll(time -> shifted(time, shift.toNanos(), stepNanos));
  }

  private static String shifted(MatchResult time, long shiftNanos, long stepNanos) {
    String endField = time.group(1);
    long nanos = Long.parseLong(time.group(2));
    long unit = nanos % stepNanos == 0 ? stepNanos : 1;
    return endField == null
        ? Long.toString(nanos + Math.floorDiv(shiftNanos, unit) * unit)
        : endField + (nanos + Math.ceilDiv(shiftNanos, unit) * unit);
  }
}
