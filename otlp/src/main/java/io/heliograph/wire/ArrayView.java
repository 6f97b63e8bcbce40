package io.heliograph.wire;

/**
 * A view of an ArrayValue: the elements of an AnyValue that is an array.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class ArrayView {
  private final WireCursor cursor = new WireCursor();
  private final SliceList values = new SliceList();
  private final AnyValueView element;

  public ArrayView() {
    this(new AnyValueView());
  }

  ArrayView(AnyValueView element) {
    this.element = element;
  }

  /** Points this view at the ArrayValue {@code message}. */
  public ArrayView wrap(Slice message) {
    values.clear(message.array());
    cursor.reset(message);
    while (cursor.nextField()) {
      if (cursor.tag() == OtlpTag.Values.VALUES) {
        values.add(cursor);
      }
    }
    return this;
  }

  /** Number of elements. */
  public int size() {
    return values.size();
  }

  /** The element at {@code index}. Each call reuses the same view. */
  public AnyValueView at(int index) {
    return element.wrap(values.array(), values.offset(index), values.length(index));
  }
}
