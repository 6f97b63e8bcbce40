package io.heliograph.tracestore.live;

import io.heliograph.base.tenant.ServiceId;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.origin.OriginEntry;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.ScopeView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.trace.SpanView;
import io.heliograph.wire.trace.TraceVisitor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Routes the spans of a frame to lanes by trace ID. Spans are not copied, so the payload must not
 * change until the lanes have added them. Confined to the consumer thread.
 */
public final class SpanRouter implements TraceVisitor {

  /** The spans of a frame that go to one lane. */
  public static final class Spans {

    private final List<LiveTable.Row> rows = new ArrayList<>();

    private Spans() {}

    public int count() {
      return rows.size();
    }

    public long startUnixNanos(int span) {
      return rows.get(span).startUnixNanos();
    }

    List<LiveTable.Row> rows() {
      return rows;
    }
  }

  private static final ByteBuffer NO_PAYLOAD = ByteBuffer.allocate(0);

  private final WireWriter origin = new WireWriter();
  private List<Spans> lanes = List.of();
  private ByteBuffer payload = NO_PAYLOAD;
  private byte[] resource = new byte[0];
  private byte[] scope = new byte[0];
  private long logOffset;
  private Consumer<ServiceId> senders = _ -> {};

  /**
   * Routes the spans of the frame at {@code logOffset}.
   *
   * @param array the frame's payload
   * @param senders receives the service of each resource
   * @param reading parses the frame, with this object as the visitor
   * @return the spans for each lane, by lane index
   */
  public List<Spans> route(
      byte[] array, long logOffset, int laneCount, Consumer<ServiceId> senders, Runnable reading) {
    this.senders = senders;
    List<Spans> routed = new ArrayList<>(laneCount);
    for (int lane = 0; lane < laneCount; lane++) {
      routed.add(new Spans());
    }
    this.logOffset = logOffset;
    lanes = routed;
    payload = ByteBuffer.wrap(array);
    reading.run();
    // Release the payload: it may be large, and the next frame may not arrive for a long time.
    lanes = List.of();
    payload = NO_PAYLOAD;
    return routed;
  }

  @Override
  public void resource(ResourceView view) {
    senders.accept(ServiceId.of(view.attributes()));
    OriginEntry.write(view, origin.reset());
    resource = Arrays.copyOf(origin.array(), origin.size());
  }

  @Override
  public void scope(ScopeView view) {
    OriginEntry.write(view, origin.reset());
    scope = Arrays.copyOf(origin.array(), origin.size());
  }

  @Override
  public void span(SpanView span) {
    Slice message = span.message();
    lanes
        .get(Lane.indexOf(span.traceIdHigh(), span.traceIdLow(), lanes.size()))
        .rows
        .add(
            new LiveTable.Row(
                new TraceId(span.traceIdHigh(), span.traceIdLow()),
                span.startUnixNanos(),
                span.endUnixNanos() - span.startUnixNanos(),
                payload,
                message.offset(),
                message.length(),
                resource,
                scope,
                logOffset));
  }
}
