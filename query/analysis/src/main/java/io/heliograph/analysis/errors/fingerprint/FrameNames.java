package io.heliograph.analysis.errors.fingerprint;

import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Syntax;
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

  private static final Pattern DIRECTORY = Pattern.compile(" \\([^/(]*+/");

  /** Bridges, and the containers and proxies of PHP's frameworks. */
  private static final Pattern MORE_GENERATED =
      Pattern.compile(
          "\\$(?:adapted|default)$|Generated\\w{1,20}Accessor\\d|^DynamicClass\\.|__CG__|^__TwigTemplate_"
              + "|^Container\\w{7}[.\\\\]|^\\{main}$");

  /**
   * Compilers also use {@code $$} in the names of handwritten code: Scala's closures and private
   * members, Kotlin's inlined lambdas, and JavaScript. Proxies have no source file, or a Java file.
   */
  private static final Pattern OTHER_THAN_JAVA = Pattern.compile("\\.(?!java\\b)[a-z]++(?:[:?]|$)");

  /** Generated code that has the source file of its target. */
  private static final Pattern FORWARDER =
      Pattern.compile("\\$\\$(?:Lambda|\\w*Synthetic|Nest\\$)|\\$adapted\\$");

  /** A namespace such as {@code ContainerService}, whose suffix is not Symfony's random one. */
  private static final Pattern CONTAINER_WORD =
      Pattern.compile("^Container[A-Z]?[a-z]++(?=[.\\\\])");

  private static final Pattern KOTLIN_LAMBDA = Pattern.compile("(?<=\\$lambda)-\\d++");

  /** The counters of Clojure, Groovy and F#, and hashes in the names of generated classes. */
  private static final Pattern MORE_NUMBERING =
      Pattern.compile(
          "__\\d++|(?<=\\$eval|_closure)\\d++|@\\d++(?:-\\d++)?|(?<=\\.invoke)Static$"
              + "|(?<=[_$])\\p{XDigit}{8,}+");

  /** Blocks, the class that Ruby prints since version 3.4, and the hashes of compiled templates. */
  private static final Pattern RUBY_CALL =
      Pattern.compile(
          "^(?:(?:block(?: \\(\\d++ levels\\))?|rescue|ensure) in ){0,9}(?:[A-Z][\\w:]*+[#.])?"
              + "|__-?_?\\d++_\\d++$");

  private static final Pattern PHP_GENERATED =
      Pattern.compile(
          "^Closure\\.|(?<=\\{closure)[:}].*|(?<=@anonymous).*(?=\\.)|(?<=_)\\p{XDigit}{16,}+");

  /** The hashes of symbols and crates, closures, and generic arguments. */
  private static final Pattern RUST_GENERATED =
      Pattern.compile(
          "::h\\p{XDigit}{16}$|\\[\\p{XDigit}++]|::<(?!impl ).*|::\\{[^:]*+|(?<=\\w)<.*>$");

  private static final Pattern NATIVE_GENERATED =
      Pattern.compile("\\$_\\d++|'lambda\\d*+'| const\\b|\\.(?:cold|isra|part|constprop)\\b.*");

  /** The ways in which Swift compiles a function, and the numbers of closures and blocks. */
  private static final Pattern APPLE_GENERATED =
      Pattern.compile(
          "(?:specialized|merged|@objc|partial apply for|.* specialization <.*> of) "
              + "|\\(\\d++\\) (?:await|suspend) resume partial function for "
              + "| #\\d++|^__\\d++|(?<=_block_invoke)[._\\d]++|\\.cold\\.\\d++");

  private static final Pattern LAMBDA =
      Pattern.compile(
          "lambda[$<(]|\\$lambda|\\$fn__|\\$anonfun|\\$\\$inlined|>b__|\\.func\\d|[{_]closure|\\$_\\d");

  private FrameNames() {}

  /** False if {@link #isGenerated} and {@link #looksGenerated} agree for certain. */
  static boolean mayOnlyLookGenerated(Frame frame) {
    return frame.function().contains("$$") || frame.function().startsWith("Container");
  }

  /** Whether the frame is in generated code, which the application's author did not name. */
  static boolean isGenerated(Frame frame) {
    String function = without(CONTAINER_WORD, frame.function());
    if (function.contains("$$")
        && OTHER_THAN_JAVA.matcher(frame.location()).find()
        && !FORWARDER.matcher(function).find()) {
      function = function.replaceAll("\\$++", "\\$");
    }
    return looksGenerated(function);
  }

  /** As {@link #isGenerated}, without its exceptions. {@link Fingerprint#version1Id} uses it. */
  static boolean looksGenerated(String function) {
    return GENERATED.matcher(function).find() || MORE_GENERATED.matcher(function).find();
  }

  /** The part of {@link #isGenerated} that {@link FormerGrouping} uses. It must not change. */
  static boolean wasGenerated(Frame frame) {
    return GENERATED.matcher(frame.function()).find();
  }

  static String of(Frame frame, Language language) {
    String function = frame.function();
    return switch (language) {
      case JVM, DOTNET ->
          without(MORE_NUMBERING, without(NUMBERING, without(KOTLIN_LAMBDA, function)));
      case NODE -> former(frame, Syntax.AT);
      case PYTHON -> former(frame, Syntax.PYTHON);
      case GO -> former(frame, Syntax.GO);
      case RUBY -> inFile(without(RUBY_CALL, function), frame.location());
      case PHP ->
          without(PHP_GENERATED, function.replace("->", ".").replace("::", ".").replace('\\', '.'));
      case RUST -> rust(frame);
      case NATIVE -> withoutSignature(function);
      case APPLE ->
          function.contains("::") ? withoutSignature(function) : without(APPLE_GENERATED, function);
    };
  }

  /** The name that {@link FormerGrouping} uses. It must not change. */
  static String former(Frame frame, Syntax syntax) {
    String function = frame.function();
    if (syntax == Syntax.PYTHON) {
      return inFile(function, frame.location());
    }
    if (syntax == Syntax.GO) {
      return GO_CLOSURE.matcher(without(NUMBERING, function)).replaceFirst("$1.$2.func");
    }
    return isNode(frame)
        ? inFile(without(NODE_CALL, function), frame.location())
        : without(NUMBERING, function);
  }

  static boolean isNode(Frame frame) {
    return NODE_LOCATION.matcher(frame.location()).find();
  }

  /** Whether the function is a lambda or top-level code, so that others can have the same name. */
  static boolean isAnonymous(Frame frame, Language language) {
    return switch (language) {
      case NODE, PYTHON, RUBY -> of(frame, language).startsWith("<");
      case JVM, DOTNET, GO, PHP, RUST, NATIVE -> LAMBDA.matcher(frame.function()).find();
      case APPLE ->
          frame.function().contains("closure") || frame.function().contains("_block_invoke");
    };
  }

  /** Removes the directory from a name such as {@code total (shop/cart.py)}. */
  static String withoutDirectory(String name) {
    return DIRECTORY.matcher(name).replaceFirst(" (");
  }

  /* The module path is omitted if the file is known, because only full debug information has it. */
  private static String rust(Frame frame) {
    String path = without(RUST_GENERATED, frame.function());
    if (frame.location().isEmpty()) {
      return path;
    }
    // Only its line distinguishes an async function that has no name from the others in its file,
    // or a panic that has no backtrace.
    return path.isEmpty() || path.startsWith("{")
        ? inFile(path.isEmpty() ? "" : "{closure}", frame.location())
            + frame.location().replaceFirst("^.*?\\.rs(:\\d++)?.*", "$1")
        : inFile(path.substring(path.lastIndexOf(':') + 1), frame.location());
  }

  /* Removes the parameters, template arguments and return type, which depend on the compiler. */
  private static String withoutSignature(String function) {
    StringBuilder name = new StringBuilder();
    int depth = 0;
    for (char letter : without(NATIVE_GENERATED, function).toCharArray()) {
      depth += "(<[{".indexOf(letter) >= 0 ? 1 : 0;
      if (depth == 0) {
        name.append(letter);
      }
      depth -= depth > 0 && ")>]}".indexOf(letter) >= 0 ? 1 : 0;
    }
    String bare = name.toString().replace("::::", "::").strip();
    return bare.substring(bare.lastIndexOf(' ') + 1);
  }

  private static String without(Pattern pattern, String text) {
    return pattern.matcher(text).replaceAll("");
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
