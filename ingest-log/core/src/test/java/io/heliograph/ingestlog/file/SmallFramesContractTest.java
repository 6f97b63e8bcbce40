package io.heliograph.ingestlog.file;

import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.IngestLogContractTest;
import java.nio.file.Path;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;

/** Tests a log with the same frame size limit as other log implementations. */
class SmallFramesContractTest extends IngestLogContractTest {

  private static final FileIngestLogConfig CONFIG =
      new FileIngestLogConfig(
          TestLogs.SMALL_SEGMENTS.segmentBytes(),
          TestLogs.SMALL_SEGMENTS.budgetBytes(),
          0,
          TestLogs.SMALL_SEGMENTS.groupBytesMax(),
          PayloadCompression.NONE,
          TestLogs.SMALL_SEGMENTS.retryAfter(),
          TestLogs.SMALL_SEGMENTS.retryIntervalMax(),
          1 << 20);

  @TempDir private Path directory;

  @Override
  protected IngestLog open() {
    return FileIngestLog.open(
        CONFIG, directory.resolve("log"), 0, new SplittableRandom(1), System::nanoTime);
  }
}
