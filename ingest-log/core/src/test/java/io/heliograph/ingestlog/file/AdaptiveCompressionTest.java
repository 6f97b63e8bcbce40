package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.TestFrames;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdaptiveCompressionTest {

  private static final int SMALL = 16 << 10;
  private static final long BUDGET_BYTES = 4 << 20;

  private FileIngestLog log;

  @BeforeEach
  void open(@TempDir Path directory) {
    Duration retry = Duration.ofSeconds(1);
    var config =
        new FileIngestLogConfig(
            1 << 20, BUDGET_BYTES, 0, 1 << 20, PayloadCompression.ADAPTIVE, retry, retry);
    log = TestLogs.open(config, directory, 1);
    assertThat(isCompressed(SMALL)).as("before the disk was checked").isTrue();
  }

  @AfterEach
  void close() {
    log.close();
  }

  private boolean isCompressed(int length) {
    long before = log.statistics().bytes();
    IngestFrame zeros = new IngestFrame(Signal.LOGS, "t", 0, 1, new byte[length], 0, length);
    assertThat(log.append(zeros).join()).isInstanceOf(AppendResult.Appended.class);
    return log.statistics().bytes() - before < length;
  }

  @Test
  void payloads_areCompressedOnceTheLogGrows() {
    assertThat(isCompressed(64 << 10)).isFalse();
    int uncompressed = 0;
    while (!isCompressed(SMALL)) {
      uncompressed++;
    }

    assertThat((long) uncompressed * SMALL).isBetween(BUDGET_BYTES / 6, BUDGET_BYTES / 5);
  }

  @Test
  void headroom_endsWhileLargeAndSlowFsyncsTakeMostOfTheTime() {
    long milli = 1_000_000;
    DiskHeadroom headroom = new DiskHeadroom();
    headroom.measuredSpace(0, BUDGET_BYTES);

    headroom.measuredFsync(SMALL, 0, 1_000 * milli);
    for (long start = 1_000; start < 10_000; start += 250) {
      headroom.measuredFsync(1 << 20, start * milli, (start + 100) * milli);
    }
    assertThat(headroom.isLeft()).isTrue();

    for (long start = 10_000; start < 11_000; start += 100) {
      headroom.measuredFsync(1 << 20, start * milli, (start + 90) * milli);
    }
    headroom.measuredFsync(SMALL, 15_900 * milli, 15_901 * milli);
    assertThat(headroom.isLeft()).isFalse();

    headroom.measuredFsync(SMALL, 16_000 * milli, 16_001 * milli);
    assertThat(headroom.isLeft()).isTrue();
  }

  @Test
  void remoteWrite_isCompressedAlthoughTheDiskHasHeadroom() {
    assertThat(isCompressed(SMALL)).isFalse();
    long before = log.statistics().bytes();

    log.append(TestFrames.metricWithMetadata("prometheus.series")).join();

    assertThat(log.statistics().bytes() - before).isBetween(1L, 500L);
  }

  @Test
  void payloads_areCompressedIfTheLogIsShipped() {
    log.keepFrom(() -> 0);

    assertThat(isCompressed(SMALL)).isTrue();
  }

  @Test
  void headroom_isNotEndedByFastOrSmallFsyncs_norByOneSlowOne() {
    long milli = 1_000_000;
    DiskHeadroom headroom = new DiskHeadroom();
    headroom.measuredSpace(0, BUDGET_BYTES);

    for (long start = 1_000; start < 3_000; start += 25) {
      headroom.measuredFsync(1 << 20, start * milli, (start + 25) * milli);
    }
    headroom.measuredFsync(512 << 10, 3_000 * milli, 5_000 * milli);
    headroom.measuredFsync(1 << 20, 5_000 * milli, 5_500 * milli);
    assertThat(headroom.isLeft()).isTrue();

    headroom.measuredFsync(1 << 20, 5_500 * milli, 5_530 * milli);
    headroom.measuredFsync(SMALL, 10_529 * milli, 10_530 * milli);
    assertThat(headroom.isLeft()).isFalse();
  }
}
