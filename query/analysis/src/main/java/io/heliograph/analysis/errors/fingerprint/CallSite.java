package io.heliograph.analysis.errors.fingerprint;

import io.heliograph.analysis.errors.fingerprint.Calls.Call;
import io.heliograph.analysis.errors.fingerprint.Calls.Kind;
import io.heliograph.exceptions.StackTrace;
import io.heliograph.exceptions.Symbols;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where an exception comes from, and how much of its message is needed to identify its group.
 * Immutable.
 *
 * @param frames see {@link Fingerprint#frames}
 * @param isThrowSite see {@link Fingerprint#isThrowSite}
 * @param trail see {@link Fingerprint#trail}
 * @param thrower the innermost frames of the libraries, which stand in for a message without words
 */
record CallSite(
    List<String> frames,
    boolean isThrowSite,
    List<String> trail,
    MessageUse messageUse,
    String thrower) {

  enum MessageUse {
    NONE,
    /** The kind of a Go runtime error. */
    RUNTIME_ERROR,
    /** The first words, which give the kind of a Rust panic. */
    START,
    ALL
  }

  static final CallSite UNKNOWN = new CallSite(List.of(), false, List.of(), MessageUse.ALL, "");

  private static final int START_WORDS = 3;

  /** The types with which runtimes report many kinds of failure. */
  private static final Pattern GENERAL_TYPE =
      Pattern.compile("(?:IO|Socket)?(?:Exception|Error)|OSError");

  static CallSite of(
      StackTrace trace, String type, GroupingRules rules, Predicate<StackTrace.Frame> isGenerated) {
    Calls calls = Calls.of(trace, rules, isGenerated);
    Ownership own = Ownership.of(calls, type);
    boolean isPanic = Calls.isPanic(trace);
    // The trace of a Go or Rust error shows where it was recorded or converted.
    boolean isRecorded =
        !isPanic && (calls.language() == Language.GO || calls.language() == Language.RUST);
    List<Call> inner =
        calls.list().stream().takeWhile(call -> !own.calls().contains(call)).toList();
    List<Call> libraries = inner.stream().filter(call -> call.kind() != Kind.RUNTIME).toList();
    MessageUse use = MessageUse.ALL;
    if (isPanic && calls.language() == Language.RUST && !own.calls().isEmpty()) {
      use = MessageUse.START;
    } else if (!isRecorded && locates(own, calls.language(), type, inner)) {
      use = isPanic ? MessageUse.RUNTIME_ERROR : MessageUse.NONE;
    }
    List<Call> trail =
        Ownership.innermost(
            calls.list().stream()
                .filter(call -> call.kind() == Kind.UNKNOWN || call.kind() == Kind.APPLICATION)
                .toList());
    return new CallSite(
        own.calls().stream().map(Call::name).toList(),
        !isRecorded && !trail.isEmpty(),
        trail.stream().map(call -> FrameNames.withoutDirectory(call.name())).toList(),
        use,
        Ownership.innermost(libraries).stream().map(Call::name).collect(Collectors.joining("\n")));
  }

  /**
   * Whether the type and the application's calls identify the fault, because no library threw it.
   *
   * @param inner the calls between the application and the throw
   */
  private static boolean locates(Ownership own, Language language, String type, List<Call> inner) {
    if (own.isUncertain() || own.calls().isEmpty()) {
      return false;
    }
    StackTrace.Frame frame = own.calls().getFirst().frame();
    if (FrameNames.isAnonymous(frame, language)) {
      return false;
    }
    if (language == Language.NATIVE) {
      // The frames of a library disappear when it is inlined, so only the type shows the thrower.
      return List.of("", "std", own.calls().getFirst().owner()).contains(language.owner(type))
          && !type.endsWith("system_error");
    }
    if (inner.stream().anyMatch(call -> call.kind() != Kind.RUNTIME)) {
      return false;
    }
    boolean isGeneral = GENERAL_TYPE.matcher(Heading.simple(type)).matches();
    // Extensions in C have no frames in Python, and count as built-in functions in PHP and Ruby.
    boolean isFromExtension =
        switch (language) {
          case PYTHON -> inner.isEmpty() && !isRaise(frame) && (isGeneral || type.contains("."));
          case PHP -> !inner.isEmpty() && !type.endsWith("Error");
          case RUBY -> !inner.isEmpty() && type.contains("::");
          case JVM, DOTNET, NODE, GO, RUST, NATIVE, APPLE -> false;
        };
    return !isFromExtension && (inner.isEmpty() || !isGeneral);
  }

  private static boolean isRaise(StackTrace.Frame frame) {
    return frame.source().isEmpty() || frame.source().startsWith("raise");
  }

  /**
   * Applies one version of the rules.
   *
   * @param version1Id empty to apply version 1
   * @param version2Id empty to apply version 1 or 2
   */
  Fingerprint fingerprint(ParsedException exception, String version1Id, String version2Id) {
    String type = version2Id.isEmpty() ? exception.type() : Symbols.readableType(exception.type());
    boolean isCustom = !exception.customKey().isEmpty();
    boolean isGoError = !version1Id.isEmpty() && !isThrowSite && GoError.isType(exception.type());
    String cause = isGoError ? GoError.cause(exception) : "";
    // One unwrap can fail for several causes, which the first words of its panic do not show.
    String sources =
        messageUse == MessageUse.START && !version2Id.isEmpty()
            ? RustError.sources(exception.words())
            : "";
    String id;
    if (isCustom) {
      id = Fingerprint.id(Fingerprinter.ATTRIBUTE, List.of(), exception.customKey());
    } else if (cause.contains(" ")) {
      // A single word is too little to do without the type.
      id = Fingerprint.id(GoError.PLAIN_TYPE, frames, cause);
    } else {
      id = Fingerprint.id(type.replace('\\', '.'), frames, discriminator(exception) + sources);
    }
    return new Fingerprint(
        id,
        type,
        frames,
        isThrowSite,
        trail,
        isCustom,
        exception.former().id(),
        version1Id,
        isGoError ? cause : rustCause(exception),
        version2Id);
  }

  /* In a trace, the recording with an error's sources covers those that have only its message. */
  private String rustCause(ParsedException exception) {
    return isThrowSite || exception.earlier() == null
        ? ""
        : RustError.withoutSeparator(exception.words());
  }

  private String discriminator(ParsedException exception) {
    return switch (messageUse) {
      case NONE -> "";
      case RUNTIME_ERROR -> MessageMask.runtimeError(exception.message());
      case START ->
          Arrays.stream(exception.words().split(" ", -1))
              .limit(START_WORDS)
              .collect(Collectors.joining(" "));
      case ALL -> exception.words().isEmpty() ? thrower : exception.words();
    };
  }
}
