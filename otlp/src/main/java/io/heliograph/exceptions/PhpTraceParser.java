package io.heliograph.exceptions;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Thrown;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the traces that PHP itself prints, root cause first. A line names a function and the place
 * of its call, so the function's own location is on the line before. Confined to one thread.
 */
final class PhpTraceParser {

  /** {@code #0 /app/a.php(7): Shop\Cart->total(3)}, or the script's top level. */
  private static final Pattern FRAME =
      Pattern.compile(
          "#\\d++ (?:(?:([^(]++)\\((\\d++)\\)|\\[internal function]): ([^(]++).*|(\\{main}))");

  private static final Pattern THROWN_AT = Pattern.compile(" in (\\S++)$");
  private static final Pattern VENDOR = Pattern.compile("[/\\\\]vendor[/\\\\]|^phar:");
  private static final String NEXT = "Next ";

  private final List<ThrownBuilder> chain = new ArrayList<>(List.of(new ThrownBuilder()));

  /** The location in the next frame's function; empty if it was not printed. */
  private String location = "";

  private PhpTraceParser() {}

  static boolean isFrame(String line) {
    return line.startsWith("#") && FRAME.matcher(line).matches();
  }

  /** Returns the chain, root cause first. */
  static List<Thrown> parse(List<String> lines) {
    PhpTraceParser parser = new PhpTraceParser();
    lines.forEach(parser::read);
    return parser.chain.stream().map(ThrownBuilder::build).toList();
  }

  private void read(String line) {
    Matcher frame = FRAME.matcher(line);
    if (frame.matches()) {
      add(frame);
    } else if (line.startsWith(NEXT) && !chain.getLast().frames.isEmpty()) {
      chain.add(new ThrownBuilder());
      addHeading(line.substring(NEXT.length()));
    } else if (chain.getLast().frames.isEmpty() && !line.equals("Stack trace:")) {
      addHeading(line);
    }
  }

  private void addHeading(String line) {
    chain.getLast().heading.add(line);
    Matcher thrownAt = THROWN_AT.matcher(line);
    location = thrownAt.find() ? thrownAt.group(1) : "";
  }

  private void add(Matcher frame) {
    String caller = frame.group(1) == null ? "" : frame.group(1) + ":" + frame.group(2);
    List<Frame> frames = chain.getLast().frames;
    boolean isBuiltIn = location.equals(caller) || (location.isEmpty() && !frames.isEmpty());
    boolean isVendor = VENDOR.matcher(location.isEmpty() ? caller : location).find();
    String function = frame.group(3) == null ? frame.group(4) : frame.group(3);
    frames.add(new Frame(function, location, "", isBuiltIn || isVendor));
    location = caller;
  }
}
