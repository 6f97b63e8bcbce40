package io.heliograph.wire;

/**
 * A view of an InstrumentationScope and its schema URL.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class ScopeView extends AttributedView {
  private final Slice schemaUrl = new Slice();
  private final Slice name = new Slice();
  private final Slice version = new Slice();

  /** Points this view at the scope {@code message}, which may be absent, with {@code schemaUrl}. */
  public ScopeView wrap(Slice message, Slice schemaUrl) {
    begin(message);
    this.schemaUrl.wrap(schemaUrl);
    name.clear();
    version.clear();
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case OtlpTag.Scope.NAME -> name.wrap(cursor);
        case OtlpTag.Scope.VERSION -> version.wrap(cursor);
        case OtlpTag.Scope.ATTRIBUTES -> attributes.add(cursor);
        case OtlpTag.Scope.DROPPED_ATTRIBUTES_COUNT -> droppedAttributesCount = cursor.uint32();
        default -> {}
      }
    }
    return this;
  }

  /** The schema URL of the items of this scope. */
  public Slice schemaUrl() {
    return schemaUrl;
  }

  public Slice name() {
    return name;
  }

  public Slice version() {
    return version;
  }
}
