package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.primitives.Bytes;
import com.google.protobuf.Message;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.Signal;
import io.heliograph.server.NumberedRequests;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * All stores handle unreadable frames the same way. docs/format/ingest-log.md specifies which items
 * are kept.
 */
class UnreadableFramesTest {

  private static final String TENANT = "alpha";
  private static final int UNKNOWN_FORMAT = 3;

  /** No tag of a field: there is no wire type 7. */
  private static final byte NO_TAG = 7;

  private final VirtualClock clock = new VirtualClock(Instant.parse("2026-09-21T00:00:00Z"));
  private final NumberedRequests requests = new NumberedRequests(clock);

  @ParameterizedTest
  @EnumSource(value = Signal.class, names = "PROFILES", mode = EnumSource.Mode.EXCLUDE)
  void items_beforeTheCorruption_areKept_andTheStoreContinuesAfterIt(Signal signal) {
    long whole = 2L * place(signal);
    long unknown = whole + 1;
    long corrupt = whole + NumberedRequests.ROUND;
    long corruptThoughValid = corrupt + 1;
    long last = corrupt + NumberedRequests.ROUND;
    List<IngestFrame> frames =
        List.of(
            frame(whole, payload(whole), IngestFrame.VALID_OTLP_PROTOBUF),
            frame(unknown, payload(unknown), UNKNOWN_FORMAT),
            frame(corrupt, corruptPayload(corrupt), IngestFrame.OTLP_PROTOBUF),
            frame(
                corruptThoughValid,
                corruptPayload(corruptThoughValid),
                IngestFrame.VALID_OTLP_PROTOBUF),
            frame(last, payload(last), IngestFrame.OTLP_PROTOBUF));
    List<Long> readable = new ArrayList<>(NumberedRequests.items(whole));
    readable.add(NumberedRequests.items(corrupt).getFirst());
    readable.add(NumberedRequests.items(corruptThoughValid).getFirst());
    readable.addAll(NumberedRequests.items(last));

    FaultFileSystem disk = FaultFileSystem.create();
    FaultFileSystem killed;
    try (SteppedStorage storage = open(disk)) {
      storage.append(frames);
      requireOnly(storage, signal, readable);
      killed = disk.processKill();
    }
    try (SteppedStorage replayed = open(killed)) {
      requireOnly(replayed, signal, readable);
    }
  }

  /** The signal's index in the order of requests and responses. */
  private static int place(Signal signal) {
    return List.of(Signal.values()).indexOf(signal);
  }

  private SteppedStorage open(FaultFileSystem disk) {
    return SteppedStorage.open(disk.path("/data"), clock, new SplittableRandom(1));
  }

  private static void requireOnly(SteppedStorage storage, Signal signal, List<Long> items) {
    storage.settle();
    Answers answers = Answers.read(storage.storage(), TENANT);
    assertThat(answers.items().get(place(signal))).containsOnlyKeys(items);
    for (LogConsumer store : storage.storage().consumers()) {
      // The metric store only counts error patterns in logs. The log index reports their frames.
      boolean onlyCounts = signal == Signal.LOGS && store.kinds().contains(FrameKind.METRICS);
      assertThat(store.omitted())
          .as(store.name())
          .isEqualTo(
              store.kinds().contains(FrameKind.of(signal)) && !onlyCounts
                  ? Map.of("unknown_format", 1L, "malformed", 2L)
                  : Map.of());
    }
  }

  private IngestFrame frame(long request, byte[] payload, int format) {
    return new IngestFrame(
        NumberedRequests.signal(request),
        TENANT,
        clock.unixNanos(),
        format,
        payload,
        0,
        payload.length);
  }

  private byte[] payload(long request) {
    return requests.message(request).toByteArray();
  }

  /** The request's payload, corrupted at the start of its second item. */
  private byte[] corruptPayload(long request) {
    Message message = requests.message(request);
    byte[] payload = message.toByteArray();
    payload[Bytes.indexOf(payload, secondItem(message).toByteArray())] = NO_TAG;
    return payload;
  }

  private static Message secondItem(Message request) {
    return switch (request) {
      case ExportTraceServiceRequest traces ->
          traces.getResourceSpans(0).getScopeSpans(0).getSpans(1);
      case ExportLogsServiceRequest logs ->
          logs.getResourceLogs(0).getScopeLogs(0).getLogRecords(1);
      case ExportMetricsServiceRequest metrics ->
          metrics
              .getResourceMetrics(0)
              .getScopeMetrics(0)
              .getMetrics(0)
              .getGauge()
              .getDataPoints(1);
      default -> throw new AssertionError(request.getClass());
    };
  }
}
