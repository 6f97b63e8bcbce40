package io.heliograph.gateway.zipkin;

import com.google.protobuf.CodedInputStream;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * An ingest log that stores nothing: spans are searchable before they are acknowledged.
 * Thread-safe.
 */
final class StoreLog implements IngestLog {

  private final CompletableFuture<QueryFixture> stores = new CompletableFuture<>();
  private long frames;

  /** Sends to these stores from now on. */
  void begin(QueryFixture stores) {
    this.stores.complete(stores);
  }

  @Override
  public void append(IngestFrame frame, AppendListener listener) {
    listener.completed(new AppendResult.Appended(new LogPosition(0, store(frame))));
  }

  private synchronized long store(IngestFrame frame) {
    QueryFixture target = stores.join();
    target.send(Signal.TRACES, frame.tenant(), spans(frame));
    target.tick();
    return frames++;
  }

  private static TracesData spans(IngestFrame frame) {
    try {
      return TracesData.parseFrom(
          CodedInputStream.newInstance(
              frame.payload(), frame.payloadOffset(), frame.payloadLength()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public UUID incarnation() {
    return new UUID(0, 1);
  }

  @Override
  public int partitions() {
    return 1;
  }

  @Override
  public LogReader openReader(int partition, long fromOffset, Set<FrameKind> signals) {
    throw new UnsupportedOperationException("a log that is only written");
  }

  @Override
  public long startOffset(int partition) {
    return endOffset(partition);
  }

  @Override
  public synchronized long endOffset(int partition) {
    return frames;
  }

  @Override
  public void truncateBefore(int partition, long offset) {}

  @Override
  public LogStatistics statistics() {
    return new LogStatistics(0, 1, 0, 0, 0, 1, 0, false);
  }

  @Override
  public void close() {}
}
