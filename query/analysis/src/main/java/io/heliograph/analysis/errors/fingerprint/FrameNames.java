package io.heliograph.analysis.errors.fingerprint;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Syntax;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names frames so that the names stay the same from one build of a program to the next. */
final class FrameNames {

  private static final String ANONYMOUS = "<anonymous>";

  /** Proxies, and the comprehensions that Python no longer prints since version 3.12. */
  private static final Pattern GENERATED =
      Pattern.compile(
          "\\$\\$|\\$Proxy\\d|\\$(?:HibernateProxy|ByteBuddy|MockitoMock|auxiliary)\\$|\\.access\\$\\d"
              + "|_(?:ClientProxy|Subclass)\\.|^Castle\\.Proxies\\.|^generatedProxy_\\d"
              + "|^<(?:list|dict|set)comp>$|\\.(?:gowrap|deferwrap)\\d+$");

  /** The numbers that compilers give to lambdas, closures and anonymous classes. */
  private static final Pattern NUMBERING =
      Pattern.compile(
          "\\$\\d+"
              + "|<>c(?:__DisplayClass[\\d_]+)?(?:`\\d+)?\\.|(?<=>[bd])__[\\d_]+|\\|[\\d_]+"
              + "|(?<=\\.func)\\d+(?:\\.\\d+)*|(?<=-range)\\d+|\\[\\.{3}]");

  /** Go prefixes a closure's name with the functions into which its parent was inlined. */
  private static final Pattern GO_CLOSURE =
      Pattern.compile("^((?:.*/)?[^./]++)\\.(?:[^/]*\\.)??([^./]++)(?:\\.func)++$");

  /** Node.js names an anonymous callback of a timer after the property that holds it. */
  private static final Pattern NODE_TIMER = Pattern.compile("_on(?:Timeout|Immediate)");

  private static final Pattern NODE_LOCATION = Pattern.compile(":\\d+:\\d+$");

  /** The receiver and the alias, which depend on how a JavaScript function was called. */
  private static final Pattern NODE_CALL = Pattern.compile("^(?:new )?(?:[^ ]*\\.)?| \\[as .*]$");

  /** The last directory and the file of a location. */
  private static final Pattern PATH =
      Pattern.compile("(?:^|[/\\\\])(?:([^/\\\\]*+)[/\\\\])?([^/\\\\?:]*+)(?:[?:][^/\\\\]*+)?$");

  /** A bundler's content hash: {@code main.4f3a9c1b.js} or {@code index-B7xk_2Qd.js}. */
  private static final Pattern CONTENT_HASH =
      Pattern.compile("[.-](?=[\\w-]*[\\dA-Z])(?:\\w{8,}|[\\w-]{8})(?=\\.[cm]?js$)");

  private FrameNames() {}

  /** Empty for a frame of a library or of generated code. */
  static Optional<String> of(Frame frame, Syntax syntax) {
    String function = frame.function();
    if (frame.isLibrary() || GENERATED.matcher(function).find()) {
      return Optional.empty();
    }
    if (syntax == Syntax.PYTHON) {
      return Optional.of(inFile(function, frame.location()));
    }
    if (syntax == Syntax.GO) {
      String name = NUMBERING.matcher(function).replaceAll("");
      return Optional.of(GO_CLOSURE.matcher(name).replaceFirst("$1.$2.func"));
    }
    return Optional.of(
        NODE_LOCATION.matcher(frame.location()).find()
            ? inFile(NODE_CALL.matcher(function).replaceAll(""), frame.location())
            : NUMBERING.matcher(function).replaceAll(""));
  }

  /** Whether many functions of a file can have this name. */
  static boolean isAnonymous(String name) {
    return name.startsWith("<");
  }

  /* A directory with a digit is omitted, because it may be named after the release. */
  private static String inFile(String function, String location) {
    Matcher path = PATH.matcher(location);
    String file = "";
    if (path.find()) {
      String directory = path.group(1);
      boolean isStable =
          directory != null
              && !directory.isEmpty()
              && directory.chars().noneMatch(Character::isDigit);
      file = (isStable ? directory + "/" : "") + CONTENT_HASH.matcher(path.group(2)).replaceAll("");
    }
    return (function.isEmpty() || NODE_TIMER.matcher(function).matches() ? ANONYMOUS : function)
        + " ("
        + file
        + ")";
  }
}
