package io.heliograph.receiver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.testkit.prometheus.ProtobufMessage;
import io.heliograph.testkit.prometheus.RemoteWrite;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests and responses of Loki clients over HTTP. */
final class LokiIngestTest {

  private static final byte[] JSON =
      "{\"streams\":[{\"stream\":{\"app\":\"a\"},\"values\":[[\"1\",\"a line\"]]}]}"
          .getBytes(UTF_8);

  private final MountedReceiver receiver = new MountedReceiver("/loki/loki/api/v1/push");
  private final OpenReceiver open = receiver.open;

  @AfterEach
  void close() {
    receiver.close();
  }

  private static byte[] protobuf(String labels) {
    return RemoteWrite.snappy(
        new ProtobufMessage()
            .message(
                1,
                new ProtobufMessage()
                    .text(1, labels)
                    .message(
                        2,
                        new ProtobufMessage()
                            .message(1, new ProtobufMessage().varint(1, 1))
                            .text(2, "a line")))
            .toByteArray());
  }

  private String onlyLine() throws InvalidProtocolBufferException {
    return ExportLogsServiceRequest.parseFrom(open.log.onlyPayload())
        .getResourceLogs(0)
        .getScopeLogs(0)
        .getLogRecords(0)
        .getBody()
        .getStringValue();
  }

  /** Promtail omits Content-Encoding; other clients send it. */
  @ParameterizedTest
  @CsvSource({
    "Content-Type, application/x-protobuf",
    "Content-Encoding, snappy",
    "User-Agent, promtail"
  })
  void protobuf_reachesTheLogAsOtlp(String header, String value) throws Exception {
    HttpResponse<String> response =
        receiver.post(protobuf("{app=\"a\"}"), header, value, "X-Scope-OrgID", "team-7");

    assertThat(response.statusCode()).isEqualTo(204);
    assertThat(response.body()).isEmpty();
    assertThat(onlyLine()).isEqualTo("a line");
    IngestFrame frame = open.log.frames().getFirst();
    assertThat(frame.kind()).isEqualTo(FrameKind.LOGS);
    assertThat(frame.tenant()).isEqualTo("team-7");
    assertThat(open.events.take().protocol()).isEqualTo("loki/protobuf");
  }

  @ParameterizedTest
  @CsvSource({"identity", "gzip"})
  void json_reachesTheLogAsOtlp(String encoding) throws Exception {
    HttpResponse<String> response =
        receiver.post(
            encoding.equals("gzip") ? MountedReceiver.gzip(JSON) : JSON,
            "Content-Type",
            "application/json",
            "Content-Encoding",
            encoding);

    assertThat(response.statusCode()).isEqualTo(204);
    assertThat(onlyLine()).isEqualTo("a line");
    assertThat(open.events.take().protocol()).isEqualTo("loki/json");
  }

  @ParameterizedTest
  @CsvSource({
    "text/plain, snappy",
    "nonsense, snappy",
    "application/x-protobuf, gzip",
    "application/json, snappy"
  })
  void otherContent_isUnsupported(String type, String encoding) {
    HttpResponse<String> response =
        receiver.post(JSON, "Content-Type", type, "Content-Encoding", encoding);

    assertThat(response.statusCode()).isEqualTo(415);
    assertThat(response.body()).contains("expected");
  }

  @Test
  void partlyBadPush_keepsTheRest_andNamesTheStream() {
    byte[] push =
        ("{\"streams\":[{\"stream\":{\"a\":\"c\"},\"values\":[[\"0\",\"x\"]]},"
                + "{\"stream\":{\"a\":\"b\"},\"values\":[[\"1\",\"x\"]]}]}")
            .getBytes(UTF_8);

    HttpResponse<String> response = receiver.post(push, "Content-Type", "application/json");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(response.body()).startsWith("rejected 1 of 2").contains("{a=\"c\"}");
    assertThat(open.log.frames()).hasSize(1);
  }

  /** Some clients treat the response as a failure of the whole push. Loki deduplicates lines. */
  @Test
  void repeatedPartlyBadPush_getsTheSameResponse_andTheSameDigest() {
    byte[] push =
        "{\"streams\":[{\"stream\":{\"a\":\"b\"},\"values\":[[\"0\",\"x\"],[\"1\",\"y\"]]}]}"
            .getBytes(UTF_8);
    open.log.reject(
        new AppendResult.Rejected(AppendResult.Reason.NO_SPACE, Duration.ofMillis(2_500)));
    assertThat(post(push, "a").statusCode()).isEqualTo(503);
    open.log.accept();

    HttpResponse<String> first = post(push, "a");
    HttpResponse<String> second = post(push, "a");
    HttpResponse<String> ofAnother = post(push, "b");

    assertThat(List.of(first, second, ofAnother))
        .extracting(HttpResponse::statusCode, HttpResponse::body)
        .containsOnly(tuple(400, first.body()));
    List<IngestFrame> frames = open.log.frames();
    assertThat(frames.get(1).requestId())
        .isNotNull()
        .isEqualTo(frames.get(0).requestId())
        .isNotEqualTo(frames.get(2).requestId());
  }

  private HttpResponse<String> post(byte[] json, String tenant) {
    return receiver.post(json, "Content-Type", "application/json", "X-Scope-OrgID", tenant);
  }

  @Test
  void malformedBody_isRejectedPermanently() {
    HttpResponse<String> notSnappy = receiver.post(JSON);
    HttpResponse<String> notProtobuf = receiver.post(RemoteWrite.snappy(JSON));
    HttpResponse<String> notJson =
        receiver.post(protobuf("{a=\"b\"}"), "Content-Type", "application/json");

    assertThat(notSnappy.statusCode()).isEqualTo(400);
    assertThat(notSnappy.body()).contains("Snappy");
    assertThat(notProtobuf.statusCode()).isEqualTo(400);
    assertThat(notProtobuf.body()).contains("logproto.PushRequest");
    assertThat(notJson.statusCode()).isEqualTo(400);
    assertThat(notJson.body()).contains("not JSON");
  }

  @Test
  @Tag("slow")
  void bomb_isTooLarge() {
    byte[] large = new byte[OpenReceiver.MAX_REQUEST_BYTES + 1];

    assertThat(receiver.post(RemoteWrite.snappy(large)).statusCode()).isEqualTo(413);
    assertThat(
            receiver
                .post(
                    MountedReceiver.gzip(large),
                    "Content-Type",
                    "application/json",
                    "Content-Encoding",
                    "gzip")
                .statusCode())
        .isEqualTo(413);
  }

  /** Clients retry after 503 and 429, but after no other status below 500. */
  @Test
  void pushThatCannotBeMadeDurable_isRetryable() {
    open.log.reject(
        new AppendResult.Rejected(AppendResult.Reason.NO_SPACE, Duration.ofMillis(2_500)));

    HttpResponse<String> response = receiver.post(protobuf("{a=\"b\"}"));

    assertThat(response.statusCode()).isEqualTo(503);
    assertThat(response.headers().firstValue("Retry-After")).contains("3");
  }

  @Test
  void response_waitsForTheLog() throws Exception {
    open.log.holdBack();
    CompletableFuture<HttpResponse<String>> answer = receiver.postAsync(protobuf("{a=\"b\"}"));

    open.log.awaitHeldBack();
    assertThat(answer).isNotDone();
    open.log.release();
    assertThat(answer.join().statusCode()).isEqualTo(204);
  }
}
