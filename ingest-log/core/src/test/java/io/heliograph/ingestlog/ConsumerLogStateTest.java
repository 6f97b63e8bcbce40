package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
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
    assertThat(log.missing(5 * HOUR, 5 * HOUR + 1)).containsExactly("corrupt ingest log: file 10");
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
}
