package io.heliograph.ingestlog.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.AppendResult.Rejected;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.TestFrames;
import io.heliograph.ingestlog.TimeFrames;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Logs for tests of the file implementation. */
public final class TestLogs {

  /** The size of a frame of {@link #fill}. Eight of them fill one of the small segments. */
  public static final int FRAME_BYTES = 1024;

  /** A new segment after some frames. */
  static final FileIngestLogConfig SMALL_SEGMENTS =
      new FileIngestLogConfig(
          SegmentLayout.FRAMES_START + 8 * 1024,
          200L << 20,
          0,
          64 * 1024,
          PayloadCompression.ZSTD,
          Duration.ofSeconds(5),
          Duration.ofMillis(1));

  private TestLogs() {}

  public static FileIngestLog open(Path directory) {
    return open(directory, 1);
  }

  public static FileIngestLog open(Path directory, long seed) {
    return open(SMALL_SEGMENTS, directory, seed);
  }

  static FileIngestLog open(FileIngestLogConfig config, Path directory, long seed) {
    return FileIngestLog.open(config, directory, 0, new SplittableRandom(seed), System::nanoTime);
  }

  /** Appends a frame and waits; fails if it is rejected. */
  public static long append(IngestLog log, long id) {
    return switch (log.append(TestFrames.frame(id)).join()) {
      case Appended(LogPosition position, _) -> position.offset();
      case Rejected rejected -> throw new AssertionError("rejected: " + rejected);
    };
  }

  static boolean isRejected(AppendResult result, AppendResult.Reason reason) {
    return result instanceof Rejected rejected && rejected.reason() == reason;
  }

  /** The segment files, oldest first. */
  public static List<Path> segments(Path directory) {
    try (var files = Files.list(directory)) {
      return files
          .filter(file -> file.toString().endsWith(SegmentLayout.FILE_SUFFIX))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Settings without compression, so that a frame's size follows from its payload's. */
  static FileIngestLogConfig uncompressed(long segmentBytes, long budgetBytes, long reserveBytes) {
    Duration retry = Duration.ofMillis(1);
    return new FileIngestLogConfig(
        segmentBytes, budgetBytes, reserveBytes, 1 << 20, PayloadCompression.NONE, retry, retry);
  }

  /** Opens a log whose consumers have passed an offset. */
  public static FileIngestLog openAbove(long nextOffsetMin, Path directory) {
    return FileIngestLog.open(
        SMALL_SEGMENTS,
        directory,
        nextOffsetMin,
        new SplittableRandom(nextOffsetMin),
        System::nanoTime);
  }

  /** A frame that takes this many bytes in a segment, unless it is compressed. */
  static IngestFrame frameOfSize(long id, int bytes) {
    return TestFrames.frame(id, bytes - 64);
  }

  /** Appends frames of {@link #FRAME_BYTES} one by one. Their numbers are their offsets. */
  public static void fill(IngestLog log, int frames) {
    for (int i = 0; i < frames; i++) {
      assertThat(log.append(frameOfSize(log.endOffset(0), FRAME_BYTES)).join())
          .isInstanceOf(Appended.class);
    }
  }

  /** The byte position of a segment's frame, if {@link #fill} wrote the segment. */
  public static long positionOf(int index) {
    return SegmentLayout.FRAMES_START + (long) index * FRAME_BYTES;
  }

  /** Flips a bit of the first byte of a frame that {@link #fill} wrote. */
  public static void corruptHeader(FaultFileSystem fs, Path segment, int index) {
    fs.flipBit(segment, positionOf(index) * 8);
  }

  /** Flips a bit of the last byte of a frame that {@link #fill} wrote. */
  public static void corruptPayload(FaultFileSystem fs, Path segment, int index) {
    fs.flipBit(segment, positionOf(index + 1) * 8 - 1);
  }

  /** Appends a time frame of 64 bytes, and then the frames while the writer is busy with it. */
  static List<AppendResult> appendTogether(IngestLog log, IngestFrame... frames) {
    CompletableFuture<List<CompletableFuture<AppendResult>>> results = new CompletableFuture<>();
    log.append(
        TimeFrames.frame(Instant.EPOCH),
        _ -> results.complete(Stream.of(frames).map(log::append).toList()));
    return results.join().stream().map(CompletableFuture::join).toList();
  }

  public static void truncate(Path file, long size) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.truncate(size);
    }
  }
}
