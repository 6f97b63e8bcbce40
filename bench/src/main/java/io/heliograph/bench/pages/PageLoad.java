package io.heliograph.bench.pages;

import io.heliograph.bench.pages.Problem.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The outcome of one load of a page, in Chromium or replayed. Immutable.
 *
 * @param millis from the start of the first request until the last response
 * @param isEstimate whether a response was an estimate; its refinement is no part of the load
 * @param problems empty if the page was right: complete, or an estimate near the truth
 */
public record PageLoad(
    long millis, long slowestRequestMillis, boolean isEstimate, List<Problem> problems) {

  public PageLoad {
    problems = List.copyOf(problems);
  }

  /** Judges a load by its responses. */
  static PageLoad of(List<RecordedRequest> requests) {
    long start = requests.stream().mapToLong(RecordedRequest::startMillis).min().orElse(0);
    long end = requests.stream().mapToLong(RecordedRequest::endMillis).max().orElse(0);
    return new PageLoad(
        end - start,
        requests.stream().mapToLong(one -> one.endMillis() - one.startMillis()).max().orElse(0),
        requests.stream().anyMatch(RecordedRequest::isEstimate),
        requests.stream().flatMap(request -> request.problem().stream()).toList());
  }

  /** Judges a load in Chromium by its responses, its errors and the total that it showed. */
  static PageLoad of(RecordedPage page, Truth truth) {
    PageLoad responses = of(page.requests());
    List<Problem> problems = new ArrayList<>(responses.problems);
    page.errors().forEach(error -> problems.add(new Problem(Kind.FAILED, error)));
    truth.check(page, problems.isEmpty()).ifPresent(problems::add);
    return new PageLoad(
        responses.millis, responses.slowestRequestMillis, responses.isEstimate, problems);
  }

  boolean has(Kind kind) {
    return problems.stream().anyMatch(problem -> problem.kind() == kind);
  }
}
