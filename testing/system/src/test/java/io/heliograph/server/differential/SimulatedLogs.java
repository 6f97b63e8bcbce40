package io.heliograph.server.differential;

import com.google.common.reflect.Reflection;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendListener;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.ForwardingLog;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.ShardWriter;
import io.heliograph.ingestlog.Signal;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The topics of all shards. They reject some appends, lose some acknowledgements, and complete
 * appends in a random order.
 */
final class SimulatedLogs {

  /** An export request, or a part of one. */
  record Export(Signal signal, Message request) {

    static Export of(Message request) {
      return new Export(
          switch (request) {
            case ExportTraceServiceRequest _ -> Signal.TRACES;
            case ExportLogsServiceRequest _ -> Signal.LOGS;
            default -> Signal.METRICS;
          },
          request);
    }

    static Export of(IngestFrame frame) {
      int start = frame.payloadOffset();
      byte[] bytes = Arrays.copyOfRange(frame.payload(), start, start + frame.payloadLength());
      try {
        return of(
            switch (frame.kind()) {
              case TRACES -> ExportTraceServiceRequest.parseFrom(bytes);
              case LOGS -> ExportLogsServiceRequest.parseFrom(bytes);
              default -> ExportMetricsServiceRequest.parseFrom(bytes);
            });
      } catch (InvalidProtocolBufferException e) {
        throw new AssertionError(e);
      }
    }
  }

  private static final AppendResult.Rejected FAILING =
      new AppendResult.Rejected(AppendResult.Reason.FAILING, Duration.ZERO);

  private final SplittableRandom random;
  private final Consumer<Export> onStored;
  private final List<Topic> topics;
  private final List<Runnable> pending = new ArrayList<>();

  /**
   * @param onStored called for each frame that a topic stores, acknowledged or not
   */
  SimulatedLogs(int shards, SplittableRandom random, Consumer<Export> onStored) {
    this.random = random;
    this.onStored = onStored;
    this.topics = Stream.generate(Topic::new).limit(shards).toList();
  }

  /** The frames in a shard's topic. */
  List<Export> stored(int shard) {
    return topics.get(shard).stored;
  }

  ShardWriter writer(int shard) {
    return topics.get(shard);
  }

  /** Shard 0's topic as a log that supports only appends. */
  IngestLog shardZero() {
    IngestLog unused =
        Reflection.newProxy(
            IngestLog.class,
            (_, method, _) -> {
              throw new AssertionError(method.getName());
            });
    return new ForwardingLog(unused) {
      @Override
      public void append(IngestFrame frame, AppendListener listener) {
        writer(0).append(frame, listener);
      }

      @Override
      public Optional<AppendResult.Rejected> rejection() {
        return writer(0).rejection();
      }

      @Override
      public int payloadBytesMax() {
        return IngestFrame.PAYLOAD_BYTES_MAX;
      }
    };
  }

  /** Sets whether a topic rejects all appends, and routers know it. */
  void fail(int shard, boolean isFailing) {
    topics.get(shard).isFailing = isFailing;
  }

  /** Queues a task for {@link #runPending}. */
  void later(Runnable task) {
    pending.add(task);
  }

  /** Runs the queued tasks, and those that they queue, in a random order. */
  void runPending() {
    while (!pending.isEmpty()) {
      pending.remove(random.nextInt(pending.size())).run();
    }
  }

  private final class Topic implements ShardWriter {

    final List<Export> stored = new ArrayList<>();
    boolean isFailing;

    @Override
    public void append(IngestFrame frame, AppendListener listener) {
      Export export = Export.of(frame);
      later(() -> listener.completed(write(export)));
    }

    private AppendResult write(Export export) {
      if (isFailing || random.nextInt(25) == 0) {
        return FAILING;
      }
      stored.add(export);
      onStored.accept(export);
      boolean isAcknowledgementLost = random.nextInt(25) == 0;
      return isAcknowledgementLost
          ? FAILING
          : new AppendResult.Appended(new LogPosition(0, stored.size() - 1));
    }

    @Override
    public Optional<AppendResult.Rejected> rejection() {
      return isFailing ? Optional.of(FAILING) : Optional.empty();
    }
  }
}
