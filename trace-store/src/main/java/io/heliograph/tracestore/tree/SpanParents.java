package io.heliograph.tracestore.tree;

import io.heliograph.storage.table.LongMap;

/**
 * Resolves the parent of each span in a trace. Trees, self times, TraceQL and the service graph all
 * use this rule. Confined to one thread.
 *
 * <p>A span's parent is the earliest span with its parent ID. Zipkin instrumentation, however,
 * gives a server span the same ID as the calling client span. In that case:
 *
 * <ul>
 *   <li>the server span is a child of the client span, regardless of its parent ID;
 *   <li>a span whose parent ID is the shared ID is a child of the server span if both belong to the
 *       same service, and otherwise of the client span.
 * </ul>
 */
public final class SpanParents {

  /** The parent of a root span, or of a span whose parent is missing. */
  public static final int ABSENT = LongMap.ABSENT;

  /** OTLP's number of a span kind. */
  public static final int SERVER = 2;

  /** OTLP's number of a span kind. */
  public static final int CLIENT = 3;

  /** Represents all services other than the callees of a call. */
  private static final int OTHERS = -1;

  /** The spans of a trace, numbered from 0. */
  public interface Spans {

    int size();

    long spanId(int span);

    /** Returns 0 if the span has no parent ID. */
    long parentSpanId(int span);

    /** The OTLP span kind number. */
    int kind(int span);

    /** A non-negative number that identifies the span's service. */
    int service(int span);

    /**
     * Returns the span at an index in order of start time. Called only if spans share an ID.
     *
     * @param position zero-based index
     */
    int byStart(int position);
  }

  private final Spans spans;

  /** The earliest client span for each ID. */
  private final LongMap clients = new LongMap(0);

  /** The parent to use for each combination of shared parent ID and child's service. */
  private final LongMap resolvedParents = new LongMap(0);

  private SpanParents(Spans spans) {
    this.spans = spans;
  }

  /** The number of each span's parent; {@link #ABSENT} where there is none. */
  public static int[] of(Spans spans) {
    int size = spans.size();
    LongMap earliest = new LongMap(size);
    for (int span = 0; span < size; span++) {
      earliest.putIfAbsent(spans.spanId(span), span);
    }
    boolean hasRepeatedIds = earliest.size() < size;
    if (hasRepeatedIds) {
      earliest = new LongMap(size);
      for (int position = 0; position < size; position++) {
        int span = spans.byStart(position);
        earliest.putIfAbsent(spans.spanId(span), span);
      }
    }
    int[] parents = new int[size];
    for (int span = 0; span < size; span++) {
      parents[span] = earliest.get(spans.parentSpanId(span));
    }
    if (hasRepeatedIds) {
      placeShared(spans, parents);
    }
    return parents;
  }

  /**
   * Corrects the parents of spans whose ID or parent ID is shared. Call only if IDs repeat.
   *
   * @param parents for each span, the earliest span with its parent ID; modified in place
   */
  public static void placeShared(Spans spans, int[] parents) {
    SpanParents shared = new SpanParents(spans);
    shared.find();
    if (shared.resolvedParents.size() > 0) {
      for (int span = 0; span < spans.size(); span++) {
        parents[span] = shared.parent(span, parents[span]);
      }
    }
  }

  private void find() {
    for (int position = 0; position < spans.size(); position++) {
      int span = spans.byStart(position);
      if (spans.kind(span) == CLIENT) {
        clients.putIfAbsent(spans.spanId(span), span);
      }
    }
    for (int position = 0; position < spans.size(); position++) {
      int span = spans.byStart(position);
      int caller = caller(span);
      if (caller != ABSENT) {
        resolvedParents.putIfAbsent(key(caller, spans.service(span)), span);
        resolvedParents.putIfAbsent(key(caller, OTHERS), caller);
      }
    }
  }

  /** Returns the client span that shares its ID with a server span, if any. */
  private int caller(int span) {
    return spans.kind(span) == SERVER ? clients.get(spans.spanId(span)) : ABSENT;
  }

  private static long key(int caller, int service) {
    return ((long) caller << Integer.SIZE) | (service & 0xFFFF_FFFFL);
  }

  /**
   * @param named the earliest span that has the parent's ID
   */
  private int parent(int span, int named) {
    int caller = caller(span);
    if (caller != ABSENT) {
      return caller;
    }
    int client = clients.get(spans.parentSpanId(span));
    int result = resolvedParents.get(key(client, spans.service(span)));
    int parent = result == ABSENT ? resolvedParents.get(key(client, OTHERS)) : result;
    return parent == ABSENT ? named : parent;
  }
}
