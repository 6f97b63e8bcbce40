package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.heliograph.api.v1.ExportSignal;
import io.heliograph.server.ExtremeShapes.Shape;
import io.opentelemetry.proto.collector.trace.v1.ExportTracePartialSuccess;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/**
 * A request of an extreme shape, which is sent as an exporter does: again after backpressure, and
 * not after a rejection. It remembers what the server acknowledged. Used by one thread at a time.
 */
final class ExtremeExport {

  private static final Duration RETRY_TIME = Duration.ofMinutes(5);

  private static final Map<ExportSignal, String> SERVICES =
      Map.of(
          ExportSignal.EXPORT_SIGNAL_TRACES, "trace.v1.TraceService",
          ExportSignal.EXPORT_SIGNAL_LOGS, "logs.v1.LogsService",
          ExportSignal.EXPORT_SIGNAL_METRICS, "metrics.v1.MetricsService",
          ExportSignal.EXPORT_SIGNAL_PROFILES, "profiles.v1development.ProfilesService");

  final Shape shape;
  final String tenant;
  final int number;

  private final ExtremeItems sent = new ExtremeItems();
  private final int items;
  private final int sizeBytes;
  private final boolean isGrpc;
  private final boolean isCompressed;
  private byte[] body;
  private boolean hasFinalResponse;
  private long acknowledged;
  private String response = "not sent";

  ExtremeExport(Shape shape, String tenant, int number, ExtremeValues values, long unixNanos) {
    this.shape = shape;
    this.tenant = tenant;
    this.number = number;
    ExtremeRequest request = ExtremeRequest.of(shape.signal(), number, unixNanos);
    shape.filler().accept(request, values);
    Message message = request.build();
    sent.add(message);
    items = request.items;
    body = message.toByteArray();
    sizeBytes = body.length;
    isGrpc = values.random().nextBoolean();
    isCompressed = shape.name().endsWith("compressible") || values.random().nextInt(4) == 0;
  }

  void send(RawClient client) throws IOException {
    byte[] message = isCompressed && !isGrpc ? gzip(body) : body;
    body = new byte[0];
    await()
        .pollInSameThread()
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofSeconds(1))
        .atMost(RETRY_TIME)
        .untilAsserted(() -> {
          client.requireAlive();
          hasFinalResponse = isGrpc ? call(client, message) : post(client, message);
          assertThat(hasFinalResponse).as("final response to %s", this).isTrue();
        });
  }

  /** Returns whether the response is final. */
  private boolean call(RawClient client, byte[] message) throws IOException {
    String method = "opentelemetry.proto.collector." + SERVICES.get(shape.signal()) + "/Export";
    CallOptions options = RawClient.deadline().withCompression(isCompressed ? "gzip" : "identity");
    try {
      acknowledge(
          ClientCalls.blockingUnaryCall(
              client.ingest(tenant), RawClient.method(method), options, message));
      return true;
    } catch (StatusRuntimeException e) {
      // Without rate limits, backpressure is always UNAVAILABLE.
      Status.Code code = e.getStatus().getCode();
      response = code + ": " + e.getStatus().getDescription();
      return code == Status.Code.INVALID_ARGUMENT || code == Status.Code.RESOURCE_EXHAUSTED;
    }
  }

  /** Returns whether the response is final. */
  private boolean post(RawClient client, byte[] message) throws IOException, InterruptedException {
    String label = ExtremeShapes.label(shape.signal());
    String path = (label.equals("profiles") ? "/v1development/" : "/v1/") + label;
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + client.server.httpPort() + path))
            .timeout(RawClient.TIMEOUT)
            .header("x-scope-orgid", tenant)
            .header("content-type", "application/x-protobuf")
            .header("content-encoding", isCompressed ? "gzip" : "identity")
            .POST(HttpRequest.BodyPublishers.ofByteArray(message))
            .build();
    HttpResponse<byte[]> reply;
    try {
      reply = client.http.send(request, HttpResponse.BodyHandlers.ofByteArray());
    } catch (IOException e) {
      // The server may close the connection of a request that it has not read.
      response = e.toString();
      return false;
    }
    if (reply.statusCode() == 200) {
      acknowledge(reply.body());
      return true;
    }
    response = reply.statusCode() + ": " + new String(reply.body(), UTF_8);
    return reply.statusCode() == 400 || reply.statusCode() == 413;
  }

  /** The responses of all signals have the same encoding. */
  private void acknowledge(byte[] message) throws IOException {
    ExportTracePartialSuccess partial =
        ExportTraceServiceResponse.parseFrom(message).getPartialSuccess();
    acknowledged = items - partial.getRejectedSpans();
    response = partial.getErrorMessage();
  }

  private static byte[] gzip(byte[] bytes) throws IOException {
    ByteArrayOutputStream compressed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(compressed)) {
      out.write(bytes);
    }
    return compressed.toByteArray();
  }

  long acknowledged() {
    return acknowledged;
  }

  boolean isAcknowledgedWhole() {
    return acknowledged == items;
  }

  /**
   * Checks that exactly the acknowledged items are stored, unchanged. A request without a final
   * response has already failed the trial, and may be stored or not.
   */
  void requireIn(ExtremeItems stored) {
    if (hasFinalResponse) {
      stored.requireOf(sent, acknowledged, toString());
    }
  }

  @Override
  public String toString() {
    String transport = isGrpc ? "gRPC" : "HTTP";
    return "request %d of %s (%s, %s, %d kB, %d of %d items acknowledged) %.300s"
        .formatted(
            number, shape, tenant, transport, sizeBytes / 1_000, acknowledged, items, response);
  }
}
