package io.heliograph.receiver.profile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.profile.wire.ProfileException;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a {@code multipart/form-data} body in memory. */
final class Multipart {
  private static final int PARTS_MAX = 16;
  private static final int HEADER_BYTES_MAX = 1 << 12;
  private static final Pattern BOUNDARY = Pattern.compile("(?i);\\s*+boundary=\"?([^\";]{1,70})");
  private static final Pattern NAME = Pattern.compile("(?i);\\s*+name=\"?([^\";\\r]*+)");

  private Multipart() {}

  static boolean isForm(String contentType) {
    return contentType.toLowerCase(Locale.ROOT).startsWith("multipart/form-data");
  }

  /** The content of each part, by its name. */
  static Map<String, byte[]> parts(String contentType, byte[] body) {
    Matcher boundary = BOUNDARY.matcher(contentType);
    if (!boundary.find()) {
      throw new ProfileException("the form's Content-Type has no boundary");
    }
    String delimiter = "\r\n--" + boundary.group(1).strip();
    // Latin-1 maps each byte to one character. The line break lets the first delimiter match too.
    String text = "\r\n" + new String(body, ISO_8859_1);
    Map<String, byte[]> parts = new HashMap<>();
    int start = find(text, delimiter, 0) + delimiter.length();
    for (int count = 1; !text.startsWith("--", start); count++) {
      int end = find(text, delimiter, start);
      int headerEnd = find(text, "\r\n\r\n", start);
      if (count > PARTS_MAX || headerEnd - start > HEADER_BYTES_MAX || headerEnd > end) {
        throw new ProfileException(
            "the form has more than " + PARTS_MAX + " parts, or a part with invalid headers");
      }
      Matcher name = NAME.matcher(text).region(start, headerEnd);
      if (name.find()) {
        parts.put(
            name.group(1), text.substring(Math.min(headerEnd + 4, end), end).getBytes(ISO_8859_1));
      }
      start = end + delimiter.length();
    }
    return parts;
  }

  private static int find(String text, String wanted, int from) {
    int index = text.indexOf(wanted, from);
    if (index < 0) {
      throw new ProfileException(
          "the form is truncated, or has another boundary than its Content-Type");
    }
    return index;
  }
}
