package io.heliograph.ingestlog.file;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.segment.Quarantine;
import io.heliograph.ingestlog.file.segment.SegmentBytes;
import io.heliograph.ingestlog.file.segment.SegmentHeader;
import io.heliograph.ingestlog.file.segment.SegmentHeader.Predecessor;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the segments of a directory and starts a new one. Existing segments are never written to.
 * Confined to one thread.
 */
final class Recovery {

  /*
   * A segment's header records where the previous segment ends, so the valid length of each older
   * segment is known even if a failed write left bytes after it. Only the newest segment has no
   * successor and must be scanned. Its intact frames above the watermark are copied to the new
   * segment, whose header ends the old one at the watermark. The new segment gets its final name
   * only when it is durable, so a crash during recovery changes nothing.
   *
   * Segments that are not in the chain are left over from failed attempts, hold no durable frames,
   * and are deleted. If a segment is missing from the middle of the chain, the older ones are kept
   * and readers receive a gap.
   */

  private static final Logger LOG = LoggerFactory.getLogger(Recovery.class);

  /** Enough disk space for a segment header, with the block size of any file system. */
  private static final long NEW_SEGMENT_BYTES = 128 << 10;

  private final Path directory;
  private final RandomGenerator random;
  private final ByteBuffer staging;
  private final Quarantine quarantine;
  private final long nextOffsetMin;
  private long tornBytes;

  /** A segment file with an intact header. */
  private record SegmentFile(Path path, SegmentHeader header) {}

  /**
   * The result of recovery.
   *
   * @param segments oldest first; the last one is new and open for writing
   * @param writer the writer of the last segment; null if the disk had no space for a new one
   * @param tornBytes bytes of unacknowledged frames that were discarded
   */
  record Recovered(List<Segment> segments, @Nullable SegmentWriter writer, long tornBytes) {}

  /**
   * @param staging the buffer for writes to the new segment
   * @param nextOffsetMin the lowest offset for new frames
   */
  Recovery(LogSetup setup, ByteBuffer staging, Quarantine quarantine, long nextOffsetMin) {
    this.directory = setup.directory();
    this.random = setup.random();
    this.staging = staging;
    this.quarantine = quarantine;
    this.nextOffsetMin = nextOffsetMin;
  }

  /**
   * @throws CorruptFileException if the newest segment's header is corrupt or belongs to another
   *     log
   */
  Recovered run() throws IOException {
    deleteTemporaries();
    Deque<SegmentFile> files = readHeaders();
    return files.isEmpty() ? create() : open(files);
  }

  private void deleteTemporaries() throws IOException {
    try (DirectoryStream<Path> leftovers =
        Files.newDirectoryStream(directory, "*" + DurableFiles.TEMPORARY_SUFFIX)) {
      for (Path leftover : leftovers) {
        Files.delete(leftover);
      }
    }
  }

  /** The segment files, oldest first. */
  private Deque<SegmentFile> readHeaders() throws IOException {
    List<Path> paths = new ArrayList<>();
    try (DirectoryStream<Path> segments =
        Files.newDirectoryStream(directory, "*" + SegmentLayout.FILE_SUFFIX)) {
      segments.forEach(paths::add);
    }
    paths.sort(Comparator.comparing(path -> path.getFileName().toString()));
    Deque<SegmentFile> files = new ArrayDeque<>();
    for (Path path : paths) {
      SegmentFile file = readHeader(path, path.equals(paths.getLast()));
      if (file != null) {
        files.add(file);
      }
    }
    return files;
  }

  /** Returns null if an older segment's header is corrupt; its frames then become a gap. */
  private @Nullable SegmentFile readHeader(Path path, boolean newest) throws IOException {
    ByteBuffer bytes = SegmentBytes.read(path, 0, SegmentLayout.FRAMES_START);
    try {
      return new SegmentFile(path, SegmentLayout.decode(path, bytes));
    } catch (CorruptFileException e) {
      if (newest) {
        throw e;
      }
      quarantine.move(path);
      DurableFiles.forceDirectory(directory);
      return null;
    }
  }

  private Recovered create() throws IOException {
    UUID incarnation = new UUID(random.nextLong(), random.nextLong());
    // Skip one offset, so that consumers of a previous log see a gap.
    long baseOffset = nextOffsetMin == 0 ? 0 : nextOffsetMin + 1;
    SegmentHeader header =
        new SegmentHeader(incarnation, 1, baseOffset, random.nextLong(), Predecessor.NONE);
    SegmentWriter writer = SegmentWriter.create(directory, header, null, staging);
    publish(writer);
    return new Recovered(
        List.of(new Segment(writer.path(), header, writer.position(), baseOffset)), writer, 0);
  }

  private static void publish(SegmentWriter writer) throws IOException {
    try {
      writer.publish();
    } catch (IOException e) {
      writer.abandon();
      throw e;
    }
  }

  private Recovered open(Deque<SegmentFile> files) throws IOException {
    SegmentFile newest = files.removeLast();
    TailScan scan = scan(newest);
    Segment last =
        new Segment(newest.path(), newest.header(), scan.cutPosition(), scan.watermark());
    last.seal();
    Deque<Segment> chain = new ArrayDeque<>();
    chain.add(last);
    List<Path> omitted = new ArrayList<>();
    while (!files.isEmpty()) {
      link(files.removeLast(), chain, omitted);
    }
    Recovered recovered;
    try {
      recovered = begin(last, chain, scan, omitted);
    } catch (IOException e) {
      long neededBytes = scan.endPosition() - scan.cutPosition() + NEW_SEGMENT_BYTES;
      if (DiskSpace.usableBytes(Files.getFileStore(directory)) >= neededBytes
          || Files.exists(directory.resolve(SegmentLayout.fileName(last.sequence() + 1)))) {
        throw e;
      }
      recovered = openOnFullDisk(newest, chain, scan);
    }
    for (Path path : omitted) {
      Files.delete(path);
    }
    return recovered;
  }

  /**
   * Opens the log on a full disk. The frames above the watermark cannot be copied, so they are
   * fsynced where they are. The writer starts a new segment when there is space.
   */
  private Recovered openOnFullDisk(SegmentFile newest, Deque<Segment> chain, TailScan scan)
      throws IOException {
    LOG.warn("disk is full, opening the ingest log without a new segment: {}", directory);
    try (FileChannel channel = FileChannel.open(newest.path(), StandardOpenOption.WRITE)) {
      channel.force(false);
    }
    DurableFiles.forceDirectory(directory);
    chain.removeLast();
    chain.add(sealed(newest, scan.endPosition(), Math.max(scan.endOffset(), nextOffsetMin)));
    return new Recovered(List.copyOf(chain), null, tornBytes);
  }

  private TailScan scan(SegmentFile file) {
    TailScan scan = TailScan.of(file.path(), file.header());
    for (TailScan.Corruption corruption : scan.corruption()) {
      quarantine.keep(file.path(), file.header().sequence(), corruption.start(), corruption.end());
      quarantine.count(corruption.fromOffset(), corruption.toOffset());
    }
    tornBytes += scan.tornBytes();
    return scan;
  }

  /** Prepends a file to the chain, or adds it to {@code omitted} if the chain skips it. */
  private void link(SegmentFile file, Deque<Segment> chain, List<Path> omitted) {
    SegmentHeader header = file.header();
    Segment next = chain.getFirst();
    if (!header.incarnation().equals(next.header().incarnation())) {
      throw new CorruptFileException(
          file.path(),
          0,
          "segment belongs to another ingest log: incarnation "
              + header.incarnation()
              + " (expected: "
              + next.header().incarnation()
              + ")");
    }
    Predecessor predecessorInHeader = next.header().predecessor();
    if (header.sequence() > predecessorInHeader.sequence()) {
      omitted.add(file.path());
      return;
    }
    chain.addFirst(
        header.sequence() == predecessorInHeader.sequence()
            ? sealed(file, predecessorInHeader.endPosition(), next.baseOffset())
            : recoverBeforeMissingSegment(file));
  }

  private static Segment sealed(SegmentFile file, long endPosition, long endOffset) {
    Segment segment = new Segment(file.path(), file.header(), endPosition, endOffset);
    segment.seal();
    return segment;
  }

  private Segment recoverBeforeMissingSegment(SegmentFile file) {
    LOG.error("ingest log segment missing after {}", file.path());
    TailScan scan = scan(file);
    return sealed(file, scan.sizeBytes(), scan.endOffset());
  }

  private Recovered begin(Segment last, Deque<Segment> chain, TailScan scan, List<Path> omitted)
      throws IOException {
    SegmentHeader header =
        new SegmentHeader(
            last.header().incarnation(),
            last.sequence() + 1,
            last.endOffset(),
            random.nextLong(),
            last.asPredecessor());
    SegmentWriter writer = SegmentWriter.create(directory, header, null, staging);
    try {
      scan.forEachSurvivor((frame, offset) -> writer.add(frame, offset, last.endOffset()));
      writer.publish();
    } catch (IOException | RuntimeException e) {
      writer.abandon();
      throw e;
    }
    if (last.isEmpty()) {
      omitted.add(last.path());
      chain.removeLast();
    }
    long endOffset = Math.max(scan.endOffset(), nextOffsetMin);
    chain.add(new Segment(writer.path(), header, writer.position(), endOffset));
    return new Recovered(List.copyOf(chain), writer, tornBytes);
  }
}
