package io.heliograph.exceptions;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Translates the lines of a localized .NET trace to English. It recognizes them by their structure,
 * so it needs no list of languages.
 */
final class LocalizedFrames {

  /** {@code bei Shop.Cart.Total(Int32 id) in C:\src\Cart.cs:Zeile 7.} */
  private static final Pattern FRAME =
      Pattern.compile(
          "\\s*+(?:[\\p{L}\\p{M}]++:? ){1,3}"
              + "([\\p{Lu}<][^\\s(.]*+\\.[^\\s(]++\\((?:[^\\s()]++ [^()]++)?\\))(?: (.*))?");

  private static final Pattern FILE = Pattern.compile("(?:[A-Za-z]:\\\\|/).*\\.[a-z]{2,6}\\b");
  private static final Pattern LINE_NUMBER = Pattern.compile("(?<!\\d)(\\d++)\\.?$");

  /** The note on a rethrow has the same dashes, but is not indented. */
  private static final Pattern END_OF_INNER = Pattern.compile("\\s++--- .* ---");

  private LocalizedFrames() {}

  /** Prose can mention a call, so only an indented line starts a trace. */
  static boolean isFrame(String line) {
    return !line.isEmpty() && Character.isWhitespace(line.charAt(0)) && !frame(line).isEmpty();
  }

  static List<String> inEnglish(List<String> lines) {
    return lines.stream().map(LocalizedFrames::inEnglish).toList();
  }

  private static String inEnglish(String line) {
    if (END_OF_INNER.matcher(line).matches()) {
      return AtTraceParser.END_OF_INNER;
    }
    String frame = frame(line);
    return frame.isEmpty() ? line : frame;
  }

  /** Empty if the line is not a frame. */
  private static String frame(String line) {
    Matcher frame = FRAME.matcher(line);
    if (line.length() > FrameSyntax.LINE_LENGTH_MAX || !frame.matches()) {
      return "";
    }
    String call = "   at " + frame.group(1);
    if (frame.group(2) == null) {
      return call;
    }
    Matcher file = FILE.matcher(frame.group(2));
    Matcher number = LINE_NUMBER.matcher(frame.group(2));
    return file.find() && number.find()
        ? call + " in " + file.group() + ":line " + number.group(1)
        : "";
  }
}
