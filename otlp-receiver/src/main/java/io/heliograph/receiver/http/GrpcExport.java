package io.heliograph.receiver.http;

import com.google.rpc.Status;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.common.ResponseHeadersBuilder;
import com.linecorp.armeria.common.grpc.protocol.StatusMessageEscaper;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.ingest.ExportResponses;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.RequestBuffer.Fill;
import io.heliograph.receiver.ingest.RpcStatuses;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;

/** OTLP/gRPC as plain HTTP/2: one length-prefixed message in, one message and trailers out. */
final class GrpcExport {

  /** The message prefix: a compression flag byte and a four-byte length. */
  private static final int PREFIX_BYTES = 5;

  private final Signal signal;
  private final BodyEncoding encoding;

  /**
   * @param encoding the message's compression, if its prefix marks it as compressed
   */
  GrpcExport(Signal signal, BodyEncoding encoding) {
    this.signal = signal;
    this.encoding = encoding;
  }

  HttpExport export() {
    return new HttpExport(signal, "grpc", PREFIX_BYTES, List.of(this::message), this::toResponse);
  }

  private Fill message(RequestBuffer source, RequestBuffer target) throws IOException {
    byte[] body = source.bytes();
    int length = source.length() - PREFIX_BYTES;
    if (length < 0 || ByteBuffer.wrap(body).getInt(1) != length) {
      throw new IOException(source.length() + " bytes (expected: one complete gRPC message)");
    }
    if (body[0] == 0) {
      return target.append(body, PREFIX_BYTES, length);
    }
    if (body[0] != 1 || encoding == BodyEncoding.IDENTITY) {
      throw new IOException(
          "compressed flag " + body[0] + " (expected: 0, or 1 and grpc-encoding)");
    }
    try (InputStream decoded =
        encoding.decoded(new ByteArrayInputStream(body, PREFIX_BYTES, length))) {
      return target.readFully(decoded, 0);
    } catch (IOException e) {
      throw new IOException("compressed data is corrupt or truncated", e);
    }
  }

  private HttpResponse toResponse(IngestOutcome outcome) {
    return switch (outcome) {
      case IngestOutcome.Accepted accepted ->
          success(ExportResponses.of(signal, accepted).toByteArray());
      case IngestOutcome.Malformed malformed -> failure(RpcStatuses.of(malformed));
      case IngestOutcome.TooLarge tooLarge -> failure(RpcStatuses.of(tooLarge));
      case IngestOutcome.Rejected rejected -> failure(RpcStatuses.of(rejected));
      case IngestOutcome.Limited limited -> failure(RpcStatuses.of(limited));
    };
  }

  private static HttpResponse success(byte[] message) {
    ByteBuffer framed = ByteBuffer.allocate(PREFIX_BYTES + message.length);
    framed.put((byte) 0).putInt(message.length).put(message);
    return HttpResponse.of(
        headers().build(), HttpData.wrap(framed.array()), HttpHeaders.of("grpc-status", "0"));
  }

  /** Returns a trailers-only response. */
  static HttpResponse failure(Status status) {
    return HttpResponse.of(
        headers()
            .setInt("grpc-status", status.getCode())
            .set("grpc-message", StatusMessageEscaper.escape(status.getMessage()))
            .set(
                "grpc-status-details-bin",
                Base64.getEncoder().withoutPadding().encodeToString(status.toByteArray()))
            .endOfStream(true)
            .build());
  }

  private static ResponseHeadersBuilder headers() {
    return ResponseHeaders.builder(HttpStatus.OK)
        .set(HttpHeaderNames.CONTENT_TYPE, "application/grpc")
        .set("grpc-accept-encoding", "gzip,zstd");
  }
}
