package io.heliograph.analysis.errors.fingerprint;

import io.heliograph.exceptions.StackTrace;
import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Syntax;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The part of a stack trace that does not depend on its messages. Immutable.
 *
 * @param frames the innermost application frames; see {@link Fingerprint#frames}
 * @param isThrowSite whether the frames show where the exception was thrown; see {@link
 *     Fingerprint#isThrowSite}
 * @param isPanic whether the trace is that of a Go panic
 * @param headingLine the index of the line with the root cause's heading, or {@link #NO_LINE}
 * @param stackHash see {@link GroupedException#stackHash}
 */
record CallSite(
    List<String> frames, boolean isThrowSite, boolean isPanic, int headingLine, long stackHash) {

  static final int NO_LINE = -1;

  /**
   * One frame would merge all callers of a helper; many would split a group at every refactoring.
   */
  private static final int FRAMES_MAX = 3;

  static final CallSite UNKNOWN =
      new CallSite(List.of(), false, false, NO_LINE, GroupedException.NO_STACK);

  /** Empty if the text has no frame in a known syntax. */
  static Optional<CallSite> parse(String text) {
    return StackTrace.parse(text)
        .map(trace -> trace.syntax() == Syntax.GO ? ofGo(trace, text) : ofChain(trace, text));
  }

  /* A root cause from another thread may have no application frames; then its wrapper has them. */
  private static CallSite ofChain(StackTrace trace, String text) {
    List<String> frames =
        trace.chain().stream()
            .map(thrown -> names(thrown.frames(), trace.syntax()))
            .filter(names -> !names.isEmpty())
            .findFirst()
            .orElse(List.of());
    Optional<Heading> root = Heading.find(trace.chain().getFirst().heading());
    int line = root.isEmpty() ? NO_LINE : lineOf(text, each -> Heading.parse(each).equals(root));
    return new CallSite(frames, !frames.isEmpty(), false, line, hash(trace, false));
  }

  /* The frames inside the call of panic belong to the function that recovered it. */
  private static CallSite ofGo(StackTrace trace, String text) {
    List<Frame> frames = trace.chain().getFirst().frames();
    int panic = frames.stream().map(Frame::function).toList().lastIndexOf(Heading.PANIC);
    int line =
        trace.chain().getFirst().heading().contains(Heading.PANIC)
            ? lineOf(text, each -> each.contains("panic: ") || each.contains("panic serving "))
            : NO_LINE;
    boolean isPanic = panic >= 0 || line != NO_LINE;
    List<String> names = names(frames.subList(panic + 1, frames.size()), Syntax.GO);
    return new CallSite(names, isPanic && !names.isEmpty(), isPanic, line, hash(trace, isPanic));
  }

  private static long hash(StackTrace trace, boolean isPanic) {
    StringBuilder text = new StringBuilder().append(trace.syntax()).append(isPanic);
    for (StackTrace.Thrown thrown : trace.chain()) {
      text.append("\n\n");
      thrown
          .frames()
          .forEach(frame ->
              text.append('\n').append(frame.function()).append('\t').append(frame.location()));
    }
    return Fingerprint.hash(text);
  }

  /* Distinct names make the result independent of the depth of a recursion. */
  private static List<String> names(List<Frame> frames, Syntax syntax) {
    return frames.stream()
        .flatMap(frame -> FrameNames.of(frame, syntax).stream())
        .distinct()
        .limit(FRAMES_MAX)
        .toList();
  }

  private static int lineOf(String text, Predicate<String> test) {
    String[] lines = text.split("\n", -1);
    return IntStream.range(0, lines.length)
        .filter(index -> test.test(lines[index]))
        .findFirst()
        .orElse(NO_LINE);
  }

  /** Whether the frames alone distinguish this fault from others of the same type. */
  boolean isSpecific() {
    return isThrowSite && !FrameNames.isAnonymous(frames.getFirst());
  }
}
