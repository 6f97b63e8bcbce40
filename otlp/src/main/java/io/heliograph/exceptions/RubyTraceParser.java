package io.heliograph.exceptions;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Thrown;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses Ruby's {@code full_message} and plain backtraces. An exception's first line has both its
 * innermost frame and its heading, and its cause follows it.
 */
final class RubyTraceParser {

  /** {@code from /app/a.rb:7:in 'Cart#total'}. Before Ruby 3.4, the first quote is a backtick. */
  private static final Pattern FRAME =
      Pattern.compile("\\s*+(?:from )?(<?[^\\s:]\\S{0,500}?:\\d++):in [`']([^']++)'(?:: (.*))?");

  private static final Pattern LIBRARY =
      Pattern.compile("/gems/|/lib(?:64)?/ruby/|/vendor/|^<internal:");

  private static final String RESCUE = "rescue in ";

  private RubyTraceParser() {}

  static boolean isFrame(String line) {
    return line.contains(":in ") && FRAME.matcher(line).matches();
  }

  /** Returns the chain, root cause first. */
  static List<Thrown> parse(List<String> lines) {
    List<ThrownBuilder> chain = new ArrayList<>(List.of(new ThrownBuilder()));
    for (String line : lines) {
      Matcher frame = FRAME.matcher(line);
      if (!frame.matches()) {
        if (chain.getLast().frames.size() <= 1) {
          chain.getLast().heading.add(line);
        }
        continue;
      }
      if (frame.group(3) != null) {
        if (!chain.getLast().frames.isEmpty()) {
          chain.add(new ThrownBuilder());
          chain.getLast().isContext = true;
        }
        chain.getLast().heading.clear();
        chain.getLast().heading.add(frame.group(3));
      }
      add(frame.group(2), frame.group(1), chain.getLast().frames);
    }
    return chain.reversed().stream().map(ThrownBuilder::build).toList();
  }

  private static void add(String function, String location, List<Frame> frames) {
    if (!frames.isEmpty()) {
      Frame inner = frames.getLast();
      if (inner.function().equals(RESCUE + function)) {
        return;
      }
      // A method that is written in C has the location of its caller.
      if (inner.location().equals(location) && !inner.function().startsWith("block ")) {
        frames.set(frames.size() - 1, new Frame(inner.function(), location, "", true));
      }
    }
    frames.add(new Frame(function, location, "", LIBRARY.matcher(location).find()));
  }
}
