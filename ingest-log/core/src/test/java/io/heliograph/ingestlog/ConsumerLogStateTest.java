package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ConsumerLogStateTest {

  private static final long HOUR = Duration.ofHours(1).toNanos();

  private final ConsumerLogState log = new ConsumerLogState();

  private static Gap gap(int partition, long from, long to, long after, long before) {
    return new Gap(partition, from, to, GapReason.CORRUPT, "file " + from, after, before);
  }

  @Test
  void everything_isKept() {
    assertThat(log.incarnation()).isEmpty();
    log.follow(new UUID(3, 4));
    log.given(0, HOUR);
    log.given(1, 2 * HOUR);
    log.missing(gap(1, 7, 9, 3 * HOUR, 4 * HOUR));
    ByteOutput out = new ByteOutput(16);
    log.encode(out);
    ConsumerLogState read = ConsumerLogState.decode(new ByteInput(out.toByteArray()));
    assertThat(read.incarnation()).contains(new UUID(3, 4));
    assertThat(read.unixNanos(0)).isEqualTo(HOUR);
    assertThat(read.unixNanos(1)).isEqualTo(2 * HOUR);
    assertThat(read.unixNanos(2)).isZero();
    assertThat(read.gaps()).isEqualTo(log.gaps()).hasSize(1);
  }

  @Test
  void time_isTheGreatestOfAllFrames() {
    log.given(0, 5);
    log.given(0, 3);
    assertThat(log.unixNanos(0)).isEqualTo(5);
  }

  @Test
  void gap_atTheEnds_lastsFromTheLastFrameToTheNext() {
    log.given(0, 5 * HOUR);
    log.missing(gap(0, 10, 11, 0, Long.MAX_VALUE));
    assertThat(log.missing(9 * HOUR, 10 * HOUR)).isNotEmpty();
    log.given(0, 6 * HOUR);
    log.given(0, 7 * HOUR);
    assertThat(log.gaps()).containsExactly(gap(0, 10, 11, 5 * HOUR, 6 * HOUR));
    assertThat(log.missing(9 * HOUR, 10 * HOUR)).isEmpty();
    assertThat(log.missing(0, 4 * HOUR)).isEmpty();
    assertThat(Warning.texts(log.missing(5 * HOUR, 5 * HOUR + 1)))
        .containsExactly("corrupt ingest log: file 10");
  }

  @Test
  void gap_reportedTwice_isStoredOnce() {
    log.missing(gap(0, 10, 12, HOUR, 2 * HOUR));
    log.missing(gap(0, 14, 15, 5 * HOUR, 6 * HOUR));
    log.missing(gap(0, 10, 12, HOUR, 2 * HOUR));
    assertThat(log.gaps()).extracting(Gap::fromOffset).containsExactly(10L, 14L);
  }

  @Test
  void adjacentGaps_areMerged_inEachPartition() {
    log.missing(gap(0, 10, 12, HOUR, 2 * HOUR));
    log.missing(gap(1, 10, 12, 2 * HOUR, 3 * HOUR));
    log.missing(gap(0, 13, 15, 2 * HOUR, 4 * HOUR));
    assertThat(log.gaps())
        .containsExactly(gap(0, 10, 15, HOUR, 4 * HOUR), gap(1, 10, 12, 2 * HOUR, 3 * HOUR));
  }

  @Test
  void gaps_expire_withTheSurroundingData() {
    log.missing(gap(0, 10, 12, HOUR, 2 * HOUR));
    log.missing(gap(0, 20, 22, 3 * HOUR, 4 * HOUR));
    log.forget(3 * HOUR);
    assertThat(log.gaps()).extracting(Gap::fromOffset).containsExactly(20L);
  }

  @Test
  void gap_isHiddenAfterTheRetention_andShownAgainIfTheClockWasWrong() {
    Duration retention = Duration.ofHours(10);
    log.missing(gap(0, 10, 12, HOUR, 2 * HOUR));
    log.given(0, 11 * HOUR);
    assertThat(log.missing(0, Long.MAX_VALUE, retention)).hasSize(1);

    log.given(0, 100 * HOUR);
    assertThat(log.missing(0, Long.MAX_VALUE, retention)).isEmpty();
    assertThat(log.missing(0, Long.MAX_VALUE, Duration.ZERO)).hasSize(1);

    log.given(0, 11 * HOUR);
    assertThat(log.missing(0, Long.MAX_VALUE, retention)).hasSize(1);
  }

  private static Gap truncated(long from, long to, String detail, long after, long before) {
    return new Gap(0, from, to, GapReason.TRUNCATED, detail, after, before);
  }

  @Test
  void gap_affectsQueriesUntilItsEnd_andFromFiveMinutesBeforeItsStart() {
    long earliest = HOUR - Duration.ofMinutes(5).toNanos();
    log.missing(gap(0, 10, 12, HOUR, 2 * HOUR));
    log.forget(2 * HOUR);

    assertThat(log.missing(0, earliest)).isEmpty();
    assertThat(log.missing(0, earliest + 1)).hasSize(1);
    assertThat(log.missing(2 * HOUR, 3 * HOUR)).hasSize(1);
    assertThat(log.missing(2 * HOUR + 1, 3 * HOUR)).isEmpty();
  }

  @Test
  void gap_thatExtendsBeyondAKnownOne_isRecorded() {
    log.missing(gap(0, 10, 12, HOUR, 2 * HOUR));
    log.missing(gap(0, 11, 13, 5 * HOUR, 6 * HOUR));
    log.missing(gap(0, 9, 11, 8 * HOUR, 9 * HOUR));

    assertThat(log.gaps()).extracting(Gap::fromOffset).containsExactly(10L, 11L, 9L);
  }

  @Test
  void warning_ofEveryReason_survivesARestart_andIsRecognizedAsAGap() {
    for (GapReason reason : GapReason.values()) {
      ConsumerLogState state = new ConsumerLogState();
      state.missing(new Gap(0, 0, 1, reason, "file", HOUR, HOUR));
      ByteOutput out = new ByteOutput(16);
      state.encode(out);

      ConsumerLogState read = ConsumerLogState.decode(new ByteInput(out.toByteArray()));

      assertThat(read.gaps()).isEqualTo(state.gaps());
      assertThat(read.missing(0, 2 * HOUR))
          .extracting(Warning::kind)
          .containsExactly(
              reason == GapReason.DEAD_LETTERED
                  ? WarningKind.DEAD_LETTERED
                  : WarningKind.DATA_LOST);
    }
  }

  @Test
  void gap_ofARestore_keepsItsOwnWarning_andOnlyGrows() {
    Gap earlier = gap(0, 1, 2, HOUR, 2 * HOUR);
    log.missing(earlier);
    log.missing(truncated(10, 20, "until 3", 2 * HOUR, 3 * HOUR));
    log.missing(truncated(10, 15, "until 5", 2 * HOUR, 5 * HOUR));
    log.missing(truncated(10, 15, "until 5 again", 2 * HOUR, 5 * HOUR));
    log.missing(truncated(10, 15, "until 4", 2 * HOUR, 4 * HOUR));

    assertThat(log.gaps())
        .containsExactly(earlier, truncated(10, 20, "until 5", 2 * HOUR, 5 * HOUR));
  }

  @Test
  void gap_ofARestore_growsAlsoIfItIsTheFirst_butNotByTheReportOfAnotherTime() {
    log.missing(truncated(10, 20, "until 3", 2 * HOUR, 3 * HOUR));
    log.missing(truncated(10, 20, "until 5", 2 * HOUR, 5 * HOUR));
    log.missing(truncated(10, 20, "another", 6 * HOUR, 7 * HOUR));
    log.missing(truncated(30, 40, "later", 2 * HOUR, 8 * HOUR));

    assertThat(log.gaps()).extracting(Gap::detail).containsExactly("until 5", "later");
  }

  @Test
  void declaredLoss_keepsItsOwnWarning() {
    Gap declared = truncated(5, 6, "declared", Gap.ALL_HISTORY, 3 * HOUR);
    log.missing(gap(0, 1, 2, HOUR, 2 * HOUR));
    log.missing(declared);

    assertThat(log.gaps()).hasSize(2).filteredOn(Gap::isDeclared).containsExactly(declared);
    assertThat(truncated(5, 7, "two frames", Gap.ALL_HISTORY, HOUR).isDeclared()).isFalse();
  }

  /** The loss of a discarded shard ends some seconds after the frame that declares it. */
  @Test
  void declaredLoss_isNotShortenedByAGapBeforeItsEnd() {
    log.missing(truncated(5, 6, "declared", Gap.ALL_HISTORY, HOUR + 10));
    log.missing(new Gap(0, 7, 8, GapReason.DEAD_LETTERED, "file", HOUR + 1, HOUR + 1));

    assertThat(Warning.texts(log.missing(HOUR + 5, 2 * HOUR)))
        .containsExactly("no longer in the ingest log: declared");
  }

  @Test
  void gap_withoutFrames_isABug() {
    assertThatIllegalArgumentException().isThrownBy(() -> gap(0, 5, 5, 0, 0));
    assertThatIllegalArgumentException().isThrownBy(() -> gap(0, -1, 5, 0, 0));
  }
}
