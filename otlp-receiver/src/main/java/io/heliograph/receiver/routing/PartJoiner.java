package io.heliograph.receiver.routing;

import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.ShardWriter;
import io.heliograph.ingestlog.retry.JoinedRequests;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Joins small parts of different requests into one frame, because small frames compress badly and
 * cost more CPU per byte. Thread-safe.
 */
final class PartJoiner {

  /** A frame of this size is written without waiting for more parts. */
  static final int FULL_BYTES = 64 << 10;

  private final Executor afterDelay;
  private final int payloadBytesMax;

  /** Guarded by itself, as are the batches in it. */
  private final Map<Key, Batch> open = new HashMap<>();

  /** The properties that parts must share to be joined. */
  private record Key(int shard, String tenant, FrameKind kind, int formatVersion) {}

  /** The parts of one frame. The thread that removes it from the map writes it. */
  private static final class Batch {
    private final ShardWriter writer;
    private final List<IngestFrame> parts = new ArrayList<>();
    private final List<AppendListener> listeners = new ArrayList<>();
    private int bytes;

    Batch(ShardWriter writer) {
      this.writer = writer;
    }

    void write() {
      IngestFrame joined = JoinedRequests.join(parts);
      // The timer's task and the listener outlive the write, and must not retain the payloads.
      parts.clear();
      writer.append(joined, result -> listeners.forEach(listener -> listener.completed(result)));
    }
  }

  /**
   * @param afterDelay runs a task when the first part of a frame has waited long enough
   */
  PartJoiner(Executor afterDelay, int payloadBytesMax) {
    this.afterDelay = afterDelay;
    this.payloadBytesMax = payloadBytesMax;
  }

  /** Appends a part, and reports the result of the frame that contains it. */
  void append(RoutedFrame routed, ShardWriter writer, AppendListener listener) {
    IngestFrame part = routed.frame();
    int joinedBytes = JoinedRequests.HEADER_BYTES + part.payloadLength();
    // An open batch is below FULL_BYTES, so the second bound keeps it within the log's limit.
    if (joinedBytes >= Math.min(FULL_BYTES, payloadBytesMax - FULL_BYTES)) {
      writer.append(part, listener);
      return;
    }
    Key key = new Key(routed.shard(), part.tenant(), part.kind(), part.formatVersion());
    Batch batch;
    boolean isFirst;
    boolean isFull;
    synchronized (open) {
      batch = open.computeIfAbsent(key, _ -> new Batch(writer));
      isFirst = batch.parts.isEmpty();
      batch.parts.add(part);
      batch.listeners.add(listener);
      batch.bytes += joinedBytes;
      isFull = batch.bytes >= FULL_BYTES && open.remove(key, batch);
    }
    if (isFull) {
      batch.write();
    } else if (isFirst) {
      afterDelay.execute(() -> writeIfOpen(key, batch));
    }
  }

  private void writeIfOpen(Key key, Batch batch) {
    boolean wasOpen;
    synchronized (open) {
      wasOpen = open.remove(key, batch);
    }
    if (wasOpen) {
      batch.write();
    }
  }
}
