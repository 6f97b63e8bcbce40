package io.heliograph.analysis.errors.fingerprint;

import io.heliograph.exceptions.StackTrace;
import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Syntax;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The parts shared by all stack traces that differ only in the values in their messages. Immutable.
 *
 * @param heading the lines of the root cause's heading
 * @param isWrapped whether another exception follows the root cause
 * @param hasOwnFrames whether a frame may be the application's
 * @param hash see {@link ParsedException#stackHash}
 */
record StackShape(
    Syntax syntax,
    boolean isPanic,
    Lines heading,
    boolean isWrapped,
    boolean hasOwnFrames,
    long hash,
    FormerGrouping former) {

  static final int NO_LINE = -1;

  /**
   * @param first the index of the first line, or {@link #NO_LINE}
   */
  record Lines(int first, int count) {
    static final Lines NONE = new Lines(NO_LINE, 0);
  }

  static final StackShape UNKNOWN =
      new StackShape(
          Syntax.AT,
          false,
          Lines.NONE,
          false,
          false,
          ParsedException.NO_STACK,
          FormerGrouping.NO_STACK);

  /** Empty if the text has no frame in a known syntax. */
  static Optional<StackShape> parse(String text) {
    return StackTrace.parse(text).map(trace -> of(trace, text));
  }

  private static StackShape of(StackTrace trace, String text) {
    int root = trace.rootIndex();
    boolean isPanic = Calls.isPanic(trace);
    return new StackShape(
        trace.syntax(),
        isPanic,
        headingLines(trace, root, text),
        root < trace.chain().size() - 1,
        trace.chain().get(root).frames().stream().anyMatch(frame -> !frame.isLibrary()),
        hash(trace, root, isPanic),
        FormerGrouping.of(trace, text));
  }

  /** The shape of the same text for {@link Fingerprint#version2Id}, which knows fewer syntaxes. */
  StackShape earlier(TextLines lines) {
    if (syntax != Syntax.DEMANGLED) {
      return StackTrace.DISTINCT_SYNTAXES.contains(syntax) ? this : UNKNOWN;
    }
    String text = lines.bytes().utf8();
    return StackTrace.parse(text, StackTrace.DISTINCT_SYNTAXES)
        .map(trace -> of(trace, text))
        .orElse(UNKNOWN);
  }

  boolean hasFrames() {
    return hash != ParsedException.NO_STACK;
  }

  boolean mayBeRustError() {
    return !hasFrames() || (syntax == Syntax.RUST && !isPanic);
  }

  private static long hash(StackTrace trace, int root, boolean isPanic) {
    StringBuilder text = new StringBuilder().append(trace.syntax()).append(root).append(isPanic);
    for (StackTrace.Thrown thrown : trace.chain()) {
      text.append("\n\n");
      for (Frame frame : thrown.frames()) {
        text.append('\n').append(frame.function()).append('\t').append(frame.location());
      }
    }
    return Fingerprint.hash(text);
  }

  /** Finds the heading of one exception of the chain in the text of the trace. */
  static Lines headingLines(StackTrace trace, int index, String text) {
    Syntax syntax = trace.syntax();
    String heading = trace.chain().get(index).heading();
    List<String> lines = heading.lines().toList();
    if (lines.isEmpty()) {
      return Lines.NONE;
    }
    String firstLine = lines.getFirst().strip();
    String afterFrame = "': " + firstLine;
    return switch (syntax) {
      case GO ->
          heading.contains(Heading.PANIC)
              ? find(text, 1, line -> line.contains("panic: ") || line.contains("panic serving "))
              : Lines.NONE;
      case RUBY -> find(text, lines.size(), line -> line.stripTrailing().endsWith(afterFrame));
      case RUST, RUST_PANIC, NATIVE, DEMANGLED, APPLE ->
          find(text, lines.size(), line -> line.strip().equals(firstLine));
      case AT, PYTHON, PHP, LOCALIZED_DOTNET, BROWSER ->
          Heading.find(lines, syntax)
              .map(first -> {
                Optional<Heading> found = Heading.parse(lines.get(first), syntax);
                return find(
                    text, lines.size() - first, line -> Heading.parse(line, syntax).equals(found));
              })
              .orElse(Lines.NONE);
    };
  }

  private static Lines find(String text, int count, Predicate<String> isFirst) {
    String[] lines = text.split("\n", -1);
    for (int index = 0; index < lines.length; index++) {
      if (isFirst.test(lines[index])) {
        return new Lines(index, count);
      }
    }
    return Lines.NONE;
  }

  /**
   * The heading of the root cause. A printed one is preferred, because SDKs and loggers disagree on
   * {@code exception.type}.
   *
   * @param recorded the heading in the exception's attributes
   */
  Heading root(TextLines text, Heading recorded) {
    String printed = heading.first == NO_LINE ? "" : text.range(heading.first, heading.count);
    String either = printed.isEmpty() ? recorded.message() : printed;
    return switch (syntax) {
      case GO -> isPanic ? Heading.ofGoPanic(either) : recorded;
      case RUST ->
          isPanic
              ? Heading.ofRustPanic(recorded.message().isEmpty() ? printed : recorded.message())
              : Heading.of(recorded.type(), either);
      case RUST_PANIC -> Heading.of(Heading.PANIC, printed.substring(printed.indexOf('\n') + 1));
      case APPLE -> recorded.isBlank() ? Heading.ofCrashReport(printed) : recorded;
      // The text before a browser's frames is a heading only if it was added to them.
      case BROWSER ->
          recorded.isBlank() ? Heading.parse(printed, syntax).orElse(recorded) : recorded;
      case NATIVE, DEMANGLED ->
          recorded.type().isEmpty()
              ? Heading.parse(printed, syntax).orElseGet(() -> Heading.of("", either))
              : recorded;
      case AT, PYTHON, RUBY, PHP, LOCALIZED_DOTNET ->
          Heading.parse(printed, syntax)
              .map(found -> found.orRecorded(isWrapped ? found : recorded))
              .orElse(recorded);
    };
  }
}
