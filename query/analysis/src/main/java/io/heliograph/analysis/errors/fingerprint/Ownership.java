package io.heliograph.analysis.errors.fingerprint;

import io.heliograph.analysis.errors.fingerprint.Calls.Call;
import io.heliograph.analysis.errors.fingerprint.Calls.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The calls of a trace that are, or may be, the application's. Code is excluded only on evidence
 * that it is a library. Without evidence every owner has its innermost calls here, so that an
 * unknown library cannot hide the application behind it. Immutable.
 *
 * @param calls the most specific first
 * @param isUncertain whether the exception may come from a library although the calls include the
 *     one that threw it
 */
record Ownership(List<Call> calls, boolean isUncertain) {

  /** One call would merge all callers of a helper; many would split a group at any refactoring. */
  private static final int CALLS_PER_OWNER = 3;

  private static final int OWNERS_MAX = 6;

  private static final Pattern MAIN = Pattern.compile("(?:\\.|::)_?[Mm]ain$|\\.<Main>\\$$");
  private static final Pattern REFLECTION =
      Pattern.compile("\\.(?:reflect|Reflection)\\.|\\.invoke\\.");

  /** Event loops, which call drivers as often as applications. */
  private static final Pattern EVENT_LOOP = Pattern.compile("io\\.netty|reactor");

  /** The namespace of the application in the project templates of PHP's frameworks. */
  private static final String PHP_APPLICATION = "App";

  /**
   * @param type the type of the root cause
   */
  static Ownership of(Calls trace, String type) {
    List<Call> named = trace.of(Kind.APPLICATION);
    if (!named.isEmpty()) {
      return new Ownership(innermost(named), false);
    }
    if (trace.hasPaths()) {
      return byPaths(trace);
    }
    return trace.of(Kind.UNKNOWN).isEmpty() ? new Ownership(List.of(), true) : byNames(trace, type);
  }

  /** The innermost calls of each owner, in the order of the trace. */
  static List<Call> innermost(List<Call> calls) {
    Map<String, List<String>> names = new LinkedHashMap<>();
    List<Call> kept = new ArrayList<>();
    for (Call call : calls) {
      if (names.size() < OWNERS_MAX || names.containsKey(call.owner())) {
        List<String> known = names.computeIfAbsent(call.owner(), _ -> new ArrayList<>());
        if (known.size() < CALLS_PER_OWNER && !known.contains(call.name())) {
          known.add(call.name());
          kept.add(call);
        }
      }
    }
    return kept;
  }

  private static Ownership byPaths(Calls trace) {
    List<Call> own = trace.of(Kind.UNKNOWN);
    List<Call> installed = trace.of(Kind.LIBRARY);
    // The application may be an installed package too, with at most its launcher elsewhere.
    if (!installed.isEmpty() && own.stream().allMatch(Ownership::isLauncher)) {
      return new Ownership(innermost(installed), true);
    }
    List<Call> calls = new ArrayList<>(innermost(own));
    if (installed.isEmpty() && calls.size() == CALLS_PER_OWNER) {
      callerOfSubtree(calls, own).ifPresent(calls::add);
    }
    return new Ownership(calls, false);
  }

  private static boolean isLauncher(Call call) {
    return call.frame().function().equals("<module>")
        || Calls.directory(call.frame()).endsWith("/bin");
  }

  /*
   * Libraries can be copied beside the application, as in AWS Lambda. If the innermost calls are
   * all below the directory of a caller, they may be such a library.
   */
  private static Optional<Call> callerOfSubtree(List<Call> innermost, List<Call> own) {
    return own.stream()
        .filter(caller -> {
          String directory = Calls.directory(caller.frame()) + "/";
          return innermost.stream()
              .allMatch(call -> Calls.directory(call.frame()).startsWith(directory));
        })
        .findFirst();
  }

  private static Ownership byNames(Calls trace, String type) {
    Map<String, List<Call>> owners =
        trace.of(Kind.UNKNOWN).stream()
            .collect(Collectors.groupingBy(Call::owner, LinkedHashMap::new, Collectors.toList()));
    List<List<Call>> candidates = new ArrayList<>(owners.values());
    Optional<String> application = application(trace);
    if (application.isPresent()) {
      candidates.removeIf(calls ->
          !calls.getFirst().owner().equals(application.get()) && !isCallback(calls, trace));
    } else if (trace.language() == Language.DOTNET
        && candidates.stream().anyMatch(Ownership::hasLocalSource)) {
      // Published libraries have no source paths, or deterministic ones.
      while (!hasLocalSource(candidates.getFirst())) {
        candidates.removeFirst();
      }
    }
    List<Call> first = candidates.getFirst();
    String owner = first.getFirst().owner();
    boolean declaresType =
        application.isEmpty()
            && !owner.isEmpty()
            && (trace.language().owner(type).equals(owner)
                || (trace.language() == Language.PHP && type.startsWith(owner)))
            && !isCallback(first, trace);
    if (!declaresType || candidates.size() == 1) {
      return new Ownership(
          innermostOfAll(candidates), declaresType && mayBeDriverThread(first, trace));
    }
    // Probably a library. The call into it is more stable than its internals, and would still
    // distinguish the handlers of an application.
    List<Call> callers = innermostOfAll(candidates.subList(1, candidates.size()));
    return new Ownership(
        Stream.concat(callers.stream(), Stream.of(first.getLast())).toList(), true);
  }

  private static List<Call> innermostOfAll(List<List<Call>> owners) {
    return innermost(owners.stream().flatMap(List::stream).toList());
  }

  /** The owner of the entry point. A launcher's main function is outside of the application's. */
  private static Optional<String> application(Calls trace) {
    return trace.of(Kind.UNKNOWN).stream()
        .filter(call ->
            trace.language() == Language.PHP
                ? call.owner().equals(PHP_APPLICATION)
                : MAIN.matcher(call.name()).find() && isInPackage(call, trace.language()))
        .map(Call::owner)
        .findFirst();
  }

  /* A main function outside of any package says nothing about the packages that it calls. */
  private static boolean isInPackage(Call main, Language language) {
    return !main.owner().isEmpty()
        && !(language == Language.DOTNET && main.owner().equals("Program"));
  }

  private static boolean hasLocalSource(List<Call> calls) {
    return calls.stream()
        .map(call -> call.frame().location())
        .anyMatch(location -> !location.isEmpty() && !location.startsWith("/_"));
  }

  /** Whether an owner is entered through a lambda or by reflection, as handlers usually are. */
  private static boolean isCallback(List<Call> calls, Calls trace) {
    List<Call> callers = callers(calls, trace);
    return FrameNames.isAnonymous(calls.getLast().frame(), trace.language())
        || (!callers.isEmpty() && REFLECTION.matcher(callers.getFirst().name()).find());
  }

  /** Whether only a thread or an event loop calls the owner, so that the application is absent. */
  private static boolean mayBeDriverThread(List<Call> calls, Calls trace) {
    List<Call> callers = callers(calls, trace);
    return (trace.language() == Language.DOTNET ? !hasLocalSource(calls) : !callers.isEmpty())
        && callers.stream()
            .allMatch(
                call -> call.kind() == Kind.RUNTIME || EVENT_LOOP.matcher(call.owner()).matches());
  }

  private static List<Call> callers(List<Call> calls, Calls trace) {
    return trace.list().subList(trace.list().lastIndexOf(calls.getLast()) + 1, trace.list().size());
  }
}
