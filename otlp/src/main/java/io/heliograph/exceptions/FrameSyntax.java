package io.heliograph.exceptions;

import io.heliograph.exceptions.StackTrace.Frame;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses single frames, and recognizes well-known libraries by their name or path. Do not extend
 * these patterns: error groups do not depend on them being complete, and the former IDs of groups
 * are computed from them.
 */
final class FrameSyntax {

  /** A longer line is not a frame. The limit bounds the backtracking of the patterns. */
  static final int LINE_LENGTH_MAX = 1_000;

  /** {@code at handle (/app/a.js:3:9)} or {@code at /app/a.js:3:9}. */
  private static final Pattern NODE =
      Pattern.compile(
          "at (?:async )?(?:([^(]+) \\((.*:\\d+:\\d+|<anonymous>|native|index \\d+)\\)|(.*:\\d+:\\d+))(?: \\{)?");

  /** {@code at java.base/a.B.c(B.java:7)}, optionally followed by a logger's note on the JAR. */
  private static final Pattern JVM =
      Pattern.compile(
          "at (?:[\\w.@-]*/){0,2}([^\\s(]+)\\((Native Method|Unknown Source(?::\\d+)?|[^\\s()]+)\\)(?: ~?\\[.*])?");

  /** {@code at A.B.C(String name) in /src/B.cs:line 7}. */
  private static final Pattern DOTNET =
      Pattern.compile("at ([^\\s(]+)\\([^()]*\\)\\S*(?: in (.+):line (\\d+))?");

  /** {@code File "/app/a.py", line 7, in handle}. */
  private static final Pattern PYTHON =
      Pattern.compile("File \"([^\"]+)\", line (\\d+)(?:, in (.+))?");

  /** The second line of a Go frame: {@code /app/a.go:7 +0x1d}. */
  private static final Pattern GO = Pattern.compile("\\s+(\\S.*\\.(?:go|s):\\d+)(?: \\+0x.*)?");

  private static final Pattern JVM_LIBRARY =
      Pattern.compile(
          "(?:java|javax|jakarta|jdk|sun|kotlin|kotlinx|scala|groovy|clojure|akka|reactor|okhttp3|okio|feign"
              + "|ch\\.qos|redis\\.clients|oracle\\.jdbc|software\\.amazon"
              + "|org\\.(?:springframework|apache|postgresql|mariadb|hibernate|jooq|eclipse|jboss|glassfish"
              + "|reactivestreams|slf4j|junit|agrona)"
              + "|io\\.(?:netty|grpc|opentelemetry|micrometer|undertow|vertx|quarkus|micronaut|ktor|lettuce|aeron)"
              + "|com\\.(?:sun|zaxxer|google|fasterxml|mysql|mongodb|microsoft|amazonaws|lmax))\\.");

  private static final Pattern DOTNET_LIBRARY =
      Pattern.compile(
          "(?:System|Microsoft|Npgsql|Grpc|StackExchange|Newtonsoft|Polly|Dapper|Confluent|OpenTelemetry)\\."
              + "|lambda_method");

  private static final Pattern NODE_LIBRARY =
      Pattern.compile("node_modules|^(?:node:|internal/|<anonymous>|native$|index )");

  private static final Pattern PYTHON_LIBRARY =
      Pattern.compile("(?:site|dist)-packages|/lib(?:64)?/python\\d|\\\\Lib\\\\|^<frozen ");

  private static final Pattern GO_STANDARD_LIBRARY =
      Pattern.compile(
          "(?:runtime|net|sync|reflect|database|context|os|io|bufio|internal|encoding|crypto|syscall|testing)[./]"
              + "|panic$");

  private static final Pattern GO_MODULE = Pattern.compile("@v\\d|/vendor/");

  private FrameSyntax() {}

  /** A frame of the JVM, Node.js or .NET. */
  static Optional<Frame> at(String line) {
    String text = line.strip();
    if (!text.startsWith("at ")) {
      return Optional.empty();
    }
    return match(NODE, text)
        .map(FrameSyntax::node)
        .or(() -> match(JVM, text).map(FrameSyntax::jvm))
        .or(() -> match(DOTNET, text).map(FrameSyntax::dotnet));
  }

  private static Frame node(Matcher frame) {
    String location = group(frame, 2) + group(frame, 3);
    return new Frame(group(frame, 1), location, "", NODE_LIBRARY.matcher(location).find());
  }

  private static Frame jvm(Matcher frame) {
    String function = group(frame, 1);
    return new Frame(function, group(frame, 2), "", JVM_LIBRARY.matcher(function).lookingAt());
  }

  private static Frame dotnet(Matcher frame) {
    String function = group(frame, 1);
    String location = frame.group(2) == null ? "" : frame.group(2) + ":" + frame.group(3);
    return new Frame(function, location, "", DOTNET_LIBRARY.matcher(function).lookingAt());
  }

  /** A Python frame without its source code, which is on the next line. */
  static Optional<Frame> python(String line) {
    return match(PYTHON, line.strip())
        .map(frame ->
            new Frame(
                group(frame, 3),
                group(frame, 1) + ":" + group(frame, 2),
                "",
                PYTHON_LIBRARY.matcher(group(frame, 1)).find()));
  }

  /**
   * A Go frame.
   *
   * @param function the function that the previous line names
   */
  static Optional<Frame> go(String function, String line) {
    return match(GO, line)
        .map(frame -> group(frame, 1))
        .map(location ->
            new Frame(
                function,
                location,
                "",
                GO_STANDARD_LIBRARY.matcher(function).lookingAt()
                    || GO_MODULE.matcher(location).find()));
  }

  private static Optional<Matcher> match(Pattern pattern, String line) {
    return line.length() > LINE_LENGTH_MAX
        ? Optional.empty()
        : Optional.of(pattern.matcher(line)).filter(Matcher::matches);
  }

  private static String group(Matcher matcher, int number) {
    String text = matcher.group(number);
    return text == null ? "" : text;
  }
}
