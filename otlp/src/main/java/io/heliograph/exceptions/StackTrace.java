package io.heliograph.exceptions;

import java.util.List;
import java.util.Optional;

/**
 * A parsed stack trace, in the same order for every language. Immutable.
 *
 * <p>The parser follows one chain of causes. It skips Java's suppressed exceptions, and all but the
 * first member of a Python exception group or a .NET aggregate exception.
 *
 * @param chain the earliest exception, then each that followed it; never empty. See {@link
 *     #rootIndex}
 */
public record StackTrace(Syntax syntax, List<Thrown> chain) {

  /** Bounds the work for a chain whose exceptions are inserted at its start. */
  private static final int LINES_MAX = 20_000;

  /** The format in which the trace was printed. */
  public enum Syntax {
    /** Lines that begin with {@code at}: JVM languages, Node.js and .NET. */
    AT,
    /** The only syntax that prints the innermost frame last. */
    PYTHON,
    GO,
    RUBY,
    /** PHP's own format. Its OpenTelemetry SDK imitates that of the JVM. */
    PHP,
    RUST,
    /** C++ and C. */
    NATIVE,
    /** .NET with its keywords in another language than English. */
    LOCALIZED_DOTNET
  }

  /**
   * One exception of the chain.
   *
   * @param heading the type and the message; may have several lines, or be empty
   * @param frames the innermost frame first
   * @param isContext whether the runtime linked it to the next exception only because it was being
   *     handled, so that it need not be the cause
   */
  public record Thrown(String heading, List<Frame> frames, boolean isContext) {
    public Thrown {
      frames = List.copyOf(frames);
    }
  }

  /**
   * One call.
   *
   * @param function empty for an anonymous function
   * @param location {@code FILE:LINE}, or as much of it as was printed
   * @param source the line of source code; empty if it was not printed
   * @param isLibrary whether the code belongs to a runtime or a library instead of the application
   */
  public record Frame(String function, String location, String source, boolean isLibrary) {}

  public StackTrace {
    chain = List.copyOf(chain);
  }

  /** Parses {@code text}; empty if it has no frame in a known syntax. */
  public static Optional<StackTrace> parse(String text) {
    return parse(text, List.of(Syntax.values()));
  }

  /** Parses {@code text}; empty if it has no frame in one of the given syntaxes. */
  public static Optional<StackTrace> parse(String text, List<Syntax> syntaxes) {
    List<String> lines = text.lines().limit(LINES_MAX).map(String::stripTrailing).toList();
    // The first frame decides, because a message may quote the trace of another runtime.
    for (int index = 0; index < lines.size(); index++) {
      for (Syntax syntax : syntaxes) {
        if (startsAt(syntax, lines, index)) {
          return withFrames(syntax, chain(syntax, lines));
        }
      }
    }
    return Optional.empty();
  }

  /** The index of the root cause. The exceptions before it were handled, and did not cause it. */
  public int rootIndex() {
    int index = chain.size() - 1;
    while (index > 0
        && !HandledExceptions.isUnrelated(chain.get(index - 1), chain.get(index), syntax)) {
      index--;
    }
    return index;
  }

  private static boolean startsAt(Syntax syntax, List<String> lines, int index) {
    String line = lines.get(index);
    return switch (syntax) {
      case AT -> FrameSyntax.at(line).isPresent();
      case PYTHON -> FrameSyntax.python(PythonTraceParser.withoutMargin(line)).isPresent();
      case GO -> FrameSyntax.go("", line).isPresent();
      case RUBY -> RubyTraceParser.isFrame(line);
      case PHP -> PhpTraceParser.isFrame(line);
      case RUST -> RustTraceParser.startsAt(lines, index);
      case NATIVE -> NativeTraceParser.isFrame(line);
      case LOCALIZED_DOTNET -> LocalizedFrames.isFrame(line);
    };
  }

  private static List<Thrown> chain(Syntax syntax, List<String> lines) {
    return switch (syntax) {
      case AT -> AtTraceParser.parse(lines);
      case PYTHON -> PythonTraceParser.parse(lines);
      case GO -> List.of(GoTraceParser.parse(lines));
      case RUBY -> RubyTraceParser.parse(lines);
      case PHP -> PhpTraceParser.parse(lines);
      case RUST -> List.of(RustTraceParser.parse(lines));
      case NATIVE -> List.of(NativeTraceParser.parse(lines));
      case LOCALIZED_DOTNET -> AtTraceParser.parse(LocalizedFrames.inEnglish(lines));
    };
  }

  private static Optional<StackTrace> withFrames(Syntax syntax, List<Thrown> chain) {
    return chain.stream().allMatch(thrown -> thrown.frames().isEmpty())
        ? Optional.empty()
        : Optional.of(new StackTrace(syntax, chain));
  }
}
