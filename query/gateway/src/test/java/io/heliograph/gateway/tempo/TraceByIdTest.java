package io.heliograph.gateway.tempo;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.gateway.tempo.tempopb.PartialStatus;
import io.heliograph.gateway.tempo.tempopb.Trace;
import io.heliograph.gateway.tempo.tempopb.TraceByIDResponse;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Traces by ID in both versions of the API, as protobuf and as JSON. */
class TraceByIdTest {

  private static final String[] PROTOBUF = {"accept", "application/protobuf"};
  private static final String[] LARGE = {
    "accept", "application/protobuf", "x-scope-orgid", "large"
  };

  private static final String ID = Telemetry.traceIdText(3);

  @TempDir static Path directory;

  private static TempoFixture tempo;

  @BeforeAll
  static void open() {
    tempo = new TempoFixture(directory);
    tempo.send(Signal.TRACES, "large", Telemetry.largeTrace());
    tempo.tick();
  }

  @AfterAll
  static void close() {
    tempo.close();
  }

  @AfterEach
  void hasTimeAgain() {
    tempo.nanosPerLook.set(0);
  }

  @Test
  void trace_asProtobuf_isInAnEnvelopeSinceVersion2() throws Exception {
    HttpResponse<byte[]> response = tempo.get("/api/v2/traces/" + ID, PROTOBUF);

    assertThat(response.headers().firstValue("content-type")).hasValue("application/protobuf");
    TraceByIDResponse envelope = TraceByIDResponse.parseFrom(response.body());
    assertThat(envelope.getTrace()).isEqualTo(expected());
    assertThat(envelope.getStatus()).isEqualTo(PartialStatus.COMPLETE);
    assertThat(envelope.hasMetrics()).isTrue();
    assertThat(Trace.parseFrom(tempo.get("/api/traces/" + ID, PROTOBUF).body()))
        .isEqualTo(expected());
  }

  private static Trace expected() {
    return Trace.newBuilder()
        .addAllResourceSpans(Telemetry.trace(3).getResourceSpansList())
        .build();
  }

  /** Protobuf's form, with IDs in Base64: the JSON readers of Tempo's clients have no other. */
  @Test
  void trace_asJson_isTheSameMessage() throws Exception {
    TraceByIDResponse.Builder envelope =
        tempo.read("/api/v2/traces/" + ID, TraceByIDResponse.newBuilder());

    assertThat(envelope.getTrace()).isEqualTo(expected());
    assertThat(envelope.hasMetrics()).isTrue();
    assertThat(TempoFixture.text(tempo.get("/api/traces/" + ID)))
        .startsWith("{\"batches\":[{\"resource\":{\"attributes\":[{\"key\":\"service.name\"")
        .endsWith("}]}");
  }

  @Test
  void traceId_withoutLeadingZeros_findsTheSameTrace() throws Exception {
    String digits = ID.replaceFirst("^0+", "").toUpperCase(java.util.Locale.ROOT);

    byte[] envelope = tempo.get("/api/v2/traces/" + digits, PROTOBUF).body();

    assertThat(TraceByIDResponse.parseFrom(envelope).getTrace()).isEqualTo(expected());
  }

  /** It comes in several parts, which a reader of protobuf joins. */
  @Test
  void largeTrace_isOneMessage() throws Exception {
    String id = Telemetry.traceIdText(0);

    TraceByIDResponse envelope =
        TraceByIDResponse.parseFrom(tempo.get("/api/v2/traces/" + id, LARGE).body());
    TraceByIDResponse.Builder json =
        tempo.read(
            "/api/v2/traces/" + id, TraceByIDResponse.newBuilder(), "x-scope-orgid", "large");

    assertThat(envelope.getTrace().getResourceSpansList())
        .containsExactlyInAnyOrderElementsOf(Telemetry.largeTrace().getResourceSpansList());
    assertThat(json.getTrace()).isEqualTo(envelope.getTrace());
  }

  @Test
  void unknownTrace_isEmptyInItsEnvelopeAndAnErrorWithout() throws Exception {
    HttpResponse<byte[]> found = tempo.get("/api/v2/traces/1", PROTOBUF);

    assertThat(found.statusCode()).isEqualTo(200);
    assertThat(TraceByIDResponse.parseFrom(found.body()).hasTrace()).isTrue();
    assertThat(TempoFixture.text(tempo.get("/api/v2/traces/1")))
        .isEqualTo("{\"trace\":{\"resourceSpans\":[]},\"metrics\":{}}");
    assertThat(tempo.get("/api/traces/1", PROTOBUF).statusCode()).isEqualTo(404);
  }

  /** Version 1 is an error only if no span was read. */
  @Test
  void partialTrace_isFlaggedInItsEnvelopeAndAnErrorWithout() throws Exception {
    tempo.nanosPerLook.set(TempoFixture.TIMEOUT.toNanos() / 3);

    TraceByIDResponse envelope =
        TraceByIDResponse.parseFrom(tempo.get("/api/v2/traces/" + ID, PROTOBUF).body());

    assertThat(envelope.getStatus()).isEqualTo(PartialStatus.PARTIAL);
    assertThat(envelope.getMessage()).startsWith("search time limit exceeded");
    assertThat(tempo.get("/api/traces/" + ID, PROTOBUF).statusCode()).isEqualTo(503);
  }

  @Test
  void invalidTraceId_isRejectedInPlainText() throws Exception {
    HttpResponse<byte[]> response = tempo.get("/api/v2/traces/xyz");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(TempoFixture.text(response))
        .isEqualTo("trace ID: 'xyz' (expected: at most 32 hexadecimal digits)");
  }
}
