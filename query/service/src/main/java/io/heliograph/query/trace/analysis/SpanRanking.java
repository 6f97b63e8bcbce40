package io.heliograph.query.trace.analysis;

import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.query.call.Call;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.paging.TopRows;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.Operation;
import io.heliograph.tracestore.catalogue.OperationTotals;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.tree.SpanFlags;
import io.heliograph.tracestore.tree.TraceTree;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Ranks a trace's spans by the percentile of their duration among all spans of the same operation.
 * The totals of all operations are read in one pass. Confined to the call's thread.
 */
final class SpanRanking {

  /** Memory per operation of the trace. */
  private static final long OPERATION_BYTES = 256;

  /**
   * A span with its operation.
   *
   * @param node the span's node in the trace's tree
   * @param red the operation's RED metrics; empty if it has no span in the range
   */
  record Ranked(int node, Operation operation, double shareBelow, long nanos, Optional<Red> red) {}

  private final StoredTree trace;
  private final TraceTree tree;
  private final LongPredicate isWanted;

  /**
   * @param isWanted selects the span IDs to rank
   */
  SpanRanking(StoredTree trace, LongPredicate isWanted) {
    this.trace = trace;
    this.tree = trace.tree();
    this.isWanted = isWanted;
  }

  /** The highest-ranked spans, and the outcome of reading their operations. */
  record Result(List<Ranked> spans, ReadOutcome outcome) {}

  Result rank(Traces traces, Call call, TimeRange range, int limit) {
    Map<Operation, Optional<Red>> operations = new HashMap<>();
    for (int node = 0; node < tree.spanCount(); node++) {
      if (isWanted.test(tree.spanId(node)) && !operations.containsKey(operation(node))) {
        call.budget().reserve(OPERATION_BYTES);
        operations.put(operation(node), Optional.empty());
      }
    }
    Listing<OperationTotals> found =
        traces.red(call, ServiceNames.NONE).operationTotals(Set.copyOf(operations.keySet()), range);
    found.entries().forEach(each -> operations.put(each.operation(), Optional.of(each.red())));
    TopRows<Ranked> best = new TopRows<>(limit, order());
    for (int node = 0; node < tree.spanCount(); node++) {
      if (isWanted.test(tree.spanId(node))) {
        boolean ignored = best.offer(ranked(node, operations));
      }
    }
    return new Result(best.inOrder(), found.outcome());
  }

  /** Ties go by the spans' content, because the order of the nodes depends on pages and shards. */
  private Comparator<Ranked> order() {
    return Comparator.comparingDouble(Ranked::shareBelow)
        .thenComparingLong(Ranked::nanos)
        .reversed()
        .thenComparingLong(span -> tree.start(span.node()))
        .thenComparingLong(span -> tree.spanId(span.node()))
        .thenComparing(span -> span.operation().service())
        .thenComparing(span -> span.operation().name())
        .thenComparingInt(span -> span.operation().kind());
  }

  private Operation operation(int node) {
    return new Operation(
        trace.services().get(tree.service(node)),
        trace.names().get(tree.name(node)),
        SpanFlags.kind(tree.flags(node)));
  }

  private Ranked ranked(int node, Map<Operation, Optional<Red>> operations) {
    Operation operation = operation(node);
    Optional<Red> red = operations.getOrDefault(operation, Optional.empty());
    long nanos = tree.duration(node);
    double share = red.map(sums -> sums.durations().shareBelow(nanos)).orElse(0.0);
    return new Ranked(node, operation, share, nanos, red);
  }
}
