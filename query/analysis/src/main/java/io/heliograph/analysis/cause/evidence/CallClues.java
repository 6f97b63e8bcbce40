package io.heliograph.analysis.cause.evidence;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.analysis.cause.evidence.EdgeBlame.Side;
import io.heliograph.analysis.cause.sample.Instance;
import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Finds changes that lie between a caller and its target: time outside the server span, failures
 * that the target does not report, and calls that do not arrive.
 */
final class CallClues {

  /** Spans that have not been exported yet make a few of the latest calls look unanswered. */
  private static final double MISSING_SERVER_SPAN_SHARE_MIN = 0.5;

  /** A statement with fewer calls in the baseline is compared together with the other rare ones. */
  private static final int STATEMENT_CALLS_MIN = 5;

  private static final int NEW_CALL_FAILURES_MIN = 5;

  /** Each new kind of call is compared with a large part of the baseline. */
  private static final int NEW_ROUTES_MAX = 10;

  /** A call that belongs to no request may be a poll, which takes longer if there is less work. */
  private static final double POLL_STRENGTH_MAX = 0.5;

  /** The maximum number of ways to fail that are compared for one kind of call. */
  private static final int OUTCOMES_MAX = 10;

  /** Fewer affected calls may come from one instance by chance. */
  private static final int LOCAL_CALLS_MIN = 10;

  /** Each status code is compared with its own past, since some codes are normal. */
  private record Outcome(CallFailure failure, String statusCode) {
    static Optional<Outcome> of(SpanNode call, long usualNanos) {
      return CallFailure.of(call, usualNanos)
          .map(failure -> new Outcome(failure, call.span.detail().statusCode()));
    }
  }

  private final EdgeBlame times = new EdgeBlame();
  private final EdgeBlame failures = new EdgeBlame();
  private final List<Clue> clues = new ArrayList<>();
  private final ServiceConditions conditions;
  private final Exposure exposure;

  /** The callers and databases between which statements were recorded in the baseline. */
  private final Set<List<GraphNode>> queried = new HashSet<>();

  private CallClues(ServiceConditions conditions, Exposure exposure) {
    this.exposure = exposure;
    this.conditions = conditions;
  }

  static List<Clue> find(
      Compared<SpanNode> calls,
      CallTargets targets,
      ServiceConditions conditions,
      Exposure exposure) {
    CallClues found = new CallClues(conditions, exposure);
    // A producer waits for its broker, not for the consumer.
    var routes =
        calls.groupBy(call ->
            new CallRoute(
                call.operation(), call.isProducer() ? CallTargets.peer(call) : targets.of(call)));
    routes.forEach((route, routeCalls) -> {
      if (routeCalls.before().stream().anyMatch(call -> !call.statement().isEmpty())) {
        found.queried.add(List.of(route.caller(), route.target()));
      }
    });
    routes.forEach(found::compare);
    routes.entrySet().stream()
        .filter(route -> isNewAndFailing(route.getValue()))
        .limit(NEW_ROUTES_MAX)
        .forEach(route -> found.compareNew(route.getKey(), route.getValue().now(), calls.before()));
    found.clues.addAll(found.times.blamed());
    found.clues.addAll(found.failures.blamed());
    return found.clues;
  }

  private static boolean isNewAndFailing(Compared<SpanNode> calls) {
    return calls.before().isEmpty()
        && calls.now().stream().filter(call -> call.type().isFailed()).count()
            >= NEW_CALL_FAILURES_MIN;
  }

  /** A call that is new, such as one to a wrong address, is compared with its caller's others. */
  private void compareNew(CallRoute route, List<SpanNode> calls, List<SpanNode> baseline) {
    List<SpanNode> others =
        baseline.stream()
            .filter(call -> call.service().equals(route.operation().service()))
            .toList();
    if (!others.isEmpty()) {
      addFailures(route, new Compared<>(calls, others));
    }
  }

  /** A lock or a missing index affects some statements, so each is compared with its own past. */
  private void compare(CallRoute route, Compared<SpanNode> calls) {
    addMissingServerSpans(route, calls);
    Multiset<String> known = HashMultiset.create();
    calls.before().forEach(call -> known.add(call.statement()));
    calls
        .groupBy(
            call -> known.count(call.statement()) >= STATEMENT_CALLS_MIN ? call.statement() : "")
        .forEach((statement, own) -> {
          Compared<SpanNode> compared =
              own.before().isEmpty() ? new Compared<>(own.now(), calls.before()) : own;
          if (compared.hasBoth()) {
            addFailures(route, compared);
            compared
                .groupBy(CallClues::hasServerSpan)
                .forEach((hasServerSpan, group) -> addTimes(route, hasServerSpan, group));
          }
        });
  }

  static boolean hasServerSpan(SpanNode call) {
    return !call.isProducer() && call.callee().isPresent();
  }

  private void addTimes(CallRoute route, boolean hasServerSpan, Compared<SpanNode> calls) {
    if (!calls.hasBoth()) {
      return;
    }
    TimingShift shift = TimingShift.of(calls.map(call -> new Timing(call, transitNanos(call))));
    boolean mayPoll = !hasServerSpan && calls.now().stream().allMatch(SpanNode::isEntry);
    double blocking = hasServerSpan || mayPoll ? 0 : Waits.blockingStrength(calls, shift, exposure);
    double strength =
        Math.clamp(
            Clue.strength(shift.deviations()),
            blocking,
            mayPoll ? POLL_STRENGTH_MAX : Double.MAX_VALUE);
    if (strength == 0) {
      times.addUnchanged(route.caller(), route.target());
      return;
    }
    List<SpanNode> slow =
        calls.now().stream().filter(call -> transitNanos(call) > shift.slowNanos()).toList();
    Side side = Side.EITHER;
    if (hasServerSpan && isWaiting(slow, calls.before())) {
      // Requests that queue for a worker do not delay the calls that their service makes.
      side = Side.TARGET_UNLESS_REACHABLE;
    } else if (!hasServerSpan && !mayPoll && isWaiting(slow, calls.before())) {

      side =
          isConnecting(route, slow)
              ? Side.CALLER
              : isKnown(slow, calls) ? Side.TARGET : afterDeploy(route, Side.EITHER);
    }
    add(
        times,
        route,
        calls,
        slow.stream().filter(call -> transitNanos(call) > 2 * shift.slowNanos()).toList(),
        side,
        strength,
        () ->
            route
                .clue(0, route.slow(slow, hasServerSpan, shift), shift.affected())
                .adding(mayPoll ? 0 : shift.addedSeconds()));
  }

  /** Subtracts durations, not timestamps, so the offset between two clocks has no effect. */
  static long transitNanos(SpanNode call) {
    long nanos = call.span.durationNanos();
    for (SpanNode child : call.children) {
      nanos -=
          child.isEntry() && !call.isProducer() ? Math.min(nanos, child.span.durationNanos()) : 0;
    }
    return nanos;
  }

  private static boolean isWaiting(List<SpanNode> affected, List<SpanNode> baseline) {
    return !affected.isEmpty()
        && SpanNode.durationNanos(affected, 0.5)
            >= Waits.LONG_FACTOR * SpanNode.durationNanos(baseline, 0.75);
  }

  /** Whether calls get a connection, usually from the caller's pool, for statements that follow. */
  private boolean isConnecting(CallRoute route, List<SpanNode> calls) {
    return 2 * calls.stream().filter(CallFailure::lacksConnection).count() > calls.size()
        || (queried.contains(List.of(route.caller(), route.target()))
            && calls.stream().allMatch(call -> call.statement().isEmpty()));
  }

  private void addFailures(CallRoute route, Compared<SpanNode> calls) {
    failures.addUnchanged(route.caller(), route.target());
    if (calls.now().stream().noneMatch(call -> call.type().isFailed())) {
      return;
    }
    long usualNanos = (long) (Waits.LONG_FACTOR * SpanNode.durationNanos(calls.before(), 0.9));
    calls.now().stream()
        .flatMap(call -> Outcome.of(call, usualNanos).stream())
        .distinct()
        .limit(OUTCOMES_MAX)
        .forEach(outcome ->
            addFailure(
                route,
                calls,
                outcome.failure,
                call -> Outcome.of(call, usualNanos).equals(Optional.of(outcome))));
  }

  private void addFailure(
      CallRoute route, Compared<SpanNode> calls, CallFailure failure, Predicate<SpanNode> fails) {
    ShareShift shift = ShareShift.of(calls, call -> call, fails);
    double strength = Clue.strength(shift.deviations());
    if (strength > 0) {
      List<SpanNode> failed = calls.now().stream().filter(fails).toList();
      // A new version can break a known statement with its data or transactions.
      boolean isTargetsFault =
          failure.side == Side.TARGET
              && route.target().type() != GraphNode.Type.DATABASE
              && isKnown(failed, calls);
      boolean waitsForPool = isConnecting(route, failed) && isWaiting(failed, calls.before());
      add(
          failures,
          route,
          calls,
          failed,
          waitsForPool || failure == CallFailure.ABANDONED
              ? Side.CALLER
              : isTargetsFault ? Side.TARGET : afterDeploy(route, failure.side),
          strength,
          () ->
              route.clue(
                  0,
                  route.failed(failure, calls, failed, shift),
                  Affected.of(calls.now(), call -> call, fails)));
    }
  }

  /** Whether the baseline has the same calls, so that a deploy has not introduced them. */
  private static boolean isKnown(List<SpanNode> affected, Compared<SpanNode> calls) {
    String statement = affected.getFirst().statement();
    return calls.before().stream().anyMatch(call -> call.statement().equals(statement));
  }

  /** If exactly one end has a new version, that end has probably broken the calls. */
  private Side afterDeploy(CallRoute route, Side side) {
    boolean isCallerNew = conditions.hasNewVersion(route.caller());
    if (isCallerNew == conditions.hasNewVersion(route.target())) {
      return side;
    }
    return isCallerNew ? Side.CALLER : Side.TARGET;
  }

  /**
   * Adds a changed edge. The state of either end overrides the side that the calls suggest.
   *
   * @param affected those of the calls that clearly show the change
   */
  private void add(
      EdgeBlame edges,
      CallRoute route,
      Compared<SpanNode> calls,
      List<SpanNode> affected,
      Side side,
      double strength,
      Supplier<Clue> clue) {
    Optional<Explanation> condition =
        side == Side.CALLER ? Optional.empty() : conditions.of(route.target());
    edges.add(
        route.caller(),
        route.target(),
        isFromOneInstance(affected, calls.now())
            ? Side.CALLER
            : condition.isPresent() ? Side.TARGET : side,
        strength,
        () -> condition.map(clue.get()::after).orElseGet(clue));
  }

  /** Whether the caller's other instances make the same calls without the change. */
  private static boolean isFromOneInstance(List<SpanNode> affected, List<SpanNode> all) {
    Multiset<Instance> instances = HashMultiset.create();
    affected.forEach(call -> instances.add(call.type().instance()));
    return affected.size() >= LOCAL_CALLS_MIN
        && instances.elementSet().stream()
            .filter(instance -> instances.count(instance) >= 0.75 * affected.size())
            .anyMatch(instance ->
                2 * all.stream().filter(call -> call.type().instance().equals(instance)).count()
                    <= all.size());
  }

  private void addMissingServerSpans(CallRoute route, Compared<SpanNode> calls) {
    if (!route.target().isService() || route.target().equals(route.caller())) {
      return;
    }
    addSilence(route, calls, call -> call.callee().isEmpty(), MISSING_SERVER_SPAN_SHARE_MIN);
    // Some clients end the span of an aborted call without an error.
    addSilence(
        route,
        calls,
        call -> call.callee().isEmpty() && call.isFailedOrOverdue() && !call.type().isFailed(),
        0);
  }

  private void addSilence(
      CallRoute route,
      Compared<SpanNode> calls,
      Predicate<SpanNode> isUnanswered,
      double shareMin) {
    ShareShift shift = ShareShift.of(calls, call -> call, isUnanswered);
    double strength = Clue.strength(shift.deviations());
    if (strength > 0 && shift.now().value() - shift.before().value() >= shareMin) {
      Clue clue =
          route.clue(
              strength,
              route.unanswered(calls.now(), shift),
              Affected.of(calls.now(), call -> call, isUnanswered));
      clues.add(conditions.of(route.target()).map(clue::after).orElse(clue));
    }
  }
}
