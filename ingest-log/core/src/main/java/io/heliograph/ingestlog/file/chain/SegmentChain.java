package io.heliograph.ingestlog.file.chain;

import static java.util.stream.Collectors.toSet;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.inventory.Finding;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.ingestlog.FrameKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The segments of the log, oldest first. The writer adds at the end, truncation removes from the
 * front, and readers use a snapshot. Thread-safe.
 */
public final class SegmentChain {

  private static final Logger LOG = LoggerFactory.getLogger(SegmentChain.class);

  /** Recovery deletes files with this suffix. */
  private static final String SPARE_SUFFIX = ".spare" + DurableFiles.TEMPORARY_SUFFIX;

  private final Path directory;
  private volatile long endOffset;
  private final Followers followers = new Followers();
  private final RecentFrames recent = new RecentFrames();

  /** Guards changes of {@link #segments}. */
  private final ReentrantLock lock = new ReentrantLock();

  /** Never empty. */
  private volatile List<Segment> segments;

  /**
   * Held while deleting files, so that they are deleted in order. Acquired before {@link #lock}.
   */
  private final ReentrantLock deletion = new ReentrantLock();

  private final ArrayDeque<Segment> pendingDeletion = new ArrayDeque<>();

  private volatile long erasedOffset;
  private final SpareFiles spares;
  private final Inventory inventory;

  public SegmentChain(
      Path directory, List<Segment> segments, SpareFiles spares, Inventory inventory) {
    this.inventory = inventory;
    this.spares = spares;
    this.directory = directory;
    this.segments = List.copyOf(segments);
    this.endOffset = segments.getLast().endOffset();
  }

  /** The newest durable frames. */
  public RecentFrames recent() {
    return recent;
  }

  /** The offset after the last durable frame. */
  public long endOffset() {
    return endOffset;
  }

  public Followers followers() {
    return followers;
  }

  /** Notifies readers of new durable frames of these kinds below the offset. */
  public void advanceEnd(long newEndOffset, Set<FrameKind> kinds) {
    endOffset = newEndOffset;
    followers.notifyDurable(newEndOffset, kinds);
  }

  public long startOffset() {
    return segments.getFirst().baseOffset();
  }

  public Segment last() {
    return segments.getLast();
  }

  /** Bytes of all segments' durable parts. */
  public long bytes() {
    long sum = 0;
    for (Segment segment : segments) {
      sum += segment.durablePosition();
    }
    return sum;
  }

  /** Bytes of the segments that {@link #truncateBefore} would drop. */
  public long bytesBefore(long offset) {
    List<Segment> snapshot = segments;
    long sum = 0;
    for (Segment segment : snapshot.subList(0, snapshot.size() - 1)) {
      sum += segment.endOffset() <= offset ? segment.durablePosition() : 0;
    }
    return sum;
  }

  /** The segment that holds {@code offset}, or would be the first to hold a later one. */
  public Segment find(long offset) {
    List<Segment> snapshot = segments;
    for (Segment segment : snapshot) {
      if (offset < segment.endOffset()) {
        return segment;
      }
    }
    return snapshot.getLast();
  }

  /** The segment after the one with {@code sequence}; null if that is the last. */
  public @Nullable Segment after(long sequence) {
    for (Segment segment : segments) {
      if (segment.sequence() > sequence) {
        return segment;
      }
    }
    return null;
  }

  /** Adds a published segment. If the last segment is empty, it is replaced and deleted. */
  public void add(Segment segment) {
    Segment replaced = null;
    lock.lock();
    try {
      List<Segment> changed = new ArrayList<>(segments);
      if (changed.getLast().isEmpty()) {
        replaced = changed.removeLast();
      }
      changed.add(segment);
      segments = List.copyOf(changed);
    } finally {
      lock.unlock();
    }
    if (replaced != null) {
      markForDeletion(List.of(replaced));
    }
  }

  /** Drops the segments at the front that have no frame at or after {@code offset}. */
  public void truncateBefore(long offset) {
    List<Segment> dropped = new ArrayList<>();
    deletion.lock();
    try {
      lock.lock();
      try {
        List<Segment> kept = new ArrayList<>(segments);
        while (kept.size() > 1 && kept.getFirst().endOffset() <= offset) {
          dropped.add(kept.removeFirst());
        }
        if (!dropped.isEmpty()) {
          segments = List.copyOf(kept);
        }
      } finally {
        lock.unlock();
      }
      markForDeletion(dropped);
      spares.deleteUnused();
    } finally {
      deletion.unlock();
    }
  }

  /**
   * Makes sure that no byte written so far outlasts its segment. A spare file keeps its old frames,
   * and so does the unused end of a reused one. The caller must then begin a new segment.
   */
  public void erase() {
    deletion.lock();
    try {
      erasedOffset = endOffset;
      spares.deleteAll();
    } finally {
      deletion.unlock();
    }
  }

  /** The end offset at the last {@link #erase}; 0 if there was none. */
  public long erasedOffset() {
    return erasedOffset;
  }

  private void markForDeletion(List<Segment> dropped) {
    deletion.lock();
    try {
      inventory.forget(dropped.stream().map(Segment::path).toList());
      pendingDeletion.addAll(dropped);
      while (!pendingDeletion.isEmpty()) {
        remove(pendingDeletion.getFirst());
        pendingDeletion.removeFirst();
      }
    } catch (IOException e) {
      LOG.warn(
          "cannot delete ingest log segment {}; will retry", pendingDeletion.getFirst().path(), e);
    } finally {
      deletion.unlock();
    }
  }

  private void remove(Segment segment) throws IOException {
    Path path = segment.path();
    boolean isSpare =
        segment.isReusable()
            && segment.baseOffset() >= erasedOffset
            && spares.count() < SpareFiles.MAX
            && Files.exists(path);
    Path spare = path.resolveSibling(path.getFileName() + SPARE_SUFFIX);
    if (isSpare) {
      Files.move(path, spare, StandardCopyOption.ATOMIC_MOVE);
    } else {
      Files.deleteIfExists(path);
    }
    // Fsync after each file, so that a crash leaves no gap among the remaining files. A rename must
    // also be durable before the file is overwritten.
    DurableFiles.forceDirectory(directory);
    if (isSpare) {
      spares.add(spare);
    }
  }

  /** Records the segments and their durable lengths in the inventory. */
  public void record() {
    deletion.lock();
    try {
      segments.forEach(segment -> inventory.expect(SegmentProbe.entryOf(segment)));
    } finally {
      deletion.unlock();
    }
  }

  /** The newest segment whose file is missing or replaced. */
  public Optional<Segment> lastLost() {
    Set<Path> lost = inventory.findings().stream().map(Finding::path).collect(toSet());
    return segments.reversed().stream()
        .filter(segment -> lost.contains(segment.path()))
        .findFirst();
  }

  public SpareFiles spares() {
    return spares;
  }
}
