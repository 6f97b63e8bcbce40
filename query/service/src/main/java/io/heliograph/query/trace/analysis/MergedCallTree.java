package io.heliograph.query.trace.analysis;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.api.v1.ComparedCall;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.tree.SpanFlags;
import io.heliograph.tracestore.tree.TraceTree;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Merges traces into one call tree: spans with the same service, name, kind and parent call are one
 * call. Spans whose parent is missing are roots. Confined to one thread.
 */
final class MergedCallTree {

  /** The maximum number of calls kept. */
  static final int CALLS_MAX = 10_000;

  /** Memory per span while its trace is added. */
  static final int SPAN_BYTES = Integer.BYTES + 2 * Long.BYTES;

  /** The caller of roots. */
  private static final int NO_CALLER = -1;

  /** A call that is dropped because of the limit. */
  private static final int DROPPED = -2;

  private record Key(int caller, Bytes service, Bytes name, int kind) {}

  /** A call with its sums in the trace that is compared, and in the others. */
  private record Call(Key key, int depth, CallTreeSums trace, CallTreeSums others) {}

  private final Map<Key, Integer> numbers = new HashMap<>();

  /** Each call comes after its caller. */
  private final List<Call> calls = new ArrayList<>();

  private boolean isCut;
  private int otherCount;

  /** Adds the trace that others are compared with. */
  void addTrace(StoredTree trace) {
    add(trace, true);
  }

  /** Adds a trace to compare with. */
  void addOther(StoredTree trace) {
    otherCount++;
    add(trace, false);
  }

  int otherCount() {
    return otherCount;
  }

  /** Whether there were more calls than are kept. */
  boolean isCut() {
    return isCut;
  }

  private void add(StoredTree trace, boolean isCompared) {
    TraceTree tree = trace.tree();
    long start = Long.MAX_VALUE;
    for (int node = 0; node < tree.rowCount(); node++) {
      start = Math.min(start, tree.start(node));
    }
    long[] selfTimes = tree.selfTimes();
    int[] callOf = new int[tree.rowCount()];
    for (int row = 0; row < callOf.length; row++) {
      int node = tree.node(row);
      int parent = tree.parent(node);
      int caller = parent < 0 ? NO_CALLER : callOf[parent];
      callOf[node] = tree.isPlaceholder(node) ? NO_CALLER : number(trace, node, caller);
      if (callOf[node] >= 0) {
        Call call = calls.get(callOf[node]);
        CallTreeSums sums = isCompared ? call.trace() : call.others();
        sums.include(
            isCompared ? 1 : otherCount,
            (tree.flags(node) & SpanFlags.ERROR) != 0,
            tree.duration(node),
            selfTimes[node],
            tree.start(node) - start);
      }
    }
  }

  private int number(StoredTree trace, int span, int caller) {
    if (caller == DROPPED) {
      return DROPPED;
    }
    TraceTree tree = trace.tree();
    Key key =
        new Key(
            caller,
            trace.services().get(tree.service(span)),
            trace.names().get(tree.name(span)),
            SpanFlags.kind(tree.flags(span)));
    Integer known = numbers.get(key);
    if (known != null) {
      return known;
    }
    if (calls.size() == CALLS_MAX) {
      isCut = true;
      return DROPPED;
    }
    int depth = caller == NO_CALLER ? 0 : calls.get(caller).depth() + 1;
    numbers.put(key, calls.size());
    calls.add(new Call(key, depth, new CallTreeSums(), new CallTreeSums()));
    return calls.size() - 1;
  }

  /** The calls in depth-first order, with siblings ordered by start. */
  List<ComparedCall> inOrder() {
    List<Deque<Integer>> callees = new ArrayList<>();
    calls.forEach(call -> callees.add(new ArrayDeque<>()));
    Deque<Integer> next = new ArrayDeque<>();
    for (int call : byOffset()) {
      int caller = calls.get(call).key().caller();
      (caller == NO_CALLER ? next : callees.get(caller)).addLast(call);
    }
    List<ComparedCall> ordered = new ArrayList<>();
    while (!next.isEmpty()) {
      int call = next.removeFirst();
      ordered.add(message(calls.get(call)));
      callees.get(call).descendingIterator().forEachRemaining(next::addFirst);
    }
    return ordered;
  }

  private int[] byOffset() {
    return IndirectSort.mergesort(
        0,
        calls.size(),
        (left, right) -> Double.compare(offset(calls.get(left)), offset(calls.get(right))));
  }

  private static double offset(Call call) {
    return call.trace().traceCount() > 0 ? call.trace().offsetNanos() : call.others().offsetNanos();
  }

  private ComparedCall message(Call call) {
    ComparedCall.Builder message =
        ComparedCall.newBuilder()
            .setDepth(call.depth())
            .setService(call.key().service().utf8())
            .setName(call.key().name().utf8())
            .setKindValue(call.key().kind())
            .setOthersCount(call.others().traceCount());
    if (call.trace().traceCount() > 0) {
      message.setTrace(call.trace().means(1));
    }
    if (otherCount > 0) {
      message.setOthers(call.others().means(otherCount));
    }
    return message.build();
  }
}
