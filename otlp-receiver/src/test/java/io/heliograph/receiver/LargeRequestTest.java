package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.requests.LargeRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.TraceServiceGrpc;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Requests with a declared length are subject only to the receiver's limit, not to that of the
 * server on which it is mounted.
 */
@Tag("slow")
final class LargeRequestTest {

  private static final List<LargeRequest> REQUESTS =
      LargeRequest.toEachPath(30 << 20, 1_700_000_000, Seeds.random("LargeRequestTest"));

  @Test
  void eachPath_takes30Megabytes() {
    for (LargeRequest request : REQUESTS) {
      try (MountedReceiver receiver = new MountedReceiver(request.path())) {
        HttpResponse<String> response =
            receiver.post(request.body(), "Content-Type", request.contentType());

        assertThat(response.statusCode()).as(request.path()).isBetween(200, 204);
        assertThat(receiver.open.log.frames().stream().mapToInt(IngestFrame::payloadLength).sum())
            .isGreaterThan(30 << 20);
      }
    }
  }

  @Test
  void otlpsOwnPort_takes30Megabytes() {
    try (OpenReceiver open = OpenReceiver.open()) {
      for (LargeRequest request : REQUESTS) {
        if (request.path().startsWith("/v1/")) {
          assertThat(
                  open.post(request.path(), request.body(), "Content-Type", request.contentType())
                      .statusCode())
              .as(request.path())
              .isEqualTo(200);
        }
      }
    }
  }

  /** A channel closes only when its streams have ended, including those with unsent bytes. */
  @Test
  void grpcClient_thatIsRejectedHalfWay_keepsNothingOfItsRequest() throws InterruptedException {
    ExportTraceServiceRequest request =
        ExportTraceServiceRequest.newBuilder()
            .addResourceSpans(ResourceSpans.newBuilder().setSchemaUrl("x".repeat(8 << 20)))
            .build();
    Metadata rejected = new Metadata();
    rejected.put(Metadata.Key.of("x-scope-orgid", Metadata.ASCII_STRING_MARSHALLER), "a/b");
    try (OpenReceiver open = OpenReceiver.open()) {
      TraceServiceGrpc.TraceServiceBlockingStub traces =
          TraceServiceGrpc.newBlockingStub(open.channel)
              .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(rejected));

      assertThatThrownBy(() -> traces.export(request)).hasMessageStartingWith("INVALID_ARGUMENT");

      assertThat(open.channel.shutdown().awaitTermination(30, TimeUnit.SECONDS)).isTrue();
    }
  }

  /** If the JDK's client is still sending, a cancelled stream discards the response. */
  @Test
  void http2Client_thatIsRejectedHalfWay_mayFinishItsRequest() throws IOException {
    ByteArrayOutputStream headers = new ByteArrayOutputStream();
    headers.writeBytes(Http2Socket.postHeaders("/v1/traces", "application/x-protobuf"));
    Http2Socket.header(headers, "content-length", "" + (OpenReceiver.MAX_REQUEST_BYTES + 1));
    try (OpenReceiver open = OpenReceiver.open();
        Http2Socket socket = Http2Socket.open(open.receiver.httpPort())) {
      socket.write(
          Http2Socket.frame(
              Http2Socket.HEADERS, Http2Socket.END_HEADERS, 1, headers.toByteArray()));
      while (!socket.read().endsStream()) {
        // Settings, and the first frames of the response.
      }

      socket.write(Http2Socket.frame(Http2Socket.DATA, 0, 1, new byte[1_000]));
      socket.write(Http2Socket.frame(Http2Socket.PING, 0, 0, new byte[8]));

      for (Http2Socket.Frame frame = socket.read();
          frame.type() != Http2Socket.PING;
          frame = socket.read()) {
        assertThat(frame.type()).isNotEqualTo(Http2Socket.RST_STREAM);
      }
    }
  }

  @Test
  void jdkClient_getsItsRejectionOverHttp2_andContinues() throws Exception {
    try (OpenReceiver open = OpenReceiver.open();
        HttpClient client = HttpClient.newHttpClient()) {
      // The first one upgrades the connection.
      for (int length : new int[] {0, OpenReceiver.MAX_REQUEST_BYTES + 1, 0}) {
        HttpResponse<String> response =
            client.send(
                HttpRequest.newBuilder(URI.create(open.url("/v1/traces")))
                    .header("content-type", "application/x-protobuf")
                    .POST(HttpRequest.BodyPublishers.ofByteArray(new byte[length]))
                    .build(),
                HttpResponse.BodyHandlers.ofString());

        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(response.statusCode()).isEqualTo(length == 0 ? 200 : 413);
      }
    }
  }

  /** The request is rejected before it is sent, and counted. */
  @Test
  void requestBeyondTheLimit_isRejectedInItsProtocol() throws Exception {
    for (LargeRequest request : REQUESTS) {
      try (MountedReceiver receiver = new MountedReceiver(request.path())) {
        byte[] tooLarge = Arrays.copyOf(request.body(), OpenReceiver.MAX_REQUEST_BYTES + 1);
        HttpResponse<String> response =
            receiver.post(tooLarge, "Content-Type", request.contentType());

        assertThat(response.statusCode()).as(request.path()).isEqualTo(413);
        assertThat(response.body())
            .startsWith(request.path().startsWith("/v1/") ? "{\"code\":8," : "request is larger")
            .contains("expected: at most " + OpenReceiver.MAX_REQUEST_BYTES);
        assertThat(receiver.open.events.take().outcome())
            .isEqualTo(new IngestOutcome.TooLarge(OpenReceiver.MAX_REQUEST_BYTES));
      }
    }
  }
}
