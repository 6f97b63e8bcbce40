package io.heliograph.cluster;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log for a store, and skips the writes of a leader that had already been replaced.
 *
 * <p>A paused leader can append a frame after it has lost the lease, and the log accepts it. So a
 * leader wraps each frame in a fenced frame with its epoch. This reader unwraps the frame only if
 * no later epoch had begun at its offset. The heartbeats that begin epochs have their own consumer,
 * so a fenced frame waits until the {@link MemberList} has read up to it. Every replica then makes
 * the same decision, whenever it reads the frame.
 *
 * <p>Example: A leads in epoch 53, and B's claim at offset 9,000 begins epoch 9,001. A's frame at
 * offset 8,990 is delivered, even to a store that reads it after the claim. A's frame at 9,005 is
 * skipped.
 *
 * <p>Confined to one thread, except for {@link #wakeUp}.
 */
final class FencedReader implements LogReader {

  private final LogReader reader;
  private final Set<FrameKind> kinds;
  private final MemberList members;

  /** A fenced frame that waits until the heartbeats before it have been read. */
  private LogEntry.@Nullable Delivered pending;

  private boolean wasFenced;

  FencedReader(LogReader reader, Set<FrameKind> kinds, MemberList members) {
    this.reader = reader;
    this.kinds = kinds;
    this.members = members;
  }

  @Override
  public LogEntry poll(Duration timeout) {
    LogEntry entry = pending == null ? reader.poll(timeout) : pending;
    if (!(entry instanceof LogEntry.Delivered read) || read.frame().kind() != FrameKind.FENCED) {
      wasFenced = false;
      return entry;
    }
    wasFenced = true;
    LogPosition position = read.position();
    FencedFrame fenced = FencedFrame.of(read.frame()).orElse(null);
    if (fenced == null) {
      String detail = "fenced frame " + position.offset() + " has no valid inner frame";
      return new LogEntry.Gap(
          position.partition(),
          position.offset(),
          position.offset() + 1,
          LogEntry.GapReason.CORRUPT,
          detail,
          0,
          Long.MAX_VALUE);
    }
    if (!kinds.contains(fenced.inner().kind())) {
      return LogEntry.Nothing.NOTHING;
    }
    pending = read;
    if (!awaitMembers(position.offset(), timeout)) {
      return LogEntry.Nothing.NOTHING;
    }
    pending = null;
    return members.wasCurrent(fenced.epoch(), position.offset())
        ? new LogEntry.Delivered(position, fenced.inner())
        : LogEntry.Nothing.NOTHING;
  }

  private boolean awaitMembers(long endOffset, Duration timeout) {
    try {
      return members.awaitApplied(endOffset, timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public @Nullable ByteBuffer compressedPayload() {
    return wasFenced ? null : reader.compressedPayload();
  }

  @Override
  public void wakeUp() {
    reader.wakeUp();
  }

  @Override
  public long nextOffset() {
    return pending == null ? reader.nextOffset() : pending.position().offset();
  }

  @Override
  public void close() {
    reader.close();
  }
}
