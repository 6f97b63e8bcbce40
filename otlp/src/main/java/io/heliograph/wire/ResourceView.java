package io.heliograph.wire;

/**
 * A view of a Resource and its schema URL.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class ResourceView extends AttributedView {
  private final Slice schemaUrl = new Slice();
  private final SliceList entityRefs = new SliceList();
  private final EntityRefView entityRef = new EntityRefView();
  private boolean isImported;

  /**
   * Points this view at the Resource {@code message}, which may be absent, with {@code schemaUrl}.
   */
  public ResourceView wrap(Slice message, Slice schemaUrl) {
    begin(message);
    this.schemaUrl.wrap(schemaUrl);
    entityRefs.clear(message.array());
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case OtlpTag.Resource.ATTRIBUTES -> attributes.add(cursor);
        case OtlpTag.Resource.DROPPED_ATTRIBUTES_COUNT -> droppedAttributesCount = cursor.uint32();
        case OtlpTag.Resource.ENTITY_REFS -> entityRefs.add(cursor);
        default -> {}
      }
    }
    return this;
  }

  /** The schema URL of the resource, and of its contents unless they have their own. */
  public Slice schemaUrl() {
    return schemaUrl;
  }

  ResourceView imported(boolean hasMark) {
    isImported = hasMark;
    return this;
  }

  /**
   * Whether a walked request marks the resource's items as {@link OtlpTag.ResourceItems#IMPORTED}.
   */
  public boolean isImported() {
    return isImported;
  }

  public int entityRefCount() {
    return entityRefs.size();
  }

  /** The EntityRef at {@code index}. Each call reuses the same view. */
  public EntityRefView entityRef(int index) {
    return entityRef.wrap(entityRefs.array(), entityRefs.offset(index), entityRefs.length(index));
  }
}
