package io.heliograph.ingestlog.file;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.HumanUnits;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.FsyncLatency;
import io.heliograph.ingestlog.file.chain.RecentFrames;
import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.chain.SegmentChain;
import io.heliograph.ingestlog.file.segment.SegmentHeader;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes groups of frames, makes each group durable with one fsync (group commit), and reports the
 * results. Confined to the log's writer thread, except where a method says otherwise.
 */
final class LogWriter implements Runnable {

  /*
   * A group consists of the frames that are waiting when the previous fsync returns: an idle log
   * fsyncs each frame immediately, and a busy log shares one fsync among many. No append succeeds
   * before its fsync has returned.
   *
   * A failed write or fsync is not retried. After a failed fsync the kernel may mark the lost pages
   * clean, so a second fsync would succeed without writing them. Instead, the group is rejected and
   * the segment is closed permanently. The next group starts a new segment, whose header records
   * that the old one ends before the rejected group. Any bytes of that group in the old file are
   * then ignored, and its offsets are reused. If that write also fails, the log is failing: it
   * rejects appends without queueing them, and tries to create a segment with exponential backoff.
   */

  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

  /** Consecutive failures that are tolerated before appends are rejected without queueing. */
  private static final int FAILURES_TOLERATED = 1;

  private static final long RETRY_NANOS_MIN = 50_000_000L;

  private static final long IDLE_WAIT_NANOS = 60_000_000_000L;

  /** A smaller segment is not worth ending early on a full disk. */
  private static final long RELEASED_BYTES_MIN = 1 << 20;

  private final LogSetup setup;
  private final SegmentChain chain;
  private final AppendQueue queue;
  private final ByteBuffer staging;
  private final FileStore store;
  private final FreeSpace freeSpace;
  private final FsyncLatency forceLatency = new FsyncLatency();
  private final DiskHeadroom headroom = new DiskHeadroom();
  private final ErasureDeadline erasure;

  /** Null after a failure, until a new segment has been created. */
  private @Nullable SegmentWriter writer;

  private Segment segment;
  private long lastSequence;
  private int consecutiveFailures;
  private long nextAttemptNanos;
  private @Nullable Reason lastRejection;

  private volatile boolean failing;

  /** The sequence of the newest segment whose file was found to be missing or replaced. */
  private volatile long lostSequence;

  /**
   * @param writer the writer of the chain's last segment, which this object now owns; null if that
   *     segment is sealed
   * @param staging the buffer for writes to segments
   * @param store the file store of the segments
   */
  LogWriter(
      LogSetup setup,
      SegmentChain chain,
      AppendQueue queue,
      @Nullable SegmentWriter writer,
      ByteBuffer staging,
      FileStore store) {
    this.setup = setup;
    this.chain = chain;
    this.queue = queue;
    this.writer = writer;
    this.staging = staging;
    this.store = store;
    this.freeSpace =
        new FreeSpace(
            () -> DiskSpace.usableBytes(store),
            setup.config().freeBytesReserve(),
            setup.nanoTime());
    this.erasure = new ErasureDeadline(setup.nanoTime(), chain.startOffset() < chain.endOffset());
    this.segment = chain.last();
    this.lastSequence = segment.sequence();
  }

  /** Whether appends must be rejected without queueing. Thread-safe. */
  boolean isFailing() {
    return failing;
  }

  /** Whether the disk had bandwidth and space to spare at the last group. Thread-safe. */
  boolean hasHeadroom() {
    return headroom.isLeft();
  }

  /** Makes the next group start a new segment, if it would go to this one. Thread-safe. */
  void abandon(Segment lost) {
    lostSequence = lost.sequence();
  }

  FsyncLatency forceLatency() {
    return forceLatency;
  }

  @Override
  public void run() {
    try {
      while (!queue.isFinished()) {
        List<PendingAppend> group = queue.take(setup.config().groupBytesMax(), waitNanos());
        if (!group.isEmpty()) {
          write(group);
        } else if (failing && nextAttemptNanos - setup.nanoTime().getAsLong() <= 0) {
          beginSegment();
        }
        if (erasure.takeIfDue()) {
          chain.erase();
          endSegment();
        }
      }
      finish();
    } catch (Throwable e) {
      // The thread's outermost loop: a bug must not leave appends without a result.
      LOG.error("ingest log writer failed; all writes are rejected until the server restarts", e);
      failing = true;
      queue.close();
      reject(queue.take(Integer.MAX_VALUE, 0), Reason.FAILING);
    } finally {
      closeWriter();
    }
  }

  private long waitNanos() {
    return failing ? Math.max(0, nextAttemptNanos - setup.nanoTime().getAsLong()) : IDLE_WAIT_NANOS;
  }

  private void write(List<PendingAppend> group) {
    List<PendingAppend> admitted = admit(group);
    boolean isDurable = false;
    try {
      isDurable = !admitted.isEmpty() && commit(admitted);
    } finally {
      // These frames have left the queue, so they need a result after an unchecked exception too.
      if (isDurable) {
        complete(admitted, segment.endOffset() - admitted.size());
      } else {
        reject(admitted, Reason.FAILING);
      }
    }
  }

  /** Makes a group durable and visible to readers. Returns false after a disk error. */
  private boolean commit(List<PendingAppend> group) {
    SegmentWriter activeWriter = failing ? null : writable(bytesOf(group));
    if (activeWriter == null) {
      return false;
    }
    long firstOffset = segment.endOffset();
    try {
      add(activeWriter, group, firstOffset);
    } catch (IOException e) {
      onFailure(e);
      return false;
    }
    consecutiveFailures = 0;
    cache(group, firstOffset);
    publish(activeWriter, group, firstOffset + group.size());
    return true;
  }

  private static long bytesOf(List<PendingAppend> group) {
    long bytes = 0;
    for (PendingAppend append : group) {
      bytes += append.frameBytes();
    }
    return bytes;
  }

  /** Rejects the frames that do not fit in the log's maximum size or on disk; returns the rest. */
  private List<PendingAppend> admit(List<PendingAppend> group) {
    long freeBudgetBytes = freeBudgetBytes();
    long freeDiskBytes = freeDiskBytes();
    if (Math.min(freeBudgetBytes, freeDiskBytes) < bytesOf(group) && chain.spares().count() > 0) {
      chain.spares().deleteAll();
      freeBudgetBytes = freeBudgetBytes();
      freeDiskBytes = freeDiskBytes();
    }
    headroom.measuredSpace(chain.bytes(), Math.min(freeBudgetBytes, freeDiskBytes));
    List<PendingAppend> admitted = new ArrayList<>(group.size());
    for (PendingAppend append : group) {
      boolean isExport = append.kind().isExport();
      Reason rejection = null;
      if (append.frameBytes() - (isExport ? 0 : freeSpace.controlBytes()) > freeDiskBytes) {
        rejection = Reason.DISK_FULL;
      } else if (append.frameBytes() > freeBudgetBytes) {
        rejection = Reason.NO_SPACE;
      }
      if (isExport) {
        report(rejection);
      }
      if (rejection == null) {
        freeBudgetBytes -= append.frameBytes();
        freeDiskBytes -= append.frameBytes();
        admitted.add(append);
      } else {
        reject(List.of(append), rejection);
      }
    }
    if (lastRejection == Reason.DISK_FULL) {
      releaseSegment(freeDiskBytes);
    }
    return admitted;
  }

  /** Bytes left for frames within the log's maximum size, less the header of a new segment. */
  private long freeBudgetBytes() {
    long spareBytes = chain.spares().count() * setup.config().segmentBytes();
    return setup.config().budgetBytes() - chain.bytes() - spareBytes - SegmentLayout.FRAMES_START;
  }

  /** Bytes left for frames on the disk, less the header of a new segment. */
  private long freeDiskBytes() {
    return freeSpace.availableBytes() - SegmentLayout.FRAMES_START;
  }

  /** Ends a large segment early: the newest one is never deleted, even when it is checkpointed. */
  private void releaseSegment(long freeDiskBytes) {
    if (segment.durablePosition() >= RELEASED_BYTES_MIN
        && freeDiskBytes > -freeSpace.controlBytes()) {
      endSegment();
    }
  }

  private void endSegment() {
    if (!failing) {
      segment.seal();
      closeWriter();
      beginSegment();
    }
  }

  /** The free disk space; {@link Long#MAX_VALUE} if unknown. Thread-safe. */
  long usableBytes() {
    return DiskSpace.usableBytes(store);
  }

  /** Logs when the outcome of export requests changes. */
  private void report(@Nullable Reason rejection) {
    if (rejection == lastRejection) {
      return;
    }
    lastRejection = rejection;
    if (rejection == null) {
      LOG.info("ingest log has space again: {} used", HumanUnits.size(chain.bytes()));
    } else if (rejection == Reason.DISK_FULL) {
      LOG.warn(
          "disk is full, export requests are rejected: {} free, ingest-log.min-free-space is {}",
          HumanUnits.size(usableBytes()),
          HumanUnits.size(setup.config().freeBytesReserve()));
    } else {
      LOG.warn(
          "ingest log is full, export requests are rejected: {} used, ingest-log.max-size is {}",
          HumanUnits.size(chain.bytes()),
          HumanUnits.size(setup.config().budgetBytes()));
    }
  }

  /** A segment with room for {@code bytes}; null if none could be created. */
  private @Nullable SegmentWriter writable(long bytes) {
    if (writer != null && segment.sequence() == lostSequence) {
      LOG.error("ingest log segment {} is missing or replaced; starting a new one", segment.path());
      segment.seal();
      closeWriter();
      chain.spares().deleteAll();
    }
    SegmentWriter activeWriter = writer;
    if (activeWriter != null
        && !segment.isEmpty()
        && activeWriter.position() + bytes > setup.config().segmentBytes()) {
      segment.sealReusable();
      closeWriter();
    }
    return writer == null ? beginSegment() : writer;
  }

  private @Nullable SegmentWriter beginSegment() {
    SegmentHeader header =
        new SegmentHeader(
            segment.header().incarnation(),
            ++lastSequence,
            segment.endOffset(),
            setup.random().nextLong(),
            segment.asPredecessor());
    SegmentWriter created = null;
    try {
      if (!Files.isDirectory(setup.directory())) {
        DurableFiles.createDirectories(setup.directory());
      }
      created = SegmentWriter.create(setup.directory(), header, chain.spares().take(), staging);
      created.publish();
    } catch (IOException e) {
      if (created != null) {
        created.abandon();
      }
      onFailure(e);
      return null;
    }
    segment = new Segment(created.path(), header, created.position(), header.baseOffset());
    writer = created;
    chain.add(segment);
    reportRecovered();
    return created;
  }

  private void add(SegmentWriter activeWriter, List<PendingAppend> group, long firstOffset)
      throws IOException {
    long offset = firstOffset;
    for (PendingAppend append : group) {
      activeWriter.add(append, offset++, firstOffset);
    }
    activeWriter.flush();
    long start = setup.nanoTime().getAsLong();
    activeWriter.force();
    long end = setup.nanoTime().getAsLong();
    forceLatency.record(end - start);
    headroom.measuredFsync(bytesOf(group), start, end);
  }

  private void cache(List<PendingAppend> group, long firstOffset) {
    long offset = firstOffset;
    long position = segment.durablePosition();
    for (PendingAppend append : group) {
      var entry =
          new RecentFrames.Entry(append.header(offset++, firstOffset), position, append.frame());
      chain.recent().add(entry, chain.followers().count(append.kind()));
      position += append.frameBytes();
    }
  }

  private void publish(SegmentWriter activeWriter, List<PendingAppend> group, long endOffset) {
    Set<FrameKind> kinds = EnumSet.noneOf(FrameKind.class);
    group.forEach(append -> kinds.add(append.kind()));
    segment.publish(activeWriter.position(), endOffset, kinds);
    chain.advanceEnd(endOffset, kinds);
    erasure.written(kinds);
  }

  private void complete(List<PendingAppend> group, long firstOffset) {
    long offset = firstOffset;
    for (PendingAppend append : group) {
      respond(
          append, new AppendResult.Appended(new LogPosition(FileIngestLog.PARTITION, offset++)));
    }
  }

  private void reject(List<PendingAppend> appends, Reason reason) {
    AppendResult rejected = new AppendResult.Rejected(reason, setup.config().retryAfter());
    appends.forEach(append -> respond(append, rejected));
  }

  private static void respond(PendingAppend append, AppendResult result) {
    try {
      append.listener().completed(result);
    } catch (RuntimeException e) {
      // Listeners belong to other modules, and a bug in one must not stop the log.
      LOG.error("append listener failed: {}", result, e);
    }
  }

  private void onFailure(IOException cause) {
    closeWriter();
    segment.seal();
    consecutiveFailures++;
    if (!failing) {
      LOG.warn("cannot write ingest log segment {}; retrying", segment.path(), cause);
    }
    if (consecutiveFailures > FAILURES_TOLERATED) {
      failing = true;
      nextAttemptNanos = setup.nanoTime().getAsLong() + retryNanos();
    }
  }

  private long retryNanos() {
    int doublings = Math.min(consecutiveFailures - FAILURES_TOLERATED - 1, Integer.SIZE);
    return Math.min(RETRY_NANOS_MIN << doublings, setup.config().retryIntervalMax().toNanos());
  }

  private void reportRecovered() {
    if (failing) {
      failing = false;
      LOG.info("ingest log is writable again: {}", segment.path());
    }
  }

  /**
   * Records that the last group is durable, so that later corruption is not mistaken for a torn
   * write.
   */
  private void finish() {
    SegmentWriter activeWriter = writer;
    if (activeWriter != null && !segment.isEmpty()) {
      try {
        activeWriter.addMark(segment.endOffset());
        activeWriter.force();
        activeWriter.truncateAfterLastFrame();
      } catch (IOException e) {
        LOG.warn("cannot write ingest log segment {}", segment.path(), e);
      }
    }
  }

  private void closeWriter() {
    if (writer != null) {
      writer.close();
      writer = null;
    }
  }
}
