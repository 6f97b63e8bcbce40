package io.heliograph.tracestore.dependency;

import io.heliograph.tracestore.span.SpanRef;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An N+1 pattern: an operation whose requests repeat one statement. Immutable.
 *
 * @param operation empty if the request's span is not stored
 * @param requests the weighted number of requests that repeated the statement
 * @param calls the weighted number of their calls
 * @param nanos the weighted sum of the calls' durations
 * @param example the request with the most calls
 */
public record NPlusOne(
    String service,
    String operation,
    String statement,
    double requests,
    double calls,
    double nanos,
    RepeatedCalls example) {

  /** The maximum number of requests whose spans are looked up in other pages. */
  private static final int LOOKUPS_MAX = 1_000;

  private static final Comparator<RepeatedCalls> MOST_CALLS_FIRST =
      Comparator.comparingInt(RepeatedCalls::count)
          .reversed()
          .thenComparing(RepeatedCalls::request);

  private record InRequest(SpanRef request, String service, String statement) {}

  private record InOperation(String service, String operation, String statement) {}

  /**
   * Finds the patterns, sorted by descending total duration.
   *
   * @param parts the partial results of all pages and shards
   * @param scale multiplies the counts and sums
   * @param lookup finds spans in all shards
   */
  static List<NPlusOne> find(
      Stream<RepeatedCalls> parts,
      double scale,
      Function<List<SpanRef>, Map<SpanRef, SpanLookup.Found>> lookup) {
    List<RepeatedCalls> requests = join(parts);
    Map<SpanRef, SpanLookup.Found> found =
        lookup.apply(
            requests.stream()
                .filter(one -> one.operation().isEmpty())
                .map(RepeatedCalls::request)
                .distinct()
                .limit(LOOKUPS_MAX)
                .toList());
    Map<InOperation, NPlusOne> patterns = new HashMap<>();
    for (RepeatedCalls one : requests) {
      SpanLookup.Found span = found.get(one.request());
      String operation = span == null ? one.operation() : span.name();
      patterns.merge(
          new InOperation(one.service(), operation, one.statement()),
          of(one, operation, scale * one.weight()),
          NPlusOne::plus);
    }
    return patterns.values().stream()
        .sorted(
            Comparator.comparingDouble(NPlusOne::nanos)
                .reversed()
                .thenComparing(NPlusOne::example, MOST_CALLS_FIRST)
                .thenComparing(NPlusOne::statement))
        .toList();
  }

  /** Adds up the parts of each request, and returns those with the most calls first. */
  private static List<RepeatedCalls> join(Stream<RepeatedCalls> parts) {
    Map<InRequest, RepeatedCalls> requests = new HashMap<>();
    parts.forEach(part ->
        requests.merge(
            new InRequest(part.request(), part.service(), part.statement()),
            part,
            RepeatedCalls::plus));
    return requests.values().stream()
        .filter(one -> one.count() >= RepeatedCalls.COUNT_MIN)
        .sorted(MOST_CALLS_FIRST)
        .toList();
  }

  private static NPlusOne of(RepeatedCalls one, String operation, double weight) {
    return new NPlusOne(
        one.service(),
        operation,
        one.statement(),
        weight,
        weight * one.count(),
        weight * one.nanos(),
        one);
  }

  /** Adds requests that have no more calls than the example. */
  private NPlusOne plus(NPlusOne other) {
    return new NPlusOne(
        service,
        operation,
        statement,
        requests + other.requests,
        calls + other.calls,
        nanos + other.nanos,
        example);
  }
}
