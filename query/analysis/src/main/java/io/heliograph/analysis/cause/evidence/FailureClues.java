package io.heliograph.analysis.cause.evidence;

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
import java.util.stream.Stream;

/** Finds failures and exceptions that start in a service: no failed dependency explains them. */
final class FailureClues {

  /** The service may have handled an exception that failed no span. */
  private static final double EXCEPTION_WEIGHT = 0.8;

  /** The clients may be at fault. */
  private static final double REFUSAL_WEIGHT = 0.8;

  /** The share of the failed requests that must end with a call to a new version. */
  private static final double LAST_CALL_SHARE_MIN = 0.9;

  /** The maximum number of exception types per operation. */
  private static final int EXCEPTIONS_MAX = 10;

  private final UnreachableDependencies dependencies;
  private final ServiceConditions conditions;
  private final List<Clue> clues = new ArrayList<>();

  private FailureClues(UnreachableDependencies dependencies, ServiceConditions conditions) {
    this.conditions = conditions;
    this.dependencies = dependencies;
  }

  static List<Clue> find(
      Compared<ServiceRequest> requests,
      UnreachableDependencies dependencies,
      ServiceConditions conditions) {
    FailureClues found = new FailureClues(dependencies, conditions);
    requests
        .groupBy(request -> request.entry().operation())
        .forEach((operation, operationRequests) -> {
          String name = Wording.quoted(operation.name());
          found.addFailures(operation, name, operationRequests);
          found.addRefusals(operation, name, operationRequests);
          for (String exception :
              exceptions(spans(operationRequests.now().stream())).limit(EXCEPTIONS_MAX).toList()) {
            found.addExceptions(operation, name, exception, operationRequests);
          }
        });
    return found.clues;
  }

  private void addFailures(
      OperationName operation, String name, Compared<ServiceRequest> requests) {
    Predicate<ServiceRequest> fails =
        request -> originates(request, span -> span.type().isFailed());
    ShareShift shift = ShareShift.of(requests, ServiceRequest::entry, fails);
    double strength = Clue.strength(shift.deviations());
    if (strength > 0) {
      List<SpanNode> spans = spans(requests.now().stream().filter(fails)).toList();
      SpanErrors errors = SpanErrors.of(spans);
      String text =
          name
              + " fails with no failed dependency in "
              + Wording.shares(shift, "request")
              + errors.text();
      String change =
          Wording.brief(operation.name())
              + " fails"
              + errors.brief()
              + " "
              + Wording.inShare(shift, "request");
      clues.add(
          clue(
              operation,
              strength,
              Clue.text(Evidence.Kind.KIND_FAILURE, text, change),
              errors,
              requests.now(),
              fails));
    }
  }

  private void addExceptions(
      OperationName operation, String name, String exception, Compared<ServiceRequest> requests) {
    Predicate<ServiceRequest> raises =
        request -> originates(request, span -> span.type().exception().equals(exception));
    ShareShift shift = ShareShift.of(requests, ServiceRequest::entry, raises);
    double strength = EXCEPTION_WEIGHT * Clue.strength(shift.deviations());
    if (strength > 0) {
      List<SpanNode> spans =
          spans(requests.now().stream().filter(raises))
              .filter(span -> span.type().exception().equals(exception))
              .toList();
      SpanErrors errors = SpanErrors.of(spans);
      String error = errors.error().isEmpty() ? exception : errors.error();
      String change =
          Wording.brief(operation.name())
              + " raises "
              + Wording.quoted(error)
              + " "
              + Wording.inShare(shift, "request");
      String text =
          name + " raises " + Wording.quoted(error) + " in " + Wording.shares(shift, "request");
      clues.add(
          clue(
              operation,
              strength,
              Clue.text(Evidence.Kind.KIND_FAILURE, text, change),
              errors,
              requests.now(),
              raises));
    }
  }

  private static boolean originates(ServiceRequest request, Predicate<SpanNode> hasProblem) {
    for (SpanNode span : request.spans()) {
      if (hasProblem.test(span) && !CallFailure.isInterrupted(span)) {
        return !request.hasFailedDependency();
      }
    }
    return false;
  }

  private Clue clue(
      OperationName operation,
      double strength,
      Clue.Text text,
      SpanErrors errors,
      List<ServiceRequest> requests,
      Predicate<ServiceRequest> fails) {
    Clue clue =
        Clue.ofSpans(
            operation,
            strength,
            text.with(evidence -> evidence.setMessage(errors.message())),
            Affected.of(requests, ServiceRequest::entry, fails));
    Clue blamed = dependencies.blame(clue, errors.message());
    if (!blamed.suspect().equals(clue.suspect()) || conditions.hasNewVersion(clue.suspect())) {
      return blamed;
    }
    return deployedCallee(requests.stream().filter(fails).toList())
        .map(callee ->
            clue.against(callee)
                .after(
                    new Explanation(
                        operation.service() + " fails after a response of " + callee.name(),
                        "after " + operation.service() + " calls it, " + clue.change())))
        .orElse(clue);
  }

  /** A new version can break its callers with a response that reports success. */
  private Optional<GraphNode> deployedCallee(List<ServiceRequest> failed) {
    Multiset<GraphNode> last = TreeMultiset.create();
    for (ServiceRequest request : failed) {
      request.calls().stream()
          .max(Comparator.comparingLong(call -> call.span.startUnixNanos()))
          .filter(call -> !call.isProducer())
          .flatMap(SpanNode::callee)
          .ifPresent(callee -> last.add(Clue.service(callee.service())));
    }
    return last.elementSet().stream()
        .filter(callee ->
            last.count(callee) >= LAST_CALL_SHARE_MIN * failed.size()
                && conditions.hasNewVersion(callee))
        .findFirst();
  }

  /** No client span reports the refusals of a service whose callers send no spans. */
  private void addRefusals(
      OperationName operation, String name, Compared<ServiceRequest> requests) {
    Predicate<ServiceRequest> refuses =
        request ->
            !request.entry().type().isFailed()
                && !CallFailure.isInterrupted(request.entry())
                && !request.entry().span.detail().statusCode().isEmpty()
                && !request.hasFailedDependency();
    ShareShift shift = ShareShift.of(requests, ServiceRequest::entry, refuses);
    double strength = REFUSAL_WEIGHT * Clue.strength(shift.deviations());
    if (strength > 0) {
      SpanErrors errors =
          SpanErrors.of(
              requests.now().stream().filter(refuses).map(ServiceRequest::entry).toList());
      String refused = " is refused" + errors.brief() + " ";
      Clue.Text text =
          Clue.text(
              Evidence.Kind.KIND_FAILURE,
              name + refused + "in " + Wording.shares(shift, "request"),
              Wording.brief(operation.name()) + refused + Wording.inShare(shift, "request"));
      clues.add(
          Clue.ofSpans(
              operation,
              strength,
              text,
              Affected.of(requests.now(), ServiceRequest::entry, refuses)));
    }
  }

  private static Stream<SpanNode> spans(Stream<ServiceRequest> requests) {
    return requests.flatMap(request -> request.spans().stream());
  }

  /** The distinct exception types, most frequent first. */
  private static Stream<String> exceptions(Stream<SpanNode> spans) {
    Multiset<String> counts = TreeMultiset.create();
    spans.map(span -> span.type().exception()).filter(type -> !type.isEmpty()).forEach(counts::add);
    return Multisets.copyHighestCountFirst(counts).elementSet().stream();
  }
}
