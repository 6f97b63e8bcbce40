package io.heliograph.wire.trace;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.SpanContextView;

/**
 * A view of a link of a span to another span.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class LinkView extends SpanContextView {
  private final Slice traceState = new Slice();
  private int flags;

  /** Points this view at the Link in {@code array[offset, offset + length)}. */
  public LinkView wrap(byte[] array, int offset, int length) {
    beginWithIds(array, offset, length);
    traceState.clear();
    flags = 0;
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case OtlpTag.Link.TRACE_ID -> traceId.wrap(cursor);
        case OtlpTag.Link.SPAN_ID -> spanId.wrap(cursor);
        case OtlpTag.Link.TRACE_STATE -> traceState.wrap(cursor);
        case OtlpTag.Link.ATTRIBUTES -> attributes.add(cursor);
        case OtlpTag.Link.DROPPED_ATTRIBUTES_COUNT -> droppedAttributesCount = cursor.uint32();
        case OtlpTag.Link.FLAGS -> flags = cursor.fixed32();
        default -> {}
      }
    }
    return this;
  }

  /** The W3C trace state of the linked span. */
  public Slice traceState() {
    return traceState;
  }

  /**
   * W3C trace flags in bits 0 to 7. Bit 9 is set if the linked span is remote, and bit 8 if that is
   * known.
   */
  public int flags() {
    return flags;
  }
}
