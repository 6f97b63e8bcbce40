package io.heliograph.ingestlog.file.segment;

import io.heliograph.base.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the remaining bytes of corrupt acknowledged frames, and counts each frame once even if
 * several readers find it. Thread-safe.
 */
public final class Quarantine {

  public static final String DIRECTORY = "quarantine";

  private static final Logger LOG = LoggerFactory.getLogger(Quarantine.class);

  private final Path directory;

  private final ReentrantLock writing = new ReentrantLock();

  /** Bytes that may still be copied. Further corruption is reported but not copied. */
  private final AtomicLong bytesLeft;

  private final AtomicLong frames = new AtomicLong();
  private final Set<Location> known = ConcurrentHashMap.newKeySet();
  private final Set<Long> countedOffsets = ConcurrentHashMap.newKeySet();

  private record Location(long sequence, long start) {}

  public Quarantine(Path logDirectory, long bytesMax) {
    this.directory = logDirectory.resolve(DIRECTORY);
    this.bytesLeft = new AtomicLong(bytesMax);
  }

  /** The number of corrupt or missing frames so far. */
  public long frames() {
    return frames.get();
  }

  /** Counts the frames with offsets in [from, to). */
  public void count(long fromOffset, long toOffset) {
    if (countedOffsets.add(fromOffset)) {
      frames.addAndGet(toOffset - fromOffset);
    }
  }

  /** Reports the bytes [start, end) of a segment, and copies them. */
  public void keep(Path segment, long sequence, long start, long end) {
    if (!known.add(new Location(sequence, start))) {
      return;
    }
    LOG.error("corrupt frames in ingest log: {} bytes [{}, {})", segment, start, end);
    if (bytesLeft.addAndGet(start - end) >= 0) {
      copy(segment, start, end, directory.resolve(sequence + "-" + start + ".bytes"));
    }
  }

  private void copy(Path segment, long start, long end, Path copy) {
    writing.lock();
    try {
      if (!Files.exists(copy)) {
        DurableFiles.createDirectories(directory);
        DurableFiles.writeAtomically(copy, SegmentBytes.read(segment, start, end));
      }
    } catch (IOException e) {
      LOG.warn("cannot quarantine corrupt ingest log data: {}", copy, e);
    } finally {
      writing.unlock();
    }
  }

  /** Moves a whole segment file from the log into quarantine. */
  public void move(Path segment) throws IOException {
    LOG.error("corrupt ingest log segment: {}", segment);
    DurableFiles.createDirectories(directory);
    Files.move(segment, directory.resolve(segment.getFileName().toString()));
    DurableFiles.forceDirectory(directory);
  }
}
