package io.heliograph.logindex.pattern;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Recognizes a stack trace below the first line of a message. */
final class StackFrames {

  /** The starts of indented frames: of the JVM, .NET and Node.js; of Python; of Go. */
  private static final List<byte[]> STARTS =
      Stream.of("at ", "File \"", "/").map(start -> start.getBytes(US_ASCII)).toList();

  /** The first frame of a backtrace of C, C++ or PHP, which need not be indented. */
  private static final byte[] FIRST_NUMBERED = "#0 ".getBytes(US_ASCII);

  private StackFrames() {}

  /**
   * Whether a complete first line is followed by a stack trace. A line that is empty or ends with a
   * colon only introduces the message.
   *
   * @param lineEnd the position of the first line feed in {@code text[from, end)}
   */
  static boolean follow(byte[] text, int from, int lineEnd, int end) {
    int last = lineEnd - 1;
    while (last >= from && (isBlank(text[last]) || text[last] == '\r')) {
      last--;
    }
    if (last < from || text[last] == ':') {
      return false;
    }
    for (int at = lineEnd; at < end; at++) {
      if (text[at] == '\n' && isFrame(text, at + 1, end)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isFrame(byte[] text, int line, int end) {
    int at = line;
    while (at < end && isBlank(text[at])) {
      at++;
    }
    for (byte[] start : STARTS) {
      if (startsWith(text, at, end, start)) {
        return at > line;
      }
    }
    return startsWith(text, at, end, FIRST_NUMBERED);
  }

  private static boolean startsWith(byte[] text, int from, int end, byte[] start) {
    return Arrays.equals(text, from, Math.min(end, from + start.length), start, 0, start.length);
  }

  private static boolean isBlank(byte character) {
    return character == ' ' || character == '\t';
  }
}
