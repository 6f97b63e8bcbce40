package io.heliograph.exceptions;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Thrown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Parses Python's tracebacks, which print the root cause first, the innermost frame last, and the
 * heading after the frames. The first member of an exception group counts as the group's cause.
 * Confined to one thread.
 */
final class PythonTraceParser {

  private static final String TRACEBACK = "Traceback (most recent call last):";

  private static final String CONTEXT =
      "During handling of the above exception, another exception occurred:";

  private static final List<String> SEPARATORS =
      List.of("The above exception was the direct cause of the following exception:", CONTEXT);

  /** The box that Python draws around an exception group. */
  private static final Pattern MARGIN = Pattern.compile("^ +[|+](?: |$)");

  private static final Pattern FIRST_MEMBER = Pattern.compile(" +\\+-\\+-+ 1 -+");
  private static final Pattern END_OF_MEMBER = Pattern.compile(" +\\+--.*");

  /** Carets below the source code, and notes on omitted lines. */
  private static final Pattern NOT_SOURCE = Pattern.compile("[~^ ]*|\\[Previous line .*");

  /** The root cause first. */
  private final List<ThrownBuilder> chain = new ArrayList<>(List.of(new ThrownBuilder()));

  private int current;
  private boolean isInLaterMember;

  private PythonTraceParser() {}

  /** Returns the chain, root cause first. */
  static List<Thrown> parse(List<String> lines) {
    PythonTraceParser parser = new PythonTraceParser();
    lines.forEach(parser::read);
    return parser.chain.stream()
        .filter(thrown -> !thrown.isEmpty())
        .map(ThrownBuilder::build)
        .toList();
  }

  static String withoutMargin(String line) {
    return MARGIN.matcher(line).replaceFirst("");
  }

  private void read(String line) {
    if (isInLaterMember && !SEPARATORS.contains(line)) {
      return;
    }
    String text = withoutMargin(line);
    if (FIRST_MEMBER.matcher(line).matches()) {
      begin(current);
    } else if (END_OF_MEMBER.matcher(line).matches()) {
      isInLaterMember = true;
    } else if (SEPARATORS.contains(text)) {
      begin(isInLaterMember ? chain.size() : current + 1);
      chain.get(current - 1).isContext = text.equals(CONTEXT);
      isInLaterMember = false;
    } else if (text.endsWith(TRACEBACK)) {
      beginTraceback();
    } else {
      add(text, chain.get(current));
    }
  }

  private void begin(int position) {
    chain.add(position, new ThrownBuilder());
    current = position;
  }

  /* Text before the first traceback is a log message, not an exception. */
  private void beginTraceback() {
    if (chain.get(current).frames.isEmpty()) {
      chain.get(current).heading.clear();
    } else {
      begin(current + 1);
    }
  }

  private static void add(String text, ThrownBuilder thrown) {
    Optional<Frame> frame = FrameSyntax.python(text);
    if (!thrown.heading.isEmpty() || (!text.isEmpty() && !text.startsWith(" "))) {
      thrown.heading.add(text);
    } else if (frame.isPresent()) {
      thrown.frames.addFirst(frame.get());
    } else if (!thrown.frames.isEmpty() && !NOT_SOURCE.matcher(text.strip()).matches()) {
      Frame last = thrown.frames.getFirst();
      if (last.source().isEmpty()) {
        thrown.frames.set(
            0, new Frame(last.function(), last.location(), text.strip(), last.isLibrary()));
      }
    }
  }
}
