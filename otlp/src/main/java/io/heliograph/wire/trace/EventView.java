package io.heliograph.wire.trace;

import io.heliograph.wire.AttributedView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;

/**
 * A view of an event of a span.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class EventView extends AttributedView {
  private final Slice name = new Slice();
  private long timeUnixNanos;

  /** Points this view at the Event in {@code array[offset, offset + length)}. */
  public EventView wrap(byte[] array, int offset, int length) {
    begin(array, offset, length);
    name.clear();
    timeUnixNanos = 0;
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case OtlpTag.Event.TIME_UNIX_NANO -> timeUnixNanos = cursor.fixed64();
        case OtlpTag.Event.NAME -> name.wrap(cursor);
        case OtlpTag.Event.ATTRIBUTES -> attributes.add(cursor);
        case OtlpTag.Event.DROPPED_ATTRIBUTES_COUNT -> droppedAttributesCount = cursor.uint32();
        default -> {}
      }
    }
    return this;
  }

  /** Unix nanoseconds, unsigned. */
  public long timeUnixNanos() {
    return timeUnixNanos;
  }

  public Slice name() {
    return name;
  }
}
