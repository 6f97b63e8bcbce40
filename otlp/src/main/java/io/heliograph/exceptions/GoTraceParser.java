package io.heliograph.exceptions;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Thrown;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the first goroutine of a Go trace, in which a frame has two lines. */
final class GoTraceParser {

  private static final Pattern GOROUTINE = Pattern.compile("goroutine \\d+ .*:");

  /** The parts of a frame's first line around the function's name. */
  private static final Pattern AROUND_FUNCTION =
      Pattern.compile("^created by |\\([^()]*\\)$| in goroutine \\d+$");

  /** The innermost frames that only record the trace. */
  private static final Pattern RECORDER =
      Pattern.compile("runtime/debug\\.Stack|go\\.opentelemetry\\.io/otel/sdk/");

  private GoTraceParser() {}

  static Thrown parse(List<String> lines) {
    ThrownBuilder thrown = new ThrownBuilder();
    boolean isInFrames = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      boolean isGoroutine = GOROUTINE.matcher(line).matches();
      if (isGoroutine && isInFrames) {
        break;
      }
      String function = AROUND_FUNCTION.matcher(line).replaceAll("");
      Optional<Frame> frame =
          i + 1 < lines.size() ? FrameSyntax.go(function, lines.get(i + 1)) : Optional.empty();
      isInFrames |= isGoroutine || frame.isPresent();
      if (!isInFrames) {
        thrown.heading.add(line);
      } else if (!thrown.frames.isEmpty() || !RECORDER.matcher(function).lookingAt()) {
        frame.ifPresent(thrown.frames::add);
      }
    }
    return thrown.build();
  }
}
