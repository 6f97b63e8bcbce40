package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.receiver.ingest.IngestOutcome;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An export that fails after it was decoded gets a retryable error, and its retry is stored. */
@Timeout(60)
final class InternalErrorTest {

  private final OpenReceiver open = OpenReceiver.open();

  @BeforeEach
  void breakTheLog() {
    open.log.throwOnAppend();
  }

  @AfterEach
  void close() {
    open.close();
  }

  /** The small request is handled on the event loop, and the large one by a worker. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2_000})
  void grpcExport_isUnavailable(int spans) {
    ExportTraceServiceRequest request = Requests.traces(spans);
    TraceServiceGrpc.TraceServiceBlockingStub traces =
        TraceServiceGrpc.newBlockingStub(open.channel).withDeadlineAfter(30, TimeUnit.SECONDS);

    assertThatThrownBy(() -> traces.export(request))
        .hasMessageStartingWith("UNAVAILABLE")
        .hasMessageContaining("internal error");
    assertRejectedOnce();

    open.log.accept();
    var _ = traces.export(request);
    assertThat(open.log.onlyPayload()).isEqualTo(request.toByteArray());
  }

  @Test
  void httpExport_inSeveralFrames_gets503() {
    byte[] body = Requests.traces(2_000).toByteArray();
    open.log.limitPayloads(body.length / 3);

    assertThat(post(body)).isEqualTo(503);
    assertRejectedOnce();

    open.log.accept();
    assertThat(post(body)).isEqualTo(200);
    assertThat(open.log.frames()).hasSizeGreaterThan(2);
  }

  private int post(byte[] body) {
    return open.post("/v1/traces", body, "Content-Type", "application/x-protobuf").statusCode();
  }

  private void assertRejectedOnce() {
    assertThat(open.events)
        .singleElement()
        .matches(event -> event.outcome() instanceof IngestOutcome.Rejected);
    assertThat(open.receiver.inFlightBytes()).isZero();
  }
}
