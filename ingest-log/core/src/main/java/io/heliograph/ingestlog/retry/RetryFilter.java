package io.heliograph.ingestlog.retry;

import com.google.common.util.concurrent.AtomicLongMap;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.DeletionPayload;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Removes the requests that a store has already received from its frames. The decisions depend only
 * on the log, so all stores and replicas agree on them.
 *
 * <p>Confined to the consumer's thread, except for {@link #duplicates}.
 */
public final class RetryFilter {
  /*
   * A page store commits this state as of the last frame that it has applied, together with an
   * earlier position: that of its oldest row in memory. After a crash it replays frames whose digests
   * are already in the window. If the window decided these again, it would take every one for its own
   * retry, and acknowledged rows would be lost. So each frame is decided once. The duplicates are
   * recorded until the store has checkpointed past them, and a replay reads that record.
   */

  private static final int VERSION = 1;

  private final Map<FrameKind, DigestWindow> windows = new EnumMap<>(FrameKind.class);

  /** For each log partition, the offset after the last frame that was decided. */
  private final Map<Integer, Long> decidedEnds = new TreeMap<>();

  private final Set<Duplicate> replayable = new LinkedHashSet<>();
  private final AtomicLongMap<FrameKind> counts = AtomicLongMap.create();

  /**
   * A request that was removed.
   *
   * @param index its place among the requests of its frame
   */
  private record Duplicate(LogPosition position, int index) {}

  /**
   * Returns a frame without the requests that the store has already received. Must be called for
   * every frame that the store applies, of any kind.
   *
   * @return null if nothing is left
   */
  public @Nullable IngestFrame filter(IngestFrame frame, LogPosition position) {
    boolean isReplayed = position.offset() < decidedEnds.getOrDefault(position.partition(), 0L);
    if (!isReplayed) {
      decidedEnds.put(position.partition(), position.offset() + 1);
      maintain(frame);
    }
    if (!frame.kind().isExport() || frame.requestId() == null) {
      return frame;
    }
    List<IngestFrame> requests = JoinedRequests.separate(frame);
    List<IngestFrame> fresh = new ArrayList<>(requests.size());
    for (int i = 0; i < requests.size(); i++) {
      Duplicate candidate = new Duplicate(position, i);
      if (!isReplayed && !isNew(requests.get(i))) {
        replayable.add(candidate);
        counts.incrementAndGet(frame.kind());
      }
      if (!replayable.contains(candidate)) {
        fresh.add(requests.get(i));
      }
    }
    if (fresh.size() == requests.size()) {
      return frame;
    }
    return fresh.isEmpty() ? null : JoinedRequests.join(fresh);
  }

  /**
   * Whether {@link #filter} has just removed a request.
   *
   * @param index its place among the {@linkplain JoinedRequests#separate requests} of its frame
   */
  public boolean hasRemoved(LogPosition position, int index) {
    return replayable.contains(new Duplicate(position, index));
  }

  private boolean isNew(IngestFrame request) {
    UUID digest = request.requestId();
    return digest == null
        || windows
            .computeIfAbsent(request.kind(), _ -> new DigestWindow())
            .add(request.tenant(), digest, request.receivedUnixNanos());
  }

  /** Only frames that every store of a signal reads may change that signal's window. */
  private void maintain(IngestFrame frame) {
    if (frame.kind() == FrameKind.TIME) {
      windows.values().forEach(window -> window.expire(frame.receivedUnixNanos()));
      windows.values().removeIf(DigestWindow::isEmpty);
    } else if (frame.kind() == FrameKind.DELETION) {
      invalidate(frame);
    }
  }

  /**
   * Only the signal matters, and not whether the selection is valid or matches a row. A newer
   * replica may understand a filter that this one cannot decode, and both must keep the same
   * requests. A needless invalidation can only count a retry twice, while a missing one would drop
   * data that a user sends again.
   */
  private void invalidate(IngestFrame deletion) {
    try {
      DigestWindow window = windows.get(FrameKind.of(DeletionPayload.of(deletion).signal()));
      if (window != null) {
        window.invalidate(deletion.tenant());
      }
    } catch (CorruptBytesException e) {
      // The store reports the malformed deletion, and deletes nothing.
    }
  }

  /** Resets the state if the window has digests of missing frames, whose retries must be stored. */
  public void missing(LogEntry.Gap gap) {
    if (gap.fromOffset() < decidedEnds.getOrDefault(gap.partition(), 0L)) {
      clear();
    }
  }

  /** Records that the store will not replay the frames below an offset. */
  public void checkpointed(int partition, long offset) {
    replayable.removeIf(duplicate ->
        duplicate.position().partition() == partition && duplicate.position().offset() < offset);
  }

  /** The number of requests of a kind that were removed since startup. Thread-safe. */
  public long duplicates(FrameKind kind) {
    return counts.get(kind);
  }

  /** Returns the state to commit; empty if no recent frame had a digest. */
  public byte[] encode() {
    if (windows.isEmpty() && replayable.isEmpty()) {
      return new byte[0];
    }
    ByteOutput out = new ByteOutput(1 << 12);
    out.varint(VERSION);
    out.varint(decidedEnds.size());
    decidedEnds.forEach((partition, end) -> {
      out.varint(partition);
      out.varint(end);
    });
    out.varint(replayable.size());
    for (Duplicate duplicate : replayable) {
      out.varint(duplicate.position().partition());
      out.varint(duplicate.position().offset());
      out.varint(duplicate.index());
    }
    out.varint(windows.size());
    windows.forEach((kind, window) -> {
      out.u8(kind.code());
      window.encode(out);
    });
    return out.toByteArray();
  }

  /**
   * Returns to a state that {@link #encode} wrote.
   *
   * @throws CorruptBytesException if the bytes are corrupt
   */
  public void restore(byte[] committed) {
    clear();
    ByteInput in = new ByteInput(committed);
    // Without the state of another version, retries count twice for some minutes. Nothing is lost.
    if (in.remaining() == 0 || in.varint() != VERSION) {
      return;
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      decidedEnds.put(in.size(), in.varint());
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      replayable.add(new Duplicate(new LogPosition(in.size(), in.varint()), in.size()));
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      windows.put(FrameKind.ofCode(in.u8()), DigestWindow.decode(in));
    }
  }

  private void clear() {
    windows.clear();
    decidedEnds.clear();
    replayable.clear();
  }
}
