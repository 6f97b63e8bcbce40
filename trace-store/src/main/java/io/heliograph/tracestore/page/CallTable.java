package io.heliograph.tracestore.page;

import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.PeerName;
import io.heliograph.tracestore.red.RedTable;
import io.heliograph.tracestore.red.TraceCalls;
import io.heliograph.wire.trace.SpanView;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Aggregates a page's calls by caller and callee. Confined to the thread of its page builder. */
final class CallTable {

  private static final int KEY_BYTES = 3 * Integer.BYTES;
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);

  private final BytesColumnBuilder from;
  private final BytesColumnBuilder to;
  private final BytesColumnBuilder peer;
  private final RedTable sums;

  private final TraceCalls trace = new TraceCalls();
  private final PeerName peerName = new PeerName();
  private boolean[] isError = new boolean[16];
  private long[] durations = new long[16];
  private int size;

  private final BytesDictionary nodes = new BytesDictionary();

  /** The node number plus 1 of each service of the page; 0 if not yet assigned. */
  private int[] serviceNodes = new int[16];

  /** Numbers the distinct calls. A key consists of the caller, callee and peer nodes. */
  private final BytesDictionary calls = new BytesDictionary();

  private final byte[] key = new byte[KEY_BYTES];

  CallTable(PageBuilder page) {
    from = page.dictionary(SpanColumns.CALL_FROM);
    to = page.dictionary(SpanColumns.CALL_TO);
    peer = page.dictionary(SpanColumns.CALL_PEER);
    sums = new RedTable(page, SpanColumns.CALL);
    page.onClear(this::clear);
  }

  /**
   * Adds a span of the current trace.
   *
   * @param service number of its service's name in {@code services}
   */
  void add(SpanView span, int service, BytesDictionary services, boolean error, long nanos) {
    if (size == durations.length) {
      isError = Arrays.copyOf(isError, 2 * size);
      durations = Arrays.copyOf(durations, 2 * size);
    }
    isError[size] = error;
    durations[size] = nanos;
    size++;
    peerName.clear();
    if (TraceCalls.hasPeer(span.kind())) {
      peerName.visit(span.attributes());
    }
    trace.add(
        serviceNode(service, services), span.kind(), peerName.addTo(nodes), peerName.isMessaging());
  }

  private int serviceNode(int service, BytesDictionary services) {
    if (service >= serviceNodes.length) {
      serviceNodes = Arrays.copyOf(serviceNodes, 2 * service);
    }
    if (serviceNodes[service] == 0) {
      serviceNodes[service] =
          1 + addService(services.data(), services.start(service), services.length(service), nodes);
    }
    return serviceNodes[service] - 1;
  }

  /** Adds a service to {@code nodes} if it is new, and returns its number. */
  static int addService(byte[] name, int offset, int length, BytesDictionary nodes) {
    byte[] node = new byte[1 + length];
    node[0] = GraphNode.Type.SERVICE.code();
    System.arraycopy(name, offset, node, 1, length);
    return nodes.add(node, 0, node.length);
  }

  /**
   * Ends the trace.
   *
   * @param parents the number of each span's parent; negative if the parent is not in the page
   */
  void endTrace(int[] parents) {
    trace.end(parents, this::count);
    size = 0;
  }

  private void count(int span, int caller, int answerer, int named) {
    INT.set(key, 0, caller);
    INT.set(key, Integer.BYTES, answerer);
    INT.set(key, 2 * Integer.BYTES, named);
    sums.count(calls.add(key, 0, KEY_BYTES), isError[span], durations[span]);
  }

  /** Writes the sums. */
  void finish() {
    for (int call = 0; call < calls.size(); call++) {
      int at = calls.start(call);
      add(from, (int) INT.get(calls.data(), at));
      add(to, (int) INT.get(calls.data(), at + Integer.BYTES));
      add(peer, (int) INT.get(calls.data(), at + 2 * Integer.BYTES));
    }
    sums.finish();
  }

  private void add(BytesColumnBuilder column, int node) {
    int ignored =
        node == TraceCalls.NONE
            ? column.add(key, 0, 0)
            : column.add(nodes.data(), nodes.start(node), nodes.length(node));
  }

  private void clear() {
    Arrays.fill(serviceNodes, 0);
    nodes.clear();
    calls.clear();
  }
}
