package io.heliograph.ingestlog.file;

import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.ForceLatency;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.file.chain.Segment;
import io.heliograph.ingestlog.file.chain.SegmentChain;
import io.heliograph.ingestlog.file.segment.SegmentHeader;
import io.heliograph.ingestlog.file.segment.SegmentLayout;
import io.heliograph.storage.DiskSpace;
import io.heliograph.storage.LogPosition;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileStore;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes groups of frames, makes each durable with one force, and answers. Confined to the log's
 * writer thread, but for what the methods say.
 */
final class LogWriter implements Runnable {

  /*
   * A group is whatever waits when the force before it has returned: an idle log forces each frame
   * at once, a busy one shares a force among many. Nothing is answered with success before the force
   * has returned.
   *
   * A write or force that fails is not repeated. After a failed force the kernel may take the lost
   * pages for clean, so that a second one would succeed without writing. The group is refused, the
   * segment is closed for good, and the next group begins a new segment, whose header says that the
   * old one ends before the refused group. What is left of that group in the old file is void from
   * then on, and its offsets are given to new frames. If that fails too, the log is failing: it
   * refuses appends at the door and tries a new segment by itself, at growing intervals.
   */

  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);

  /** Failures in a row that make the log refuse at the door. */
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
  private final ForceLatency forceLatency = new ForceLatency();

  /** Null after a failure, until a new segment could be begun. */
  private @Nullable SegmentWriter writer;

  private Segment segment;
  private long lastSequence;
  private int failuresInRow;
  private long nextAttemptNanos;
  private @Nullable Reason lastRefusal;

  private volatile boolean failing;

  /**
   * @param writer of the chain's last segment; owned from here on. Null if that one is sealed
   * @param staging what the bytes of segments pass through
   * @param store where the segments are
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
    this.segment = chain.last();
    this.lastSequence = segment.sequence();
  }

  /** Whether appends are to be refused at the door. Read by any thread. */
  boolean isFailing() {
    return failing;
  }

  ForceLatency forceLatency() {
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
      }
      finish();
    } catch (Throwable e) {
      // The outermost loop of the thread: a bug must not leave appends without an answer.
      LOG.error("log writer failed: no frame will be appended any more", e);
      failing = true;
      queue.close();
      refuse(queue.take(Integer.MAX_VALUE, 0), Reason.FAILING);
    } finally {
      closeWriter();
    }
  }

  private long waitNanos() {
    return failing ? Math.max(0, nextAttemptNanos - setup.nanoTime().getAsLong()) : IDLE_WAIT_NANOS;
  }

  private void write(List<PendingAppend> group) {
    List<PendingAppend> admitted = admit(group);
    if (admitted.isEmpty()) {
      return;
    }
    SegmentWriter open = failing ? null : writable(bytesOf(admitted));
    if (open == null) {
      refuse(admitted, Reason.FAILING);
      return;
    }
    long first = segment.endOffset();
    try {
      add(open, admitted, first);
    } catch (IOException e) {
      onFailure(e);
      refuse(admitted, Reason.FAILING);
      return;
    }
    failuresInRow = 0;
    keepRecent(admitted, first);
    publish(open, admitted, first + admitted.size());
    complete(admitted, first);
  }

  private static long bytesOf(List<PendingAppend> group) {
    long bytes = 0;
    for (PendingAppend append : group) {
      bytes += append.frameBytes();
    }
    return bytes;
  }

  /** Refuses what the budget or the disk has no room for. */
  private List<PendingAppend> admit(List<PendingAppend> group) {
    long budgetRoom = budgetRoom();
    long diskRoom = diskRoom();
    if (Math.min(budgetRoom, diskRoom) < bytesOf(group) && chain.spares().count() > 0) {
      chain.spares().deleteAll();
      budgetRoom = budgetRoom();
      diskRoom = diskRoom();
    }
    List<PendingAppend> admitted = new ArrayList<>(group.size());
    for (PendingAppend append : group) {
      boolean isExport = append.kind().isExport();
      Reason refusal = null;
      if (append.frameBytes() - (isExport ? 0 : freeSpace.controlBytes()) > diskRoom) {
        refusal = Reason.DISK_FULL;
      } else if (append.frameBytes() > budgetRoom) {
        refusal = Reason.NO_SPACE;
      }
      if (isExport) {
        report(refusal);
      }
      if (refusal == null) {
        budgetRoom -= append.frameBytes();
        diskRoom -= append.frameBytes();
        admitted.add(append);
      } else {
        refuse(List.of(append), refusal);
      }
    }
    if (lastRefusal == Reason.DISK_FULL) {
      releaseSegment(diskRoom);
    }
    return admitted;
  }

  /** Bytes that the budget has left for frames, less the header of a new segment. */
  private long budgetRoom() {
    long spareBytes = chain.spares().count() * setup.config().segmentBytes();
    return setup.config().budgetBytes() - chain.bytes() - spareBytes - SegmentLayout.FRAMES_START;
  }

  /** The same for the disk. */
  private long diskRoom() {
    return freeSpace.roomBytes() - SegmentLayout.FRAMES_START;
  }

  /** Ends a large segment early: the newest one is never deleted, even when it is checkpointed. */
  private void releaseSegment(long diskRoom) {
    if (!failing
        && segment.durablePosition() >= RELEASED_BYTES_MIN
        && diskRoom > -freeSpace.controlBytes()) {
      segment.seal();
      closeWriter();
      beginSegment();
    }
  }

  /** The disk's free space; {@link Long#MAX_VALUE} if it does not say. Read by any thread. */
  long usableBytes() {
    return DiskSpace.usableBytes(store);
  }

  /** Logs when the outcome of export requests changes. */
  private void report(@Nullable Reason refusal) {
    if (refusal == lastRefusal) {
      return;
    }
    lastRefusal = refusal;
    if (refusal == null) {
      LOG.info("log has room again: {} bytes", chain.bytes());
    } else if (refusal == Reason.DISK_FULL) {
      LOG.warn(
          "disk is full, export requests are rejected: {} bytes free, ingest-log.min-free-space is {}",
          usableBytes(),
          setup.config().freeBytesReserve());
    } else {
      LOG.warn(
          "log is full, export requests are rejected: {} bytes, ingest-log.max-size is {}",
          chain.bytes(),
          setup.config().budgetBytes());
    }
  }

  /** A segment with room for {@code bytes}; null if none could be begun. */
  private @Nullable SegmentWriter writable(long bytes) {
    SegmentWriter open = writer;
    if (open != null
        && !segment.isEmpty()
        && open.position() + bytes > setup.config().segmentBytes()) {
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

  private void add(SegmentWriter open, List<PendingAppend> group, long first) throws IOException {
    long offset = first;
    for (PendingAppend append : group) {
      open.add(append, offset++, first);
    }
    open.flush();
    long start = setup.nanoTime().getAsLong();
    open.force();
    forceLatency.record(setup.nanoTime().getAsLong() - start);
  }

  private void keepRecent(List<PendingAppend> group, long first) {
    long offset = first;
    for (PendingAppend append : group) {
      chain.recent().add(offset++, append.uncompressed(), chain.followers().count(append.kind()));
    }
  }

  private void publish(SegmentWriter open, List<PendingAppend> group, long endOffset) {
    Set<FrameKind> kinds = EnumSet.noneOf(FrameKind.class);
    group.forEach(append -> kinds.add(append.kind()));
    segment.publish(open.position(), endOffset, kinds);
    chain.advanceEnd(endOffset, kinds);
  }

  private void complete(List<PendingAppend> group, long first) {
    long offset = first;
    for (PendingAppend append : group) {
      answer(append, new AppendResult.Appended(new LogPosition(FileIngestLog.PARTITION, offset++)));
    }
  }

  private void refuse(List<PendingAppend> appends, Reason reason) {
    AppendResult refused = new AppendResult.Refused(reason, setup.config().retryAfter());
    appends.forEach(append -> answer(append, refused));
  }

  private static void answer(PendingAppend append, AppendResult result) {
    try {
      append.listener().completed(result);
    } catch (RuntimeException e) {
      // A listener is another module's: its bug must not stop the log.
      LOG.error("append listener failed: {}", result, e);
    }
  }

  private void onFailure(IOException cause) {
    closeWriter();
    segment.seal();
    failuresInRow++;
    if (!failing) {
      LOG.warn("cannot write: {}", segment.path(), cause);
    }
    if (failuresInRow > FAILURES_TOLERATED) {
      failing = true;
      nextAttemptNanos = setup.nanoTime().getAsLong() + retryNanos();
    }
  }

  private long retryNanos() {
    int doublings = Math.min(failuresInRow - FAILURES_TOLERATED - 1, Integer.SIZE);
    return Math.min(RETRY_NANOS_MIN << doublings, setup.config().retryIntervalMax().toNanos());
  }

  private void reportRecovered() {
    if (failing) {
      failing = false;
      LOG.info("log can be written again: {}", segment.path());
    }
  }

  /** Records that the last group is durable, so that later damage to it is known for what it is. */
  private void finish() {
    SegmentWriter open = writer;
    if (open != null && !segment.isEmpty()) {
      try {
        open.addMark(segment.endOffset());
        open.force();
        open.cutRest();
      } catch (IOException e) {
        LOG.warn("cannot write: {}", segment.path(), e);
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
