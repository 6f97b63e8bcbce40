package io.heliograph.cluster;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.storage.LogPosition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Unwraps fenced frames, and skips those from a superseded epoch. Confined to one thread, except
 * for {@link #wakeUp}.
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
