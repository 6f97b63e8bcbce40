package io.heliograph.exceptions;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Thrown;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the traces of the JVM, Node.js and .NET, which print the outermost exception first. .NET
 * prints all headings first, and then the frames from the root cause outwards. Confined to one
 * thread.
 */
final class AtTraceParser {

  private static final Pattern CAUSE = Pattern.compile("(?:[Cc]aused by:|\\[cause]:|--->) ");

  /** Logback can print the root cause first. */
  private static final String WRAPPER = "Wrapped by: ";

  private static final Pattern SHARED_FRAMES =
      Pattern.compile("\\.\\.\\. (\\d{1,9}) (?:more|common frames omitted)");

  static final String END_OF_INNER = "--- End of inner exception stack trace ---";

  /** Bounds the frames that are restored, which could grow with the square of the input. */
  private static final int RESTORED_FRAMES_MAX = 10_000;

  /** The outermost exception first. */
  private final List<ThrownBuilder> chain = new ArrayList<>(List.of(new ThrownBuilder()));

  private int current;
  private boolean isSuppressed;

  private AtTraceParser() {}

  /** Returns the chain, root cause first. */
  static List<Thrown> parse(List<String> lines) {
    // The .NET Framework prints all headings on one line.
    boolean hasInner = lines.stream().anyMatch(line -> line.endsWith(END_OF_INNER));
    AtTraceParser parser = new AtTraceParser();
    for (String line : lines) {
      if (line.stripLeading().startsWith("---> (Inner Exception #")) {
        break;
      }
      (hasInner ? List.of(line.split("(?<=\\S)(?= ---> )", -1)) : List.of(line))
          .forEach(parser::read);
    }
    parser.restoreSharedFrames();
    return parser.chain.reversed().stream().map(ThrownBuilder::build).toList();
  }

  private void read(String line) {
    String text = line.stripLeading();
    boolean isIndented = text.length() < line.length();
    isSuppressed = isIndented && (isSuppressed || text.startsWith("Suppressed: "));
    if (isSuppressed) {
      return;
    }
    ThrownBuilder thrown = chain.get(current);
    Optional<Frame> frame = FrameSyntax.at(text);
    Matcher cause = CAUSE.matcher(text);
    Matcher shared = SHARED_FRAMES.matcher(text);
    if (frame.isPresent()) {
      thrown.frames.add(frame.get());
    } else if (cause.lookingAt()) {
      begin(chain.size(), text.substring(cause.end()));
    } else if (text.startsWith(WRAPPER)) {
      begin(0, text.substring(WRAPPER.length()));
    } else if (shared.matches()) {
      thrown.sharedFrames = Integer.parseInt(shared.group(1));
    } else if (text.equals(END_OF_INNER)) {
      current = Math.max(0, current - 1);
    } else if (thrown.frames.isEmpty()) {
      thrown.heading.add(line);
    }
  }

  private void begin(int position, String heading) {
    if (!chain.get(current).isEmpty()) {
      chain.add(position, new ThrownBuilder());
      current = position;
    }
    chain.get(current).heading.add(heading);
  }

  /* A cause's application frames are often among those that it shares with its wrapper. */
  private void restoreSharedFrames() {
    int remainingFrames = RESTORED_FRAMES_MAX;
    for (int i = 1; i < chain.size(); i++) {
      List<Frame> outer = chain.get(i - 1).frames;
      int shared = chain.get(i).sharedFrames;
      if (shared <= Math.min(remainingFrames, outer.size())) {
        chain.get(i).frames.addAll(outer.subList(outer.size() - shared, outer.size()));
        remainingFrames -= shared;
      }
    }
  }
}
