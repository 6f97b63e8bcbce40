package io.heliograph.server.telemetry;

import io.heliograph.base.time.UnixNanos;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.InternalRequests;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.HttpResponse;
import io.opentelemetry.sdk.common.export.HttpSender;
import io.opentelemetry.sdk.common.export.MessageWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.InstantSource;
import java.util.function.Consumer;

/**
 * Sends an exporter's requests to the ingest log instead of over the network. Thread-safe.
 *
 * <p>It emulates HTTP responses: 200 once the bytes are durable, 503 if the log rejected them.
 */
final class LogSender implements HttpSender {

  /** The tenant of the server's own telemetry. Clients cannot write to names with a leading _. */
  static final String TENANT = "_self";

  private final IngestLog log;
  private final Signal signal;
  private final InstantSource clock;

  LogSender(IngestLog log, Signal signal, InstantSource clock) {
    this.log = log;
    this.signal = signal;
    this.clock = clock;
  }

  @Override
  public void send(
      MessageWriter message, Consumer<HttpResponse> onResponse, Consumer<Throwable> onError) {
    ByteArrayOutputStream bytes =
        new ByteArrayOutputStream(Math.max(32, message.getContentLength()));
    try {
      message.writeMessage(bytes);
    } catch (IOException e) {
      onError.accept(e);
      return;
    }
    byte[] payload = bytes.toByteArray();
    long nowUnixNanos = UnixNanos.of(clock.instant());
    var _ =
        InternalRequests.append(log, signal, TENANT, nowUnixNanos, payload)
            .thenAccept(rejection ->
                onResponse.accept(
                    rejection
                        .map(rejected -> new Response(503, rejected.reason().name()))
                        .orElse(new Response(200, "OK"))));
  }

  @Override
  public CompletableResultCode shutdown() {
    return CompletableResultCode.ofSuccess();
  }

  private record Response(int status, String message) implements HttpResponse {

    @Override
    public int getStatusCode() {
      return status;
    }

    @Override
    public String getStatusMessage() {
      return message;
    }

    @Override
    public byte[] getResponseBody() {
      return new byte[0];
    }
  }
}
