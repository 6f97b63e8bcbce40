package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.IngestFrame;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsPartialSuccess;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.logs.v1.LogsServiceGrpc;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests requests above the log's frame size limit. */
final class LongRequestTest {

  private static final int SPANS = 2_000;
  private static final int BYTES_MAX = 64 << 10;

  private final OpenReceiver open = OpenReceiver.open();

  @AfterEach
  void close() {
    open.close();
  }

  private ExportTraceServiceResponse send() {
    return TraceServiceGrpc.newBlockingStub(open.channel).export(Requests.traces(SPANS));
  }

  @Test
  void request_becomesSeveralFrames_withAllItsItems() throws Exception {
    open.log.limitPayloads(BYTES_MAX);
    assertThat(send()).isEqualTo(ExportTraceServiceResponse.getDefaultInstance());
    List<IngestFrame> frames = open.log.frames();
    assertThat(frames).hasSizeGreaterThan(2).allMatch(IngestFrame::isValidOtlp);
    assertThat(frames)
        .extracting(IngestFrame::receivedUnixNanos)
        .containsOnly(frames.getFirst().receivedUnixNanos());
    List<Object> spans = new ArrayList<>();
    for (IngestFrame frame : frames) {
      assertThat(frame.payloadLength()).isLessThanOrEqualTo(BYTES_MAX);
      spans.addAll(
          ExportTraceServiceRequest.parser()
              .parseFrom(frame.payload(), frame.payloadOffset(), frame.payloadLength())
              .getResourceSpans(0)
              .getScopeSpans(0)
              .getSpansList());
    }
    assertThat(spans)
        .isEqualTo(Requests.traces(SPANS).getResourceSpans(0).getScopeSpans(0).getSpansList());
  }

  @Test
  void request_atTheLimit_staysOneFrame() {
    open.log.limitPayloads(Requests.traces(SPANS).getSerializedSize());
    var _ = send();
    assertThat(open.log.frames()).hasSize(1);
  }

  @Test
  void item_longerThanAFrame_isRejectedAlone() {
    open.log.limitPayloads(BYTES_MAX);
    ExportLogsServiceRequest request =
        Requests.logs().toBuilder()
            .addAllResourceLogs(Requests.largeLogs(BYTES_MAX).getResourceLogsList())
            .build();
    ExportLogsPartialSuccess partial =
        LogsServiceGrpc.newBlockingStub(open.channel).export(request).getPartialSuccess();
    assertThat(partial.getRejectedLogRecords()).isEqualTo(1);
    assertThat(partial.getErrorMessage())
        .isEqualTo(
            "1 too large for the ingest log or the server's heap (expected: at most 65536 bytes,"
                + " half of them for"
                + " resource, scope and metric), first at resource 1, scope 0, log record 0");
    assertThat(open.log.frames()).hasSize(1);
  }

  @Test
  void request_isAcknowledged_whenAllPartsAreDurable() throws Exception {
    open.log.limitPayloads(BYTES_MAX);
    open.log.holdBack();
    CompletableFuture<ExportTraceServiceResponse> answer =
        CompletableFuture.supplyAsync(this::send);
    open.log.awaitHeldBack();
    assertThat(answer).isNotDone();
    open.log.release();
    assertThat(answer.get()).isEqualTo(ExportTraceServiceResponse.getDefaultInstance());
  }

  @Test
  void request_isRejected_ifOnePartIs() {
    open.log.limitPayloads(BYTES_MAX);
    open.log.rejectAfter(
        1, new AppendResult.Rejected(AppendResult.Reason.NO_SPACE, Duration.ofSeconds(7)));
    assertThatThrownBy(this::send)
        .isInstanceOf(StatusRuntimeException.class)
        .hasMessageContaining("UNAVAILABLE");
  }
}
