package io.heliograph.receiver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.receiver.ingest.IngestEvent;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.trace.v1.Span;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests and responses of Zipkin clients over HTTP. */
final class ZipkinIngestTest {

  private static final byte[] LIST =
      "[{\"traceId\":\"1\",\"id\":\"2\",\"name\":\"get\",\"timestamp\":1}]".getBytes(UTF_8);

  private final MountedReceiver receiver = new MountedReceiver("/zipkin/api/v2/spans");
  private final OpenReceiver open = receiver.open;

  @AfterEach
  void close() {
    receiver.close();
  }

  private Span onlySpan() throws InvalidProtocolBufferException {
    return ExportTraceServiceRequest.parseFrom(open.log.onlyPayload())
        .getResourceSpans(0)
        .getScopeSpans(0)
        .getSpans(0);
  }

  /** Zipkin treats an unknown content type as JSON. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "application/json",
        "application/json; charset=utf-8",
        "application/x-www-form-urlencoded",
        "nonsense"
      })
  void json_reachesTheLogAsOtlp(String type) throws Exception {
    HttpResponse<String> response =
        receiver.post(LIST, "Content-Type", type, "X-Scope-OrgID", "team-7");

    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(response.body()).isEmpty();
    assertThat(onlySpan().getName()).isEqualTo("get");
    IngestFrame frame = open.log.frames().getFirst();
    assertThat(frame.kind()).isEqualTo(FrameKind.TRACES);
    assertThat(frame.tenant()).isEqualTo("team-7");
    assertThat(open.events.take().protocol()).isEqualTo("zipkin/json");
  }

  @Test
  void gzip_isDecompressed() throws Exception {
    HttpResponse<String> response =
        receiver.post(MountedReceiver.gzip(LIST), "Content-Encoding", "gzip");

    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(onlySpan().getName()).isEqualTo("get");
  }

  @Test
  void protobuf_reachesTheLogAsOtlp() throws Exception {
    byte[] id = new byte[] {0, 0, 0, 0, 0, 0, 0, 7};
    byte[] list =
        new ProtobufMessage()
            .message(1, new ProtobufMessage().bytes(1, id).bytes(3, id).text(5, "get"))
            .toByteArray();

    HttpResponse<String> response = receiver.post(list, "Content-Type", "application/x-protobuf");

    assertThat(response.statusCode()).isEqualTo(202);
    assertThat(onlySpan().getName()).isEqualTo("get");
    assertThat(open.events.take().protocol()).isEqualTo("zipkin/protobuf");
  }

  @ParameterizedTest
  @CsvSource({
    "Content-Type, application/x-thrift, Thrift is not supported",
    "Content-Encoding, snappy, gzip"
  })
  void otherContent_isUnsupported_andNamed(String header, String value, String expected) {
    HttpResponse<String> response = receiver.post(LIST, header, value);

    assertThat(response.statusCode()).isEqualTo(415);
    assertThat(response.body()).startsWith(header + ": " + value).contains(expected);
  }

  @Test
  void invalidTenant_isRejected() {
    assertThat(receiver.post(LIST, "X-Scope-OrgID", "_self").statusCode()).isEqualTo(400);
  }

  @Test
  void partlyBadList_keepsTheRest_andNamesTheFirstBadSpan() throws Exception {
    byte[] list =
        "[{\"traceId\":\"1\",\"id\":\"2\"},{\"traceId\":\"\",\"id\":\"2\"}]".getBytes(UTF_8);

    HttpResponse<String> response = receiver.post(list);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body())
        .startsWith("rejected 1 of 2: 1: traceId")
        .endsWith("first in span 1\n");
    assertThat(open.log.frames()).hasSize(1);
    IngestEvent event = open.events.take();
    assertThat(event.outcome())
        .isInstanceOfSatisfying(
            IngestOutcome.Accepted.class,
            accepted -> {
              assertThat(accepted.accepted()).isEqualTo(1);
              assertThat(accepted.rejected()).isEqualTo(1);
            });
  }

  @Test
  void emptyList_isAccepted_andNotLogged() {
    assertThat(receiver.post("[]".getBytes(UTF_8)).statusCode()).isEqualTo(202);
    assertThat(open.log.frames()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"application/json, an array", "application/x-protobuf, zipkin.proto3.ListOfSpans"})
  void bodyThatIsNotAList_isRejectedPermanently(String type, String expected) {
    HttpResponse<String> response =
        receiver.post("\"no list at all\"".getBytes(UTF_8), "Content-Type", type);

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).startsWith("body: ").contains(expected);
    assertThat(open.log.frames()).isEmpty();
  }

  @Test
  @Tag("slow")
  void bomb_isTooLarge() {
    byte[] bomb = MountedReceiver.gzip(new byte[OpenReceiver.MAX_REQUEST_BYTES + 1]);

    HttpResponse<String> response = receiver.post(bomb, "Content-Encoding", "gzip");

    assertThat(response.statusCode()).isEqualTo(413);
    assertThat(response.body()).contains("expected: at most " + OpenReceiver.MAX_REQUEST_BYTES);
  }

  @Test
  void cutOffGzip_isRejectedPermanently() {
    byte[] whole = MountedReceiver.gzip(LIST);
    byte[] cut = Arrays.copyOf(whole, whole.length / 2);

    HttpResponse<String> response = receiver.post(cut, "Content-Encoding", "gzip");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).contains("Content-Encoding says gzip");
  }

  @Test
  void listThatCannotBeMadeDurable_isRetryable() {
    open.log.reject(
        new AppendResult.Rejected(AppendResult.Reason.NO_SPACE, Duration.ofMillis(2_500)));

    HttpResponse<String> response = receiver.post(LIST);

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.headers().firstValue("Retry-After")).contains("3");
  }

  @Test
  void response_waitsForTheLog() throws Exception {
    open.log.holdBack();
    CompletableFuture<HttpResponse<String>> answer = receiver.postAsync(LIST);

    open.log.awaitHeldBack();
    assertThat(answer).isNotDone();
    open.log.release();
    assertThat(answer.join().statusCode()).isEqualTo(202);
  }

  @Test
  void version1_hasAPathOfItsOwn_andIsJsonOnly() throws Exception {
    try (MountedReceiver old = new MountedReceiver("/zipkin/api/v1/spans")) {
      assertThat(old.post(LIST, "Content-Type", "application/x-protobuf").statusCode())
          .isEqualTo(415);
      assertThat(old.post(LIST).statusCode()).isEqualTo(202);
      assertThat(old.open.events.take().protocol()).isEqualTo("zipkin/json-v1");
    }
  }
}
