package io.heliograph.analysis.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.heliograph.base.tenant.ServiceId;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.provider.MethodSource;

/** Reads corrupt activity. Whatever is accepted must still be readable after the next recording. */
@Tag("slow") // Instrumenting the classes takes most of the time.
final class ActivityFuzzer {
  private static final ServiceId SERVICE = new ServiceId("bank", "ledger");

  static Stream<byte[]> documents() {
    return Stream.of(ActivityDocumentTest.VERSION_1.getBytes(UTF_8));
  }

  static Stream<byte[]> periods() {
    return Stream.of(
        runs(Activity.SLOT, 1), runs(Activity.DAY, 1), runs(Activity.SLOT, Long.MAX_VALUE));
  }

  private static byte[] runs(long interval, long count) {
    return ActivityDocument.encode(
        Activity.of(
            LongStream.range(0, 8)
                .map(run -> 20_000 * Activity.DAY + run * interval)
                .mapToObj(start -> new Period(start, start + Activity.SLOT, count, 0, 5_000))));
  }

  @MethodSource("documents")
  @FuzzTest(maxDuration = "1m")
  void anyDocument_isRejectedOrCanBeUpdated(byte[] input) {
    ActivityDocument document;
    try {
      document = ActivityDocument.parse(new String(input, UTF_8));
    } catch (IllegalArgumentException e) {
      return;
    }
    assertCanBeUpdated(document);
  }

  @MethodSource("periods")
  @FuzzTest(maxDuration = "2m")
  void anyPeriods_areRejectedOrCanBeUpdated(byte[] input) {
    Activity activity;
    try {
      activity = ActivityDocument.decode(input);
    } catch (IllegalArgumentException e) {
      assertThat(e).hasMessageContaining("corrupt");
      return;
    }
    assertThat(Activity.of(activity.periods().stream())).isEqualTo(activity);
    assertCanBeUpdated(
        new ActivityDocument(
            activity.last().end(),
            Map.of(
                new ActivityKey(SERVICE, "", "RUN", "settle"), activity,
                new ActivityKey(SERVICE, "", "MESSAGE", "mail"), activity,
                new ActivityKey(SERVICE, "", "REQUESTS", ""), activity)));
  }

  private static void assertCanBeUpdated(ActivityDocument document) {
    ActivityDocument next = ActivityRetention.update(document, Map.of(), document.until());
    assertThat(ActivityDocument.parse(next.json())).isEqualTo(next);
  }
}
