package io.heliograph.analysis;

import static io.heliograph.analysis.ChangeStory.pod;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.OperationChange;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.resource.v1.Resource;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A fault that lasts an hour is reported as a change throughout, for any query range. */
class LastingFaultTest {

  private static final Resource LEDGER = pod("ledger", "ledger-1");
  private static final Resource SHOP = pod("shop", "shop-1");

  private static final long MINUTE = Duration.ofMinutes(1).toNanos();

  /** When the fault begins: two minutes and a half into a range of five. */
  private static final long FAULT = Telemetry.START_UNIX_NANOS + 150_000_000_000L;

  private static final long BEGIN = FAULT - 120 * MINUTE;

  @TempDir static Path directory;

  private static QueryFixture fixture;

  @BeforeAll
  static void open() {
    fixture = AnalysisFixture.server(directory);
  }

  @AfterAll
  static void close() {
    fixture.close();
  }

  /** 90 healthy minutes, then an hour in which one call in twelve fails. */
  private static ChangeStory outage(String tenant) {
    ChangeStory story = new ChangeStory(fixture, tenant);
    for (int minute = 30; minute < 180; minute++) {
      boolean isFaulty = minute >= 120;
      io.heliograph.storage.search.TimeRange when =
          new io.heliograph.storage.search.TimeRange(
              BEGIN + minute * MINUTE, BEGIN + (minute + 1) * MINUTE);
      story
          .calls(when, LEDGER, "UPDATE balances", 120, isFaulty ? 10 : 0, 12)
          .calls(when, LEDGER, "SELECT prices", 120, 0, isFaulty ? 50 : 5)
          .calls(when, SHOP, "browse", 60, minute % 30 == 0 ? 1 : 0, 40);
    }
    return story;
  }

  private static GetChangesRequest.Builder last(Duration length, long endUnixNanos) {
    return GetChangesRequest.newBuilder()
        .setHealthyBaseline(true)
        .setWithoutMetrics(true)
        .setRange(
            TimeRange.newBuilder()
                .setStartUnixNano(endUnixNanos - length.toNanos())
                .setEndUnixNano(endUnixNanos));
  }

  private static OperationChange operation(GetChangesResponse changes, String name) {
    return changes.getOperationsList().stream()
        .filter(one -> one.getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @Tag("slow")
  void fault_isAChangeAsLongAsItLasts() {
    ChangeStory story = outage("lasting");
    for (Duration length : new Duration[] {Duration.ofMinutes(5), Duration.ofMinutes(15)}) {
      for (int minute = 3; minute <= 60; minute += 3) {
        GetChangesResponse changes = story.changes(last(length, FAULT + minute * MINUTE));

        String when = length + " after " + minute + " min";
        OperationChange failing = operation(changes, "UPDATE balances");
        assertThat(failing.getMetrics().getErrorCount()).as(when).isGreaterThan(10);
        assertThat(failing.getBaselineMetrics().getErrorCount()).as(when).isZero();
        assertThat(failing.getBaselineMetrics().getSpanCount()).as(when).isPositive();
        assertThat((double) failing.getWorseSinceUnixNano())
            .as(when)
            .isCloseTo((double) FAULT, within((double) MINUTE));
        assertThat((double) operation(changes, "SELECT prices").getWorseSinceUnixNano())
            .as(when)
            .isCloseTo((double) FAULT, within((double) MINUTE));
        assertThat(operation(changes, "browse").getWorseSinceUnixNano()).as(when).isZero();
        assertThat((double) changes.getBaseline().getEndUnixNano())
            .as(when)
            .isBetween(FAULT - 16.0 * MINUTE, (double) FAULT);
      }
    }
  }

  /** With the default baseline, the range is compared with an equally faulty period. */
  @Test
  void withoutHealthyBaseline_thePrecedingRangeIsUsed() {
    GetChangesResponse changes =
        outage("plain")
            .changes(last(Duration.ofMinutes(5), FAULT + 30 * MINUTE).clearHealthyBaseline());
    assertThat(changes.getBaseline().getEndUnixNano()).isEqualTo(FAULT + 25 * MINUTE);
    assertThat(operation(changes, "UPDATE balances").getWorseSinceUnixNano()).isZero();
  }

  @Test
  void endedFault_hasNoSince() {
    ChangeStory story = new ChangeStory(fixture, "over");
    for (int minute = 0; minute < 60; minute++) {
      boolean isFaulty = minute >= 50 && minute < 54;
      story.calls(
          new io.heliograph.storage.search.TimeRange(
              BEGIN + minute * MINUTE, BEGIN + (minute + 1) * MINUTE),
          LEDGER,
          "UPDATE balances",
          120,
          isFaulty ? 40 : 0,
          12);
    }
    GetChangesResponse changes = story.changes(last(Duration.ofMinutes(15), BEGIN + 60 * MINUTE));
    OperationChange change = operation(changes, "UPDATE balances");
    assertThat(change.getMetrics().getErrorCount()).isEqualTo(160);
    assertThat(change.getWorseSinceUnixNano()).isZero();
  }

  private static io.heliograph.storage.search.TimeRange minute(int minute) {
    return new io.heliograph.storage.search.TimeRange(
        BEGIN + minute * MINUTE, BEGIN + (minute + 1) * MINUTE);
  }

  private static void assertWorseSince(ChangeStory story, int minute) {
    GetChangesResponse changes = story.changes(last(Duration.ofMinutes(15), BEGIN + 60 * MINUTE));
    assertThat((operation(changes, "browse").getWorseSinceUnixNano() - BEGIN) / (double) MINUTE)
        .isCloseTo(minute, within(1.0));
  }

  /** The range before has too many errors to prove a rise, so an older one is the baseline. */
  @Test
  void onset_isInTheRange_afterAShortEarlierFault() {
    ChangeStory story = new ChangeStory(fixture, "second");
    for (int minute = 0; minute < 60; minute++) {
      story.calls(
          minute(minute), SHOP, "browse", 120, minute == 33 ? 60 : minute >= 58 ? 30 : 0, 12);
    }
    assertWorseSince(story, 58);
  }

  @Test
  void onsetOfErrors_ignoresEarlierSlowCalls() {
    ChangeStory story = new ChangeStory(fixture, "outliers");
    for (int minute = 0; minute < 60; minute++) {
      story.calls(minute(minute), SHOP, "browse", 120, minute >= 57 ? 30 : 0, 12);
    }
    story.calls(minute(44), SHOP, "browse", 14, 0, 500);
    assertWorseSince(story, 57);
  }

  @Test
  void messagesThatCameWithTheFault_stayMoreFrequent() {
    ChangeStory story = outage("messages");
    story.records(
        ChangeStory.When.AFTER,
        LEDGER,
        SeverityNumber.SEVERITY_NUMBER_ERROR,
        "collision %d",
        4_000);
    GetChangesRequest.Builder request =
        last(Duration.ofMinutes(3), Telemetry.START_UNIX_NANOS + 10 * MINUTE);
    GetChangesResponse changes = story.changes(request);
    // The messages began a little before the calls failed.
    assertThat(changes.getPatternsList())
        .singleElement()
        .satisfies(change -> {
          assertThat(change.getPattern().getCount()).isEqualTo(1_200);
          assertThat(change.getBaselineCount()).isBetween(300L, 800L);
        });
    assertThat(story.changes(request.clearHealthyBaseline()).getPatternsList()).isEmpty();
  }

  @Test
  void newServer_hasNothingToCompareWith() {
    ChangeStory story =
        new ChangeStory(fixture, "young")
            .calls(ChangeStory.When.AFTER, SHOP, "browse", 500, 100, 10);
    GetChangesResponse changes =
        story.changes(last(Duration.ofMinutes(10), Telemetry.START_UNIX_NANOS + 10 * MINUTE));
    assertThat(changes.getBaselineMetrics().getSpanCount()).isZero();
    assertThat(changes.getBaseline().getEndUnixNano()).isEqualTo(Telemetry.START_UNIX_NANOS);
    assertThat(operation(changes, "browse").getWorseSinceUnixNano()).isZero();
  }
}
