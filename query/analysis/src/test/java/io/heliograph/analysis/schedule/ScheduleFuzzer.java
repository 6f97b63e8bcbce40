package io.heliograph.analysis.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.util.JsonFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** States arbitrary schedules. One that is accepted must not fail or stall the check of states. */
@Tag("slow") // Instrumenting the classes takes most of the time.
final class ScheduleFuzzer {
  /** 28 March 2027, when daylight saving time begins in Berlin. */
  private static final long START = 20_905 * Activity.DAY;

  static Stream<byte[]> expressions() {
    return Stream.of("30 17 * * MON-FRI", "*/5 9-16 1,15 JAN-JUN 0", "30 2 L-3 3 *", "0 0 29 2 *")
        .map(cron -> cron.getBytes(UTF_8));
  }

  static Stream<byte[]> documents() {
    return Stream.of(
        """
        {"service": "a", "operation": "b", "cron": "0 6 * * *", "timeZone": "Asia/Tokyo", "graceMinutes": 5}
        """
            .getBytes(UTF_8));
  }

  @MethodSource("expressions")
  @FuzzTest(maxDuration = "2m")
  void anyExpression_isRejectedOrAdvances(byte[] input) {
    CronTimes times;
    try {
      times = CronTimes.parse(new String(input, UTF_8), "Europe/Berlin");
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageStartingWith("cron: ");
      return;
    }
    assertAdvances(times);
  }

  @MethodSource("documents")
  @FuzzTest(maxDuration = "1m")
  void anyDocument_isRejectedOrAdvances(byte[] input) {
    CronTimes times;
    try {
      times =
          StatedSchedule.check(
              StatedSchedules.parse(JsonFormat.parser(), new String(input, UTF_8)));
    } catch (IllegalArgumentException e) {
      return;
    }
    assertAdvances(times);
  }

  private static void assertAdvances(CronTimes times) {
    long time = START;
    for (int run = 0; run < 4 && time < Long.MAX_VALUE; run++) {
      long next = times.after(time).map(WeeklyPattern::nanos).orElse(Long.MAX_VALUE);
      assertThat(next).isGreaterThan(time);
      time = next;
    }
  }
}
