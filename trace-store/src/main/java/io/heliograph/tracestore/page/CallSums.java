package io.heliograph.tracestore.page;

import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.red.PeerName;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.RedRows;
import io.heliograph.tracestore.red.TraceCalls;
import java.util.Optional;

/**
 * Aggregates a page's calls by caller and callee, either from the page's precomputed sums or call
 * by call. Both give the same result.
 */
public final class CallSums {

  /** Supplies the accumulator for a call. May be called repeatedly with the same arguments. */
  @FunctionalInterface
  public interface Sums {

    /**
     * @param from the caller, encoded as a {@link io.heliograph.tracestore.red.GraphNode}
     * @param to the callee; empty if unknown
     * @param peer the peer name that the caller reported; empty if there is none or it is already
     *     {@code to}
     */
    Red of(Bytes from, Bytes to, Bytes peer);
  }

  private static final Bytes NOBODY = Bytes.EMPTY;

  private CallSums() {}

  /** Adds all calls. */
  public static void addAll(SpanPage page, Sums sums) {
    PageReader reader = page.reader();
    BytesColumn from = reader.bytes(SpanColumns.CALL_FROM);
    BytesColumn to = reader.bytes(SpanColumns.CALL_TO);
    BytesColumn peer = reader.bytes(SpanColumns.CALL_PEER);
    RedRows red = new RedRows(reader, SpanColumns.CALL);
    for (int call = 0; call < from.count(); call++) {
      red.next(Optional.of(sums.of(from.at(call), to.at(call), peer.at(call))));
    }
  }

  /** Adds the calls made by the given spans. */
  public static void add(SpanPage page, RowSet spans, Sums sums) {
    TraceCalls calls = new TraceCalls();
    BytesDictionary nodes = new BytesDictionary();
    LongColumn statuses = page.statuses();
    LongColumn durations = page.durations();
    TraceRows traces = page.traces();
    Spans columns = new Spans(page, nodes);
    RowSet all = RowSet.all(page.rowCount());
    for (int trace = 0; trace < traces.count(); trace++) {
      RowRange rows = traces.rows(trace);
      columns.addTo(calls, rows);
      calls.end(
          page.parentsWithin(rows, all),
          (span, from, to, peer) -> {
            int row = rows.from() + span;
            if (spans.contains(row)) {
              sums.of(node(nodes, from), node(nodes, to), node(nodes, peer))
                  .count(statuses.at(row) == SpanPageBuilder.STATUS_ERROR, durations.at(row));
            }
          });
    }
  }

  private static Bytes node(BytesDictionary nodes, int node) {
    return node == TraceCalls.NONE ? NOBODY : nodes.entry(node);
  }

  /** The columns needed to find calls. */
  private static final class Spans {
    private final BytesDictionary nodes;
    private final BytesColumn services;
    private final LongColumn resources;
    private final LongColumn kinds;
    private final AttributeColumns attributes;
    private final PeerName peer = new PeerName();

    Spans(SpanPage page, BytesDictionary nodes) {
      this.nodes = nodes;
      services = page.services();
      resources = page.resources();
      kinds = page.kinds();
      attributes = page.attributes(Level.ITEM);
    }

    void addTo(TraceCalls calls, RowRange rows) {
      for (int row = rows.from(); row < rows.to(); row++) {
        int kind = (int) kinds.at(row);
        int service = services.entryOf((int) resources.at(row));
        peer.clear();
        if (TraceCalls.hasPeer(kind)) {
          attributes.visit(row, peer);
        }
        calls.add(
            CallTable.addService(
                services.data(), services.start(service), services.length(service), nodes),
            kind,
            peer.addTo(nodes),
            peer.isMessaging());
      }
    }
  }
}
