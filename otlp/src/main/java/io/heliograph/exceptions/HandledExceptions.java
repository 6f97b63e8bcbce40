package io.heliograph.exceptions;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Syntax;
import io.heliograph.exceptions.StackTrace.Thrown;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Python and Ruby link an exception to any other that was being handled at the time. This class
 * distinguishes a handler that wraps its exception from one that fails for a reason of its own.
 */
final class HandledExceptions {

  /** A library may raise its wrapper in a helper that is this many calls from the handler. */
  private static final int HELPER_DEPTH_MAX = 2;

  /** The exceptions with which these languages report an ordinary miss. */
  private static final Pattern MISS =
      Pattern.compile("(?:Key|Index|Attribute)Error|Stop(?:Async)?Iteration|Empty");

  private static final Pattern PYTHON_TYPE = Pattern.compile("^(?:\\w++\\.){0,20}+(\\w++)");
  private static final Pattern RUBY_TYPE = Pattern.compile("(?m)[(:](\\w++)\\)$");

  private HandledExceptions() {}

  /** Whether {@code next} only happened while {@code earlier} was handled. */
  static boolean isUnrelated(Thrown earlier, Thrown next, Syntax syntax) {
    if (!earlier.isContext() || earlier.frames().isEmpty() || next.frames().isEmpty()) {
      return false;
    }
    Matcher found = (syntax == Syntax.RUBY ? RUBY_TYPE : PYTHON_TYPE).matcher(earlier.heading());
    String type = found.find() ? found.group(1) : "";
    if (MISS.matcher(type).matches()) {
      return true;
    }
    if (!type.isEmpty() && next.heading().contains(" " + type + "(")) {
      return false;
    }
    List<Frame> frames = next.frames();
    int handler = syntax == Syntax.RUBY ? rubyHandler(earlier, frames) : handler(earlier, frames);
    String source = frames.getFirst().source();
    boolean isRaised = source.isEmpty() || source.startsWith("raise");
    boolean isByHelper =
        handler <= HELPER_DEPTH_MAX
            && frames.stream().limit(handler + 1L).allMatch(Frame::isLibrary);
    return !isRaised || (handler > 0 && !isByHelper);
  }

  /* A Python traceback ends at the function that caught the exception. */
  private static int handler(Thrown earlier, List<Frame> frames) {
    Frame catching = earlier.frames().getLast();
    int index = 0;
    while (index < frames.size() && !isSameFunction(frames.get(index), catching)) {
      index++;
    }
    return index;
  }

  private static boolean isSameFunction(Frame one, Frame other) {
    return one.function().equals(other.function())
        && one.location().regionMatches(0, other.location(), 0, one.location().lastIndexOf(':'));
  }

  /* Ruby's backtraces are complete, so they are the same outside of the handler's method. */
  private static int rubyHandler(Thrown earlier, List<Frame> frames) {
    int index = frames.size() - 1;
    for (Frame outer : earlier.frames().reversed()) {
      if (index == 0 || !outer.equals(frames.get(index))) {
        break;
      }
      index--;
    }
    return index;
  }
}
