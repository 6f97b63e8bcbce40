package io.heliograph.receiver.loki;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import io.heliograph.ingestlog.Signal;
import io.heliograph.receiver.http.BodyEncoding;
import io.heliograph.receiver.http.HttpExport;
import io.heliograph.receiver.http.HttpExport.Step;
import io.heliograph.receiver.http.HttpExport.Translation;
import io.heliograph.receiver.translation.PushProtocol;
import io.heliograph.receiver.translation.SnappyBlock;
import io.heliograph.receiver.translation.TextResponses;
import io.heliograph.receiver.translation.UnsupportedContentException;
import java.util.List;

/**
 * Loki's push API: Snappy-compressed protobuf, or JSON. Thread-safe.
 *
 * <p>If a request is partly invalid, its valid lines are stored.
 */
public final class LokiProtocol implements PushProtocol {

  /** Loki's push path, below the root of this server's Loki API. */
  public static final String PATH = "/loki/loki/api/v1/push";

  private static final String SNAPPY = "snappy";

  @Override
  public HttpExport export(RequestHeaders headers, String tenant)
      throws UnsupportedContentException {
    String encoding = headers.get(HttpHeaderNames.CONTENT_ENCODING, "");
    if (isJson(headers)) {
      List<Step> decompression =
          BodyEncoding.ofHeader(encoding)
              .orElseThrow(() -> unsupported(encoding, "gzip, zstd or none for JSON"))
              .steps();
      return push("loki/json", decompression, PushJson::translate);
    }
    if (!encoding.isEmpty() && !encoding.equalsIgnoreCase(SNAPPY)) {
      throw unsupported(encoding, "snappy or none; protobuf bodies are always read as Snappy");
    }
    return push("loki/protobuf", List.of(SnappyBlock::decode), PushProtobuf::translate);
  }

  private static HttpExport push(
      String protocol, List<Step> decompression, Translation translation) {
    return HttpExport.translated(
        Signal.LOGS,
        protocol,
        decompression,
        translation,
        outcome -> TextResponses.of(outcome, HttpStatus.NO_CONTENT));
  }

  private static UnsupportedContentException unsupported(String encoding, String expected) {
    return new UnsupportedContentException("Content-Encoding", encoding, expected);
  }

  /** Old clients send protobuf without a Content-Type. */
  private static boolean isJson(RequestHeaders headers) throws UnsupportedContentException {
    if (!headers.contains(HttpHeaderNames.CONTENT_TYPE)) {
      return false;
    }
    MediaType type = headers.contentType();
    return switch (type == null ? "" : type.type() + "/" + type.subtype()) {
      case "application/json" -> true;
      case "application/x-protobuf" -> false;
      default ->
          throw new UnsupportedContentException(
              "Content-Type",
              headers.get(HttpHeaderNames.CONTENT_TYPE, ""),
              "application/x-protobuf or application/json");
    };
  }
}
