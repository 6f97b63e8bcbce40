package io.heliograph.analysis.errors.fingerprint;

import io.heliograph.exceptions.StackTrace;
import io.heliograph.exceptions.StackTrace.Frame;
import io.heliograph.exceptions.StackTrace.Syntax;
import io.heliograph.exceptions.StackTrace.Thrown;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The calls that led to an exception's root cause, each with what it shows by itself about its
 * origin. Immutable.
 *
 * @param list from the throw to the entry point, without generated code
 * @param hasPaths whether paths distinguish the application from installed libraries
 */
record Calls(Language language, boolean hasPaths, List<Call> list) {

  enum Kind {
    RUNTIME,
    LIBRARY,
    /** The application, or a library that is not recognized by its name or path. */
    UNKNOWN,
    /** In one of the tenant's packages. */
    APPLICATION
  }

  /**
   * @param name the same in all builds; see {@link FrameNames}
   * @param owner the library or application that the call is in, as far as the frame shows it
   */
  record Call(Frame frame, String name, String owner, Kind kind) {}

  /** Bounds the work for a deep recursion. */
  private static final int FRAMES_MAX = 1_000;

  /** A longer name or path is cut, which bounds the backtracking of patterns. */
  private static final int TEXT_LENGTH_MAX = 1_000;

  /** The frames up to these belong to the code that raises or records a panic or an exception. */
  private static final Pattern RAISE =
      Pattern.compile(
          "^panic$|^core(?:\\[\\w++])?::panicking::|rust_begin_unwind|panic_with_hook|::begin_panic"
              + "|^_++(?:wrap___)?cxa_(?:re)?throw");

  /** The directories that show where the application is installed. */
  private static final Pattern BESIDE_APPLICATION =
      Pattern.compile("[/\\\\](?:node_modules|vendor|\\.?venv)[/\\\\]");

  /** The places of installed programs in the Filesystem Hierarchy Standard and in containers. */
  private static final Pattern INSTALL_DIRECTORY =
      Pattern.compile(
          "(?:/(?:srv|opt|home|var(?:/www|/lib)?|usr/(?:src|local|share)))?/[^/]++|\\.|.*/current");

  private static final Pattern SEPARATOR = Pattern.compile("::|->|[./\\\\#$<>&@]");

  static Calls of(StackTrace trace, GroupingRules rules, Predicate<Frame> isGenerated) {
    Language language = Language.of(trace);
    List<List<Frame>> chain = chain(trace, isGenerated);
    List<Frame> all = chain.stream().flatMap(List::stream).toList();
    boolean hasPaths = hasPaths(trace, language, all);
    Set<String> roots = installDirectories(all);
    List<String> packages = rules.applicationPackages().stream().map(Calls::segments).toList();
    List<Call> calls = new ArrayList<>();
    Map<String, Integer> firstThrown = new HashMap<>();
    for (int index = 0; index < chain.size(); index++) {
      for (Frame frame : chain.get(index)) {
        Call call = call(frame, language, hasPaths, roots, packages);
        // The frames of a wrapper add only the owners that its cause lacks, as on another thread.
        int first = firstThrown.merge(call.kind + call.owner, index, Math::min);
        if (calls.size() < FRAMES_MAX && (first == index || language.growsWhilePropagating())) {
          calls.add(call);
        }
      }
    }
    return new Calls(language, hasPaths, List.copyOf(calls));
  }

  static boolean isPanic(StackTrace trace) {
    Thrown thrown = trace.chain().getFirst();
    return switch (trace.syntax()) {
      case GO ->
          lastRaise(thrown.frames()) >= 0
              || thrown.heading().contains("panic: ")
              || thrown.heading().contains("panic serving ");
      case RUST -> lastRaise(thrown.frames()) >= 0 || thrown.heading().contains(" panicked at ");
      case RUST_PANIC -> true;
      case AT, PYTHON, RUBY, PHP, NATIVE, LOCALIZED_DOTNET, BROWSER, APPLE, DEMANGLED -> false;
    };
  }

  private static List<List<Frame>> chain(StackTrace trace, Predicate<Frame> isGenerated) {
    return trace.chain().stream()
        .skip(trace.rootIndex())
        .map(Thrown::frames)
        .map(frames ->
            frames.stream()
                .skip(raisingFrames(frames, trace.syntax()))
                .distinct()
                .limit(FRAMES_MAX)
                .map(Calls::bounded)
                .filter(isGenerated.negate())
                .toList())
        .map(frames -> trace.syntax() == Syntax.RUST ? withoutBareClosures(frames) : frames)
        .toList();
  }

  /* With line tables only, Rust names a closure without its function, which is among its callers. */
  private static List<Frame> withoutBareClosures(List<Frame> frames) {
    return frames.stream().allMatch(one -> one.isLibrary() || one.function().startsWith("{"))
        ? frames
        : frames.stream().filter(one -> !one.function().startsWith("{closure")).toList();
  }

  /** The number of innermost frames that only raise or report the exception. */
  private static int raisingFrames(List<Frame> frames, Syntax syntax) {
    return switch (syntax) {
      case GO, RUST, NATIVE, DEMANGLED -> lastRaise(frames) + 1;
      // A crash reporter runs in a signal handler.
      case APPLE ->
          Math.max(
                  lastRaise(frames),
                  frames.stream().map(Frame::function).toList().lastIndexOf("_sigtramp"))
              + 1;
      case AT, PYTHON, RUBY, PHP, LOCALIZED_DOTNET, BROWSER, RUST_PANIC -> 0;
    };
  }

  private static int lastRaise(List<Frame> frames) {
    int index = frames.size() - 1;
    while (index >= 0 && !RAISE.matcher(frames.get(index).function()).find()) {
      index--;
    }
    return index;
  }

  private static Frame bounded(Frame frame) {
    String function = frame.function();
    String location = frame.location();
    return new Frame(
        function.substring(0, Math.min(TEXT_LENGTH_MAX, function.length())),
        location.substring(Math.max(0, location.length() - TEXT_LENGTH_MAX)),
        frame.source(),
        frame.isLibrary());
  }

  private static boolean hasPaths(StackTrace trace, Language language, List<Frame> frames) {
    return switch (language) {
      case JVM, DOTNET, NATIVE -> false;
      case NODE, PYTHON, GO, RUBY, APPLE -> true;
      case PHP -> trace.syntax() == Syntax.PHP;
      case RUST -> frames.stream().allMatch(one -> one.isLibrary() || !one.location().isEmpty());
    };
  }

  private static Call call(
      Frame frame, Language language, boolean hasPaths, Set<String> roots, List<String> packages) {
    String name = FrameNames.of(frame, language);
    if (roots.contains(directory(frame)) || INSTALL_DIRECTORY.matcher(directory(frame)).matches()) {
      name = FrameNames.withoutDirectory(name);
    }
    if (!packages.isEmpty() && isIn(packages, frame)) {
      return new Call(frame, name, "", Kind.APPLICATION);
    }
    if (language.isRuntime(frame)) {
      return new Call(frame, name, "", Kind.RUNTIME);
    }
    String owner = hasPaths ? Language.installedPackage(frame) : language.owner(name);
    if (language.isLibrary(frame)) {
      return new Call(frame, name, owner, Kind.LIBRARY);
    }
    // An app's frameworks can be libraries, so each image is an owner.
    String image = language == Language.APPLE ? frame.location() : "";
    return new Call(frame, name, hasPaths ? image : owner, Kind.UNKNOWN);
  }

  private static boolean isIn(List<String> packages, Frame frame) {
    String function = segments(frame.function());
    String directory = segments(directory(frame));
    // A virtual environment can be inside a directory that is named after the application.
    String installed = segments(Language.installedPackage(frame));
    return packages.stream()
        .anyMatch(name ->
            function.startsWith(name)
                || (directory.contains(name)
                    && (!frame.isLibrary()
                        || (installed.length() > 1 && name.startsWith(installed)))));
  }

  /** Turns {@code Shop\Cart} and {@code Shop::Cart} into {@code /Shop/Cart/}. */
  private static String segments(String name) {
    return SEPARATOR
        .splitAsStream(name)
        .filter(segment -> !segment.isEmpty())
        .map(segment -> segment + "/")
        .collect(Collectors.joining("", "/", ""));
  }

  /** The directories whose names depend on the deployment: of the main script and its libraries. */
  private static Set<String> installDirectories(List<Frame> frames) {
    Set<String> roots = new HashSet<>();
    for (Frame frame : frames) {
      Matcher beside = BESIDE_APPLICATION.matcher(frame.location());
      if (beside.find()) {
        roots.add(withoutScheme(frame.location().substring(0, beside.start())));
      }
    }
    frames.reversed().stream()
        .filter(frame -> !frame.isLibrary())
        .limit(1)
        .filter(
            frame -> Set.of("<module>", "<main>", "Object.<anonymous>").contains(frame.function()))
        .forEach(frame -> roots.add(directory(frame)));
    return roots;
  }

  static String directory(Frame frame) {
    String path = withoutScheme(frame.location());
    return path.substring(0, Math.max(0, Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\'))));
  }

  private static String withoutScheme(String path) {
    return path.startsWith("file://") ? path.substring("file://".length()) : path;
  }

  List<Call> of(Kind kind) {
    return list.stream().filter(call -> call.kind == kind).toList();
  }
}
