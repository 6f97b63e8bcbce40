package io.heliograph.analysis.errors.fingerprint;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import io.heliograph.exceptions.StackTrace;
import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Syntax;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Computes {@link Fingerprint#formerId} for one shape of stack trace. Links and stored statuses
 * have these IDs, so the rules must not change. Immutable.
 *
 * @param frames the three innermost frames outside of well-known libraries
 * @param headingLine the index of the line with the root cause's heading, or {@link
 *     StackShape#NO_LINE}
 */
record FormerGrouping(List<String> frames, boolean isThrowSite, boolean isPanic, int headingLine) {

  static final FormerGrouping NO_STACK =
      new FormerGrouping(List.of(), false, false, StackShape.NO_LINE);

  private static final List<Syntax> SYNTAXES = List.of(Syntax.AT, Syntax.PYTHON, Syntax.GO);
  private static final int FRAMES_MAX = 3;
  private static final int WORDS_MAX = 12;

  private static final Pattern VALUE =
      Pattern.compile(
          "\"[^\"]*+\"|(?<!\\p{L})'[^']*+'|`[^`]*+`|\\[[^\\[\\]]*+]|\\{[^{}]*+}|=\\S*+");

  private static final CharMatcher OPENS_VALUE = CharMatcher.anyOf("\"'`[{=").precomputed();
  private static final Splitter TOKENS =
      Splitter.on(CharMatcher.anyOf(" \t\n\013\f\r,;()").precomputed()).omitEmptyStrings();

  private static final CharMatcher IN_VARIABLE = CharMatcher.anyOf("0123456789@/\\").precomputed();
  private static final Pattern VARIABLE =
      Pattern.compile("[A-Z]{1,5}\\W*$|[a-fA-F-]{8,}\\W*$|\\P{L}*$");

  /**
   * @param trace the result of parsing the text
   */
  static FormerGrouping of(StackTrace trace, String text) {
    return (SYNTAXES.contains(trace.syntax())
            ? Optional.of(trace)
            : StackTrace.parse(text, SYNTAXES))
        .map(known -> known.syntax() == Syntax.GO ? ofGo(known, text) : ofChain(known, text))
        .orElse(NO_STACK);
  }

  private static FormerGrouping ofChain(StackTrace trace, String text) {
    List<String> frames =
        trace.chain().stream()
            .map(thrown -> names(thrown.frames(), trace.syntax()))
            .filter(names -> !names.isEmpty())
            .findFirst()
            .orElse(List.of());
    int line = StackShape.headingLines(trace, 0, text).first();
    return new FormerGrouping(frames, !frames.isEmpty(), false, line);
  }

  private static FormerGrouping ofGo(StackTrace trace, String text) {
    List<Frame> frames = trace.chain().getFirst().frames();
    int panic = frames.stream().map(Frame::function).toList().lastIndexOf(Heading.PANIC);
    int line = StackShape.headingLines(trace, 0, text).first();
    boolean isPanic = panic >= 0 || line != StackShape.NO_LINE;
    List<String> names = names(frames.subList(panic + 1, frames.size()), Syntax.GO);
    return new FormerGrouping(names, isPanic && !names.isEmpty(), isPanic, line);
  }

  private static List<String> names(List<Frame> frames, Syntax syntax) {
    return frames.stream()
        .filter(frame -> !frame.isLibrary() && !FrameNames.wasGenerated(frame))
        .map(frame -> FrameNames.former(frame, syntax))
        .distinct()
        .limit(FRAMES_MAX)
        .toList();
  }

  Fingerprint ofAttributes(TextLines text, Heading recorded) {
    if (isPanic) {
      return fingerprint(text, Heading.ofGoPanic(recorded.message()));
    }
    boolean isEmpty = recorded.type().isEmpty() && Heading.firstLine(recorded.message()).isEmpty();
    return fingerprint(text, isEmpty ? text.firstLine() : recorded);
  }

  /**
   * @param otherwise the heading to use if the text has none
   */
  Fingerprint fingerprint(TextLines text, Heading otherwise) {
    Heading root = otherwise;
    if (headingLine != StackShape.NO_LINE) {
      String line = text.range(headingLine, 1);
      root = isPanic ? Heading.ofGoPanic(line) : Heading.parse(line, Syntax.AT).orElse(root);
    }
    String message = Heading.firstLine(root.message());
    String discriminator =
        !isThrowSite || frames.getFirst().startsWith("<")
            ? constantWords(message)
            : isPanic ? MessageMask.runtimeError(message) : "";
    return Fingerprint.former(
        Fingerprint.id(root.type(), frames, discriminator), root.type(), frames, isThrowSite);
  }

  static String constantWords(String message) {
    StringBuilder rest = new StringBuilder(message.length());
    Matcher value = VALUE.matcher(message).useTransparentBounds(true);
    int from = 0;
    // A search would try all alternatives at every character.
    for (int at = OPENS_VALUE.indexIn(message); at >= 0; ) {
      if (value.region(at, message.length()).lookingAt()) {
        rest.append(message, from, at).append(' ');
        from = value.end();
      }
      at = OPENS_VALUE.indexIn(message, Math.max(from, at + 1));
    }
    return TOKENS
        .splitToStream(rest.append(message, from, message.length()))
        .filter(token -> IN_VARIABLE.matchesNoneOf(token) && !VARIABLE.matcher(token).lookingAt())
        .limit(WORDS_MAX)
        .collect(Collectors.joining(" "));
  }
}
