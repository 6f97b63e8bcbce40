package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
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
  void smallPayloads_areCompressedOnceTheLogGrows() {
    assertThat(isCompressed(32 << 10)).isTrue();
    int uncompressed = 0;
    while (!isCompressed(SMALL)) {
      uncompressed++;
    }

    assertThat((long) uncompressed * SMALL).isBetween(BUDGET_BYTES / 20, BUDGET_BYTES / 12);
  }

  @Test
  void smallPayloads_areCompressedIfTheLogIsShipped() {
    log.keepFrom(() -> 0);

    assertThat(isCompressed(SMALL)).isTrue();
  }
}
