package io.heliograph.tracestore.catalogue;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.CallSums;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.Red;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Aggregates the calls between services. Confined to one thread.
 *
 * <p>If the callee's span is in a different page than the caller's, as with late spans, the page
 * has only the peer name that the caller reported, such as an address. Such a call is attributed to
 * the service that handled most of this caller's calls to that name, otherwise to the service with
 * that name, otherwise to the name itself.
 */
public final class ServiceGraph {

  /** Memory overhead per pair in bytes, excluding its sums. */
  private static final long PAIR_BYTES = 512;

  private record Call(Bytes from, Bytes to, Bytes peer) {}

  private record Named(Bytes from, Bytes peer) {}

  private record Pair(GraphNode from, GraphNode to) {}

  private final TraceReads reads;
  private final Map<Call, Red> calls = new HashMap<>();
  private final Map<Named, Call> answers = new HashMap<>();
  private final Set<String> services = new HashSet<>();

  private ServiceGraph(TraceReads reads) {
    this.reads = reads;
  }

  /** The calls that began in {@code range}, most frequent first. */
  public static Listing<ServiceCall> read(TraceReads reads, TimeRange range, int limit) {
    ServiceGraph graph = new ServiceGraph(reads);
    PagesInRange.forEach(
        reads,
        range,
        Filter.ALL,
        Candidates.ALL,
        (page, spans, isWhole) -> {
          if (isWhole) {
            CallSums.addAll(page, graph::sum);
          } else {
            CallSums.add(page, spans, graph::sum);
          }
        });
    graph.calls.keySet().forEach(graph::learn);
    List<ServiceCall> found =
        graph.pairs().entrySet().stream()
            .map(pair -> new ServiceCall(pair.getKey().from(), pair.getKey().to(), pair.getValue()))
            .sorted(
                Comparator.<ServiceCall>comparingLong(call -> call.red().spanCount())
                    .reversed()
                    .thenComparing(ServiceCall::from)
                    .thenComparing(ServiceCall::to))
            .limit(limit)
            .toList();
    return new Listing<>(found, reads.outcome());
  }

  private Red sum(Bytes from, Bytes to, Bytes peer) {
    return calls.computeIfAbsent(
        new Call(from, to, peer),
        call -> {
          reads.reserve(PAIR_BYTES);
          return new Red(reads::reserve);
        });
  }

  /** Records the call's services, and the most frequent callee for each caller and peer name. */
  private void learn(Call call) {
    learn(call.from());
    if (call.to().length() > 0) {
      learn(call.to());
      answers.merge(new Named(call.from(), call.peer()), call, this::moreFrequent);
    }
  }

  private void learn(Bytes node) {
    GraphNode known = GraphNode.of(node);
    if (known.type() == GraphNode.Type.SERVICE) {
      services.add(known.name());
    }
  }

  private Call moreFrequent(Call left, Call right) {
    int byCount = Long.compare(spanCount(left), spanCount(right));
    int order = byCount != 0 ? byCount : right.to().compareTo(left.to());
    return order >= 0 ? left : right;
  }

  private long spanCount(Call call) {
    return requireNonNull(calls.get(call)).spanCount();
  }

  private Map<Pair, Red> pairs() {
    Map<Pair, Red> pairs = new HashMap<>();
    calls.forEach((call, red) ->
        pairs
            .computeIfAbsent(
                new Pair(GraphNode.of(call.from()), answerer(call)),
                pair -> new Red(reads::reserve))
            .include(red));
    return pairs;
  }

  private GraphNode answerer(Call call) {
    if (call.to().length() > 0) {
      return GraphNode.of(call.to());
    }
    Call answered = answers.get(new Named(call.from(), call.peer()));
    if (answered != null) {
      return GraphNode.of(answered.to());
    }
    GraphNode named = GraphNode.of(call.peer());
    return services.contains(named.name())
        ? new GraphNode(GraphNode.Type.SERVICE, named.name())
        : named;
  }
}
