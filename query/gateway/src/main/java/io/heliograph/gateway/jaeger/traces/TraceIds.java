package io.heliograph.gateway.jaeger.traces;

import com.google.protobuf.ByteString;
import io.heliograph.query.call.ApiErrors;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** Trace IDs in Jaeger's forms and in the API's, which is 32 hexadecimal digits in lower case. */
public final class TraceIds {

  private static final int DIGITS = 32;
  private static final Pattern HEXADECIMAL = Pattern.compile("[0-9a-fA-F]{1," + DIGITS + "}");

  private TraceIds() {}

  /** Parses an ID that may lack leading zeros. */
  public static String of(String text) {
    String digits = text.strip();
    if (!HEXADECIMAL.matcher(digits).matches()) {
      throw ApiErrors.invalid(
          "trace_id", "'" + text + "' (expected: at most " + DIGITS + " hexadecimal digits)");
    }
    return "0".repeat(DIGITS - digits.length()) + digits.toLowerCase(Locale.ROOT);
  }

  public static String of(ByteString bytes) {
    return of(HexFormat.of().formatHex(bytes.toByteArray()));
  }

  public static ByteString bytes(String traceId) {
    return ByteString.copyFrom(HexFormat.of().parseHex(traceId));
  }
}
