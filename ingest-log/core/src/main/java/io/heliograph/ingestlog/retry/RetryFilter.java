package io.heliograph.ingestlog.retry;

import static java.util.Comparator.comparingInt;

import com.google.common.util.concurrent.AtomicLongMap;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.ingestlog.DeletionPayload;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes the requests, spans and log records that a store has already received from its frames.
 * The decisions depend only on the log, so all stores and replicas agree on them.
 *
 * <p>Confined to the consumer's thread, except for the methods marked thread-safe.
 */
public final class RetryFilter implements AutoCloseable {
  /*
   * A page store commits this state as of the last frame that it has applied, together with an
   * earlier position: that of its oldest row in memory. After a crash it replays frames whose digests
   * are already in the window. If the window decided these again, it would take every one for its own
   * retry, and acknowledged rows would be lost. So each frame is decided once. The duplicates are
   * recorded until the store has checkpointed past them, and a replay reads that record.
   */

  private static final int VERSION = 1;

  /** The recent digests of requests, by their kind. */
  private final Map<FrameKind, DigestWindow> requests = new EnumMap<>(FrameKind.class);

  /** The same for spans and log records. */
  private final Map<FrameKind, DigestWindow> items = new EnumMap<>(FrameKind.class);

  private final List<Map<FrameKind, DigestWindow>> windows = List.of(requests, items);
  private final DigestDirectory directory;
  private final MemoryBudget memory = ProcessBudget.MEMORY.chargingPart();

  /** For each log partition, the offset after the last frame that was decided. */
  private final Map<Integer, Long> decidedEnds = new TreeMap<>();

  private final Set<Duplicate> replayable = new LinkedHashSet<>();

  /** The places of the removed items, for requests that also had new ones. */
  private final Map<Duplicate, BitSet> replayableItems = new LinkedHashMap<>();

  private final AtomicLongMap<FrameKind> counts = AtomicLongMap.create();

  /**
   * A request that was removed, or that had items which were.
   *
   * @param index its place among the requests of its frame
   */
  private record Duplicate(LogPosition position, int index) {
    static Duplicate decode(ByteInput in) {
      return new Duplicate(new LogPosition(in.size(), in.varint()), in.size());
    }

    void encode(ByteOutput out) {
      out.varint(position.partition());
      out.varint(position.offset());
      out.varint(index);
    }
  }

  /**
   * @param directory the store's directory, for the digests that do not fit in memory
   */
  public RetryFilter(Path directory) {
    this.directory = new DigestDirectory(directory);
  }

  /**
   * Moves digests to a file if a frame needs their memory. A store calls this before it changes
   * anything for the frame, so that it can retry after a failure.
   *
   * @throws io.heliograph.base.file.StorageUnavailableException if the write fails
   */
  public void makeRoom(IngestFrame frame, LogPosition position) {
    for (int i = 0; i < windows.size() && !isDecided(position); i++) {
      DigestWindow window = windows.get(i).get(frame.kind());
      if (window != null && window.size() >= DigestWindow.IN_MEMORY_MAX) {
        // A file has only digests of frames before the one that names it, whichever run wrote it.
        // A replayed frame therefore never finds itself.
        String name =
            frame.kind().code() + "-" + i + "-" + position.partition() + "-" + position.offset();
        window.spill(name, frame.receivedUnixNanos(), position.offset() + 1);
      }
    }
  }

  private boolean isDecided(LogPosition position) {
    return position.offset() < decidedEnds.getOrDefault(position.partition(), 0L);
  }

  /**
   * Returns a frame without the requests and items that the store has already received. Must be
   * called for every frame that the store applies, of any kind, after {@link #makeRoom}.
   *
   * @return null if nothing is left
   */
  public @Nullable IngestFrame filter(IngestFrame frame, LogPosition position) {
    boolean isReplayed = isDecided(position);
    if (!isReplayed) {
      decidedEnds.put(position.partition(), position.offset() + 1);
      maintain(frame, position);
    }
    if (!frame.kind().isExport() || frame.requestId() == null) {
      return frame;
    }
    List<IngestFrame> parts = JoinedRequests.separate(frame);
    List<IngestFrame> fresh = new ArrayList<>(parts.size());
    boolean isChanged = false;
    for (int i = 0; i < parts.size(); i++) {
      IngestFrame request = parts.get(i);
      Duplicate candidate = new Duplicate(position, i);
      if (!isReplayed) {
        decide(request, candidate);
      }
      BitSet removed = replayableItems.get(candidate);
      boolean isRemoved = replayable.contains(candidate);
      isChanged |= isRemoved || removed != null;
      if (!isRemoved) {
        fresh.add(removed == null ? request : RepeatedItems.without(request, removed));
      }
    }
    if (!isChanged) {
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

  private void decide(IngestFrame request, Duplicate candidate) {
    UUID digest = request.requestId();
    if (digest == null) {
      return;
    }
    DigestWindow window = window(requests, request);
    long hash = digest.getMostSignificantBits() ^ window.salt(request.tenant());
    boolean isNew =
        window.add(hash, (int) digest.getLeastSignificantBits(), request.receivedUnixNanos());
    if (isNew && ItemDigests.mayBeIn(request)) {
      RepeatedItems repeated = new RepeatedItems(request, window(items, request));
      isNew = !repeated.areAll();
      if (isNew && !repeated.places().isEmpty()) {
        replayableItems.put(candidate, repeated.places());
      }
    }
    if (!isNew) {
      replayable.add(candidate);
      counts.incrementAndGet(request.kind());
    }
  }

  private DigestWindow window(Map<FrameKind, DigestWindow> byKind, IngestFrame request) {
    return byKind.computeIfAbsent(request.kind(), _ -> new DigestWindow(directory));
  }

  /** Only frames that every store of a signal reads may change that signal's window. */
  private void maintain(IngestFrame frame, LogPosition position) {
    if (frame.kind() == FrameKind.TIME) {
      for (Map<FrameKind, DigestWindow> byKind : windows) {
        byKind
            .values()
            .forEach(window -> window.expire(frame.receivedUnixNanos(), position.offset() + 1));
        byKind.values().removeIf(DigestWindow::isEmpty);
      }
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
      FrameKind kind = FrameKind.of(DeletionPayload.of(deletion).signal());
      for (Map<FrameKind, DigestWindow> byKind : windows) {
        DigestWindow window = byKind.get(kind);
        if (window != null) {
          window.invalidate(deletion.tenant());
        }
      }
    } catch (CorruptBytesException e) {
      // The store reports the malformed deletion, and deletes nothing.
    }
  }

  /** Resets the state if the window has digests of missing frames, whose retries must be stored. */
  public void missing(LogEntry.Gap gap) {
    if (gap.fromOffset() < decidedEnds.getOrDefault(gap.partition(), 0L)) {
      restore(new byte[0]);
    }
  }

  /** Records that the store will not replay the frames below an offset. Called on each tick. */
  public void checkpointed(int partition, long offset) {
    Predicate<Duplicate> isPassed =
        duplicate ->
            duplicate.position().partition() == partition && duplicate.position().offset() < offset;
    replayable.removeIf(isPassed);
    replayableItems.keySet().removeIf(isPassed);
    directory.checkpointed(offset);
    memory.chargeTotal(
        "digests", directory.sizeBytes() + allWindows().mapToLong(DigestWindow::sizeBytes).sum());
  }

  /** The size of the files of digests. Thread-safe. */
  public long fileBytes() {
    return directory.fileBytes();
  }

  /**
   * Deletes the oldest files above the store's share of a full volume. The expired ones go first,
   * because only a replay after a crash would need them. Called on each tick.
   */
  public void fitFiles(long bytesMax) {
    if (bytesMax == Long.MAX_VALUE || fileBytes() <= bytesMax) {
      return;
    }
    directory.checkpointed(Long.MAX_VALUE);
    while (fileBytes() > bytesMax && allWindows().anyMatch(window -> window.fileCount() > 0)) {
      allWindows().max(comparingInt(DigestWindow::fileCount)).orElseThrow().removeOldestFile();
      directory.checkpointed(Long.MAX_VALUE);
    }
  }

  private Stream<DigestWindow> allWindows() {
    return windows.stream().flatMap(byKind -> byKind.values().stream());
  }

  /** Adds the files of digests to a snapshot of the store. Thread-safe. */
  public StoreSnapshot snapshot(StoreSnapshot store, FileLinks links) {
    return directory.snapshot(store, links);
  }

  /** The number of requests of a kind that were removed since startup. Thread-safe. */
  public long duplicates(FrameKind kind) {
    return counts.get(kind);
  }

  /** Returns the state to commit; empty if no recent frame had a digest. */
  public byte[] encode() {
    if (windows.stream().allMatch(Map::isEmpty)
        && replayable.isEmpty()
        && replayableItems.isEmpty()) {
      return new byte[0];
    }
    int digests = allWindows().mapToInt(DigestWindow::size).sum();
    // Growing would copy several MiB, and then double them.
    ByteOutput out = new ByteOutput(digests * (DigestSet.ENCODED_DIGEST_BYTES + 1) + (1 << 12));
    out.varint(VERSION);
    out.varint(decidedEnds.size());
    decidedEnds.forEach((partition, end) -> {
      out.varint(partition);
      out.varint(end);
    });
    out.varint(replayable.size());
    replayable.forEach(duplicate -> duplicate.encode(out));
    for (Map<FrameKind, DigestWindow> byKind : windows) {
      out.varint(byKind.size());
      byKind.forEach((kind, window) -> {
        out.u8(kind.code());
        window.encode(out);
      });
    }
    out.varint(replayableItems.size());
    replayableItems.forEach((duplicate, places) -> {
      duplicate.encode(out);
      out.byteString(places.toByteArray());
    });
    allWindows().forEach(window -> window.encodeFiles(out));
    return out.toByteArray();
  }

  /**
   * Returns to a state that {@link #encode} wrote.
   *
   * @throws CorruptBytesException if the bytes are corrupt
   */
  public void restore(byte[] committed) {
    clear();
    decode(new ByteInput(committed));
    directory.expireOthers();
  }

  private void decode(ByteInput in) {
    // Without the state of another version, retries count twice for some minutes. Nothing is lost.
    if (in.remaining() == 0 || in.varint() != VERSION) {
      return;
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      decidedEnds.put(in.size(), in.varint());
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      replayable.add(Duplicate.decode(in));
    }
    for (Map<FrameKind, DigestWindow> byKind : windows) {
      for (int remaining = countIfAny(in); remaining > 0; remaining--) {
        byKind.put(FrameKind.ofCode(in.u8()), DigestWindow.decode(in, directory));
      }
    }
    for (int remaining = countIfAny(in); remaining > 0; remaining--) {
      replayableItems.put(Duplicate.decode(in), BitSet.valueOf(in.byteString()));
    }
    allWindows().forEach(window -> window.decodeFiles(in, countIfAny(in)));
  }

  /** The last lists of a state may be absent, and are then empty. */
  private static int countIfAny(ByteInput in) {
    return in.remaining() == 0 ? 0 : in.count();
  }

  private void clear() {
    windows.forEach(Map::clear);
    decidedEnds.clear();
    replayable.clear();
    replayableItems.clear();
    directory.closeAll();
  }

  /** Releases the files and the memory. The store must have committed for the last time. */
  @Override
  public void close() {
    clear();
    memory.releaseAll();
  }
}
