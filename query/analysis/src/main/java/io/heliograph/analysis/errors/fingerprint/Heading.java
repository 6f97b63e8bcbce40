package io.heliograph.analysis.errors.fingerprint;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An exception's type and the first line of its message. Immutable.
 *
 * @param type the exception type, with dots between nested classes and without the numbers of
 *     anonymous classes
 */
record Heading(String type, String message) {

  /** The type of every Go panic, because a panic's output does not name the type of its value. */
  static final String PANIC = "panic";

  private static final int LENGTH_MAX = 300;

  /** Bounds the work of the patterns. */
  private static final int LINE_LENGTH_MAX = 2_000;

  private static final String DOTNET_INNER = "---> ";

  private static final Pattern LINE =
      Pattern.compile(
          "[\\s|]*+(?:Exception in thread \"[^\"]*\" |Unhandled exception\\. |Uncaught |[Cc]aused by: |\\[cause]: )?"
              + "([\\p{L}_][\\p{L}\\d_.$+`<>]*+)(?: [\\[(][\\w-]+[\\])])?(?::(?: (.*))?)?",
          Pattern.DOTALL);

  private static final Pattern EXCEPTION_TYPE =
      Pattern.compile(".*(?:Exception|Error|Throwable)|[^.]+\\..*[^.]");

  private static final Pattern CLASS_NUMBER = Pattern.compile("\\$\\$.*|\\$\\d+");

  /** The text that the Go runtime and net/http print around the value of a panic. */
  private static final Pattern AROUND_PANIC =
      Pattern.compile("^.*?panic(?: serving \\S+)?: | \\[recovered.*]$");

  static Heading of(String type, String message) {
    String name = firstLine(type);
    return new Heading(
        (name.indexOf('$') < 0 ? name : CLASS_NUMBER.matcher(name).replaceAll(""))
            .replace('$', '.')
            .replace('+', '.'),
        firstLine(message));
  }

  static Heading ofPanic(String line) {
    return of(PANIC, AROUND_PANIC.matcher(shortened(line, LINE_LENGTH_MAX)).replaceAll(""));
  }

  /** Parses a line such as {@code Caused by: java.io.IOException: closed}. */
  static Optional<Heading> parse(String line) {
    int inner = line.lastIndexOf(DOTNET_INNER);
    String text = inner < 0 ? line : line.substring(inner + DOTNET_INNER.length());
    Matcher heading = LINE.matcher(shortened(text.stripTrailing(), LINE_LENGTH_MAX));
    return heading.matches()
        ? Optional.of(of(heading.group(1), heading.group(2) == null ? "" : heading.group(2)))
        : Optional.empty();
  }

  /**
   * Finds the heading in the text before an exception's frames, which may start with a log line.
   */
  static Optional<Heading> find(String text) {
    List<Heading> candidates = text.lines().flatMap(line -> parse(line).stream()).toList();
    return candidates.stream()
        .filter(heading -> EXCEPTION_TYPE.matcher(heading.type).matches())
        .findFirst()
        .or(() -> candidates.stream().findFirst());
  }

  private static String firstLine(String text) {
    int end = text.indexOf('\n');
    return shortened((end < 0 ? text : text.substring(0, end)).strip(), LENGTH_MAX);
  }

  private static String shortened(String text, int lengthMax) {
    return text.length() <= lengthMax
        ? text
        : text.substring(0, lengthMax - (Character.isLowSurrogate(text.charAt(lengthMax)) ? 1 : 0));
  }
}
