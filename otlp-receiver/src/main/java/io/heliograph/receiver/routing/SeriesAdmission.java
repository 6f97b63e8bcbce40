package io.heliograph.receiver.routing;

import io.heliograph.base.limit.SeriesRoom;
import io.heliograph.base.limit.SeriesVerdict;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.ShardWriter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;

/**
 * Keeps the series limits from dropping a point without its exporter knowing. Thread-safe.
 *
 * <p>Only the metric store knows which series are new, and it applies a frame after the append.
 * Waiting for it would slow every export. So a frame takes one of two paths:
 *
 * <ul>
 *   <li>If the store has room even if all unapplied points are new series, the frame is marked as
 *       {@linkplain IngestFrame#isAdmitted admitted}, and completes with its append.
 *   <li>Otherwise it completes with the store's verdict.
 * </ul>
 *
 * <p>The store keeps all series of an admitted frame. An outdated room can thus exceed a limit, but
 * cannot make a response wrong. For example, a tenant has room for 1,000 series. One server admits
 * 100 points, while another appends 5,000 just before them. That exporter is told of 4,000 rejected
 * points, and the tenant has 1,100 new series.
 */
public final class SeriesAdmission {
  private static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  /** The metric stores of the shards. Thread-safe; no method blocks. */
  public interface Stores {
    SeriesRoom room(int shard);

    /** Fails if the store does not apply the frame at this offset in time. */
    CompletableFuture<SeriesVerdict> verdict(int shard, long offset);
  }

  private final Stores stores;
  private final IntSupplier servers;
  private final Map<Integer, UnappliedPoints> byShard = new ConcurrentHashMap<>();

  /**
   * @param servers the number of servers that receive exports, and so share the room
   */
  public SeriesAdmission(Stores stores, IntSupplier servers) {
    this.stores = stores;
    this.servers = servers;
  }

  /** Applies the admission to the log of shard 0. */
  public IngestLog over(IngestLog log) {
    return new ForwardingLog(log) {
      @Override
      public void append(IngestFrame frame, AppendListener listener) {
        SeriesAdmission.this.append(0, frame, log, listener);
      }
    };
  }

  /**
   * @param writer must not join a frame of points with others unless it is admitted
   */
  void append(int shard, IngestFrame frame, ShardWriter writer, AppendListener listener) {
    if (frame.kind() != FrameKind.METRICS) {
      writer.append(frame, listener);
      return;
    }
    UnappliedPoints unapplied = byShard.computeIfAbsent(shard, _ -> new UnappliedPoints());
    UnappliedPoints.Entry entry =
        unapplied.add(frame, () -> stores.room(shard), servers.getAsInt());
    AppendListener end =
        result -> {
          unapplied.end(entry, result);
          listener.completed(result);
        };
    if (entry.isAdmitted()) {
      writer.append(frame.admitted(), end);
    } else {
      writer.append(frame, result -> awaitVerdict(shard, result, end));
    }
  }

  /** Without a verdict the exporter must retry, which stores no point twice. */
  private void awaitVerdict(int shard, AppendResult result, AppendListener listener) {
    if (result instanceof AppendResult.Appended appended) {
      var _ =
          stores
              .verdict(shard, appended.position().offset())
              .<AppendResult>thenApply(
                  verdict -> new AppendResult.Appended(appended.position(), verdict))
              .exceptionally(
                  _ -> new AppendResult.Rejected(AppendResult.Reason.NO_VERDICT, RETRY_AFTER))
              .thenAccept(listener::completed);
    } else {
      listener.completed(result);
    }
  }
}
