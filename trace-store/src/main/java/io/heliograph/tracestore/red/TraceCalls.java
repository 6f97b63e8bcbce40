package io.heliograph.tracestore.red;

import java.util.Arrays;

/**
 * Finds the calls between services among a trace's spans in one page. The user of this class
 * assigns the node numbers. Confined to one thread.
 *
 * <p>A call is counted once, at the client or producer span that makes it. The callee is the
 * service of that span's child. If the child is in another page, only the peer name that the caller
 * reported is known. A message counts as two calls, to and from its destination, because the
 * consumer's spans may be in another trace. If a parent is not a client or producer, a child from
 * another service counts as a call itself.
 */
public final class TraceCalls {

  /** No node. */
  public static final int NONE = PeerName.NONE;

  /** OTLP span kind numbers. */
  private static final int SERVER = 2;

  private static final int CLIENT = 3;
  private static final int PRODUCER = 4;
  private static final int CONSUMER = 5;

  /** Receives a call. */
  @FunctionalInterface
  public interface Visitor {

    /**
     * @param span the span that provides the call's time, duration and status
     * @param to the callee, or {@link #NONE}
     * @param peer the peer name that the caller reported, if it may be an alias of {@code to};
     *     otherwise {@link #NONE}
     */
    void call(int span, int from, int to, int peer);
  }

  private int[] services = new int[16];
  private int[] kinds = new int[16];
  private int[] peers = new int[16];
  private boolean[] isMessaging = new boolean[16];
  private int[] answers = new int[16];
  private int size;

  /** Whether spans of a kind may name a peer. */
  public static boolean hasPeer(int kind) {
    return kind >= CLIENT && kind <= CONSUMER;
  }

  /**
   * Adds a span.
   *
   * @param peer the node that the span names as its peer, or {@link #NONE}
   * @param isMessaging whether the peer is a messaging destination
   */
  public void add(int service, int kind, int peer, boolean isMessaging) {
    if (size == services.length) {
      services = Arrays.copyOf(services, 2 * size);
      kinds = Arrays.copyOf(kinds, 2 * size);
      peers = Arrays.copyOf(peers, 2 * size);
      this.isMessaging = Arrays.copyOf(this.isMessaging, 2 * size);
      answers = Arrays.copyOf(answers, 2 * size);
    }
    services[size] = service;
    kinds[size] = kind;
    peers[size] = peer;
    this.isMessaging[size] = isMessaging && peer != NONE;
    answers[size] = NONE;
    size++;
  }

  /**
   * Passes the calls among the added spans to the visitor, then clears the spans.
   *
   * @param parents the number of each span's parent; negative if the parent is absent
   */
  public void end(int[] parents, Visitor visitor) {
    for (int span = 0; span < size; span++) {
      if (parents[span] >= 0 && !isConsumed(span) && isCalled(span, parents[span])) {
        answer(span, parents[span], visitor);
      }
    }
    for (int span = 0; span < size; span++) {
      if (isConsumed(span)) {
        visitor.call(span, peers[span], services[span], NONE);
      } else if (isMessaging[span]) {
        visitor.call(span, services[span], peers[span], NONE);
      } else if (isCaller(span) && (answers[span] != NONE || peers[span] != NONE)) {
        visitor.call(span, services[span], answers[span], peers[span]);
      }
    }
    size = 0;
  }

  private boolean isConsumed(int span) {
    return isMessaging[span] && kinds[span] == CONSUMER;
  }

  private boolean isCaller(int span) {
    return kinds[span] == CLIENT || kinds[span] == PRODUCER;
  }

  private boolean isCalled(int span, int parent) {
    return services[span] != services[parent]
        || (isCaller(parent) && (kinds[span] == SERVER || kinds[span] == CONSUMER));
  }

  private void answer(int span, int parent, Visitor visitor) {
    if (isMessaging[parent]) {
      visitor.call(span, peers[parent], services[span], NONE);
    } else if (isCaller(parent) && answers[parent] == NONE) {
      answers[parent] = services[span];
    } else if (!isCaller(parent) || answers[parent] != services[span]) {
      visitor.call(span, services[parent], services[span], NONE);
    }
  }
}
