package io.heliograph.wire.zipkin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import java.util.Map;

/**
 * Maps between a Zipkin span's tags and the OTLP status.
 *
 * @param code the OTLP status code; 0 if the tags specify none
 * @param replacesTags whether {@link #tags} reproduces the tags, so that they need not be stored as
 *     attributes
 */
public record ZipkinStatus(int code, Slice message, boolean replacesTags) {

  /** The tag that has the code's name, {@link #OK_NAME} or {@link #ERROR_NAME}. */
  public static final String CODE_TAG = "otel.status_code";

  /**
   * The tag that has the message. Zipkin treats a span with this tag as failed, whatever its value.
   */
  public static final String ERROR_TAG = "error";

  public static final String OK_NAME = "OK";
  public static final String ERROR_NAME = "ERROR";

  private static final byte[] OK_UTF8 = OK_NAME.getBytes(UTF_8);
  private static final byte[] ERROR_UTF8 = ERROR_NAME.getBytes(UTF_8);
  private static final byte[] TRUE = "true".getBytes(UTF_8);
  private static final byte[] FALSE = "false".getBytes(UTF_8);

  private static final int UNSET = 0;
  private static final int OK = 1;
  private static final int FAILED = 2;

  private static final Slice NO_MESSAGE = new Slice();

  /** Returns the status for these values of the two tags. It is valid as long as the slices are. */
  public static ZipkinStatus ofTags(Slice code, Slice error) {
    if (code.contentEquals(OK_UTF8)) {
      return new ZipkinStatus(OK, NO_MESSAGE, !error.isPresent());
    }
    if (code.contentEquals(ERROR_UTF8)) {
      return new ZipkinStatus(FAILED, error, error.isPresent());
    }
    if (!error.isPresent() || error.contentEquals(FALSE)) {
      return new ZipkinStatus(UNSET, NO_MESSAGE, false);
    }
    return new ZipkinStatus(FAILED, error.contentEquals(TRUE) ? NO_MESSAGE : error, false);
  }

  /** The Zipkin tags for an OTLP status. */
  public static Map<String, String> tags(int code, String message) {
    return switch (code) {
      case OK -> Map.of(CODE_TAG, OK_NAME);
      case FAILED -> Map.of(CODE_TAG, ERROR_NAME, ERROR_TAG, message);
      default -> Map.of();
    };
  }

  /** Writes the status field of an OTLP span. */
  public void write(WireWriter out) {
    if (code != UNSET) {
      out.begin(OtlpTag.Span.STATUS)
          .bytesUnlessDefault(OtlpTag.Status.MESSAGE, message)
          .varint(OtlpTag.Status.CODE, code)
          .end();
    }
  }
}
