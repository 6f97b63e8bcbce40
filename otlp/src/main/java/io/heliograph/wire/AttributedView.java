package io.heliograph.wire;

/**
 * A view of a message that has attributes: a resource, scope, span, event, link, log record or
 * exemplar.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public abstract class AttributedView {

  protected final WireCursor cursor = new WireCursor();
  protected final AttributesView attributes = new AttributesView();
  protected long droppedAttributesCount;
  private final Slice message = new Slice();

  protected AttributedView() {}

  /** Clears the previous message and positions the cursor before the first field of the new one. */
  protected final void begin(byte[] array, int offset, int length) {
    message.wrap(array, offset, length);
    clear();
  }

  /** Starts a message that may be absent. */
  protected final void begin(Slice source) {
    message.wrap(source);
    clear();
  }

  private void clear() {
    attributes.clear(message.array());
    droppedAttributesCount = 0;
    cursor.reset(message);
  }

  /** The whole message; absent for a resource or scope that was not sent. */
  public final Slice message() {
    return message;
  }

  public final AttributesView attributes() {
    return attributes;
  }

  /** How many attributes the exporter dropped, 0 to 2^32 - 1; always 0 for an exemplar. */
  public final long droppedAttributesCount() {
    return droppedAttributesCount;
  }
}
