package io.heliograph.analysis.cause.evidence;

import com.google.common.collect.Multiset;
import com.google.common.collect.Multisets;
import com.google.common.collect.TreeMultiset;
import io.heliograph.api.v1.Evidence;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds failures and exceptions that start in a service: no failed dependency explains them. */
final class FailureClues {

  /** The service may have handled an exception that failed no span. */
  private static final double EXCEPTION_WEIGHT = 0.8;

  /** The maximum number of exception types per operation. */
  private static final int EXCEPTIONS_MAX = 10;

  private FailureClues() {}

  static List<Clue> find(Compared<ServiceRequest> requests) {
    List<Clue> clues = new ArrayList<>();
    requests
        .groupBy(request -> request.entry().operation())
        .forEach((operation, operationRequests) -> {
          String name = Wording.quoted(operation.name());
          addFailures(operation, name, operationRequests, clues);
          for (String exception :
              exceptions(spans(operationRequests.now().stream())).limit(EXCEPTIONS_MAX).toList()) {
            addExceptions(operation, name, exception, operationRequests, clues);
          }
        });
    return clues;
  }

  private static void addFailures(
      OperationName operation, String name, Compared<ServiceRequest> requests, List<Clue> clues) {
    Predicate<ServiceRequest> fails =
        request -> originates(request, span -> span.type().isFailed());
    ShareShift shift = ShareShift.of(requests, ServiceRequest::entry, fails);
    double strength = Clue.strength(shift.deviations());
    if (strength > 0) {
      Stream<SpanNode> spans = spans(requests.now().stream().filter(fails));
      String text =
          name
              + " fails with no failed dependency in "
              + Wording.shares(shift, "request")
              + commonException(spans);
      clues.add(
          clue(
              operation,
              strength,
              text,
              Affected.of(requests.now(), ServiceRequest::entry, fails)));
    }
  }

  private static void addExceptions(
      OperationName operation,
      String name,
      String exception,
      Compared<ServiceRequest> requests,
      List<Clue> clues) {
    Predicate<ServiceRequest> raises =
        request -> originates(request, span -> span.type().exception().equals(exception));
    ShareShift shift = ShareShift.of(requests, ServiceRequest::entry, raises);
    double strength = EXCEPTION_WEIGHT * Clue.strength(shift.deviations());
    if (strength > 0) {
      String text =
          name + " raises " + Wording.quoted(exception) + " in " + Wording.shares(shift, "request");
      clues.add(
          clue(
              operation,
              strength,
              text,
              Affected.of(requests.now(), ServiceRequest::entry, raises)));
    }
  }

  private static boolean originates(ServiceRequest request, Predicate<SpanNode> hasProblem) {
    for (SpanNode span : request.spans()) {
      if (hasProblem.test(span)) {
        return !request.hasFailedDependency();
      }
    }
    return false;
  }

  private static Clue clue(
      OperationName operation, double strength, String text, Affected affected) {
    return Clue.ofSpans(
        operation, strength, Clue.evidence(Evidence.Kind.KIND_FAILURE, text), affected);
  }

  /**
   * The most frequent exception of some spans, as the end of a sentence; empty if there is none.
   */
  static String commonException(Stream<SpanNode> spans) {
    return exceptions(spans)
        .findFirst()
        .map(common -> ", most often with " + Wording.quoted(common))
        .orElse("");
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
