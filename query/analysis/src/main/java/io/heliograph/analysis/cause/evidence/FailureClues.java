package io.heliograph.analysis.cause.evidence;

import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.TreeMultiset;
import io.heliograph.api.v1.Evidence;
import io.heliograph.tracestore.red.GraphNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds failures and exceptions that start in a service: no failed dependency explains them. */
final class FailureClues {

  /** If no span fails, the service may have handled the error, or its clients may be at fault. */
  private static final double HANDLED_WEIGHT = 0.8;

  /** The share of the failed requests that must end with a call to a new version. */
  private static final double LAST_CALL_SHARE_MIN = 0.9;

  /** The maximum number of exception types per operation. */
  private static final int EXCEPTIONS_MAX = 10;

  private final List<ServiceRequest> all;
  private final UnreachableDependencies dependencies;
  private final ServiceConditions conditions;
  private final List<Clue> clues = new ArrayList<>();

  private FailureClues(
      List<ServiceRequest> all,
      UnreachableDependencies dependencies,
      ServiceConditions conditions) {
    this.all = all;
    this.conditions = conditions;
    this.dependencies = dependencies;
  }

  static List<Clue> find(
      Compared<ServiceRequest> requests,
      UnreachableDependencies dependencies,
      ServiceConditions conditions) {
    FailureClues found = new FailureClues(requests.now(), dependencies, conditions);
    requests.groupBy(request -> request.entry().operation()).values().forEach(found::compare);
    return found.clues;
  }

  private void compare(Compared<ServiceRequest> requests) {
    add(requests, " fails", 1, span -> span.type().isFailed());
    // No client span reports the rejections of a service whose callers send no spans.
    add(
        requests,
        " is refused",
        HANDLED_WEIGHT,
        span ->
            span.isEntry()
                && !span.type().isFailed()
                && !span.span.detail().statusCode().isEmpty());
    Multiset<String> types = TreeMultiset.create();
    requests.now().forEach(one -> one.spans().forEach(span -> types.add(span.type().exception())));
    types.setCount("", 0);
    for (String type :
        Iterables.limit(Multisets.copyHighestCountFirst(types).elementSet(), EXCEPTIONS_MAX)) {
      add(
          requests,
          " raises an exception",
          HANDLED_WEIGHT,
          span -> span.type().exception().equals(type));
    }
  }

  private void add(
      Compared<ServiceRequest> requests, String verb, double weight, Predicate<SpanNode> test) {
    Predicate<ServiceRequest> fails = request -> originates(request, test);
    ShareShift shift = ShareShift.of(requests, ServiceRequest::entry, fails);
    double strength = weight * Clue.strength(shift.deviations());
    if (strength > 0) {
      List<ServiceRequest> failed = requests.now().stream().filter(fails).toList();
      OperationName operation = failed.getFirst().entry().operation();
      List<SpanNode> spans = failed.stream().flatMap(one -> one.spans().stream()).toList();
      // The exception of a failed request may be on a span that has not failed itself.
      SpanErrors errors = SpanErrors.of(weight == 1 ? spans : spans.stream().filter(test).toList());
      String start = Wording.brief(operation.name()) + verb;
      String sentence = start + " with no failed dependency in " + Wording.shares(shift, "request");
      String change = start + errors.brief() + " " + Wording.inShare(shift, "request");
      Clue.Text text = Clue.text(Evidence.Kind.KIND_FAILURE, sentence + errors.text(), change);
      text.evidence().setMessage(errors.message());
      Affected affected = Affected.of(requests.now(), ServiceRequest::entry, fails);
      clues.add(blame(Clue.ofSpans(operation, strength, text, affected), failed, fails));
    }
  }

  private Clue blame(Clue clue, List<ServiceRequest> failed, Predicate<ServiceRequest> fails) {
    Clue blamed = dependencies.blame(clue, clue.evidence().getMessage());
    if (!blamed.suspect().equals(clue.suspect()) || conditions.hasNewVersion(clue.suspect())) {
      return blamed;
    }
    String service = clue.suspect().name();
    Explanation explanation =
        new Explanation(
            service + " fails after its response",
            "after " + service + " calls it, " + clue.change());
    return deployedCallee(failed)
        .filter(callee -> followCallsTo(callee, withSameError(clue, fails)))
        .map(clue.after(explanation)::against)
        .orElse(clue);
  }

  /** The requests to any operation of the clue's service that failed with the clue's message. */
  private List<ServiceRequest> withSameError(Clue clue, Predicate<ServiceRequest> fails) {
    return all.stream()
        .filter(request -> request.entry().service().equals(clue.suspect().name()))
        .filter(fails)
        .filter(request ->
            SpanErrors.of(request.spans()).message().equals(clue.evidence().getMessage()))
        .toList();
  }

  static boolean originates(ServiceRequest request, Predicate<SpanNode> hasProblem) {
    for (SpanNode span : request.spans()) {
      if (hasProblem.test(span) && !CallFailure.isInterrupted(span)) {
        return !request.hasFailedDependency();
      }
    }
    return false;
  }

  /**
   * A new version can break its callers with a response that reports success. In a large fleet,
   * some callee is often being deployed by chance. It is not the cause if the error also follows
   * its old version, or occurs in an operation that does not call it.
   */
  private Optional<GraphNode> deployedCallee(List<ServiceRequest> failed) {
    return failed.stream()
        .flatMap(request -> lastCalleeIfNew(request).stream())
        .distinct()
        .filter(callee -> followCallsTo(callee, failed))
        .findFirst();
  }

  private boolean followCallsTo(GraphNode callee, List<ServiceRequest> failed) {
    return failed.stream()
            .flatMap(one -> lastCalleeIfNew(one).stream())
            .filter(callee::equals)
            .count()
        >= LAST_CALL_SHARE_MIN * failed.size();
  }

  private Optional<GraphNode> lastCalleeIfNew(ServiceRequest request) {
    return request.calls().stream()
        .max(Comparator.comparingLong(call -> call.span.startUnixNanos()))
        .filter(call -> !call.isProducer())
        .flatMap(SpanNode::callee)
        .filter(conditions::isOfNewVersion)
        .map(callee -> Clue.service(callee.service()));
  }
}
