package io.heliograph.storage.origin;

import io.heliograph.storage.attribute.AttributeColumnsBuilder;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.ResourceView;
import io.heliograph.wire.WireWriter;

/** The distinct resources of a page. Confined to the thread of the page builder. */
final class ResourceTableBuilder {

  private final DistinctOrigins distinct;
  private final ResourceView view = new ResourceView();
  private final WireWriter entities = new WireWriter();
  private final AttributeColumnsBuilder attributes;
  private final LongColumnBuilder dropped;
  private final BytesColumnBuilder entityRefs;
  private final BytesColumnBuilder schemaUrls;

  ResourceTableBuilder(PageBuilder page) {
    attributes = new AttributeColumnsBuilder(page, Level.RESOURCE);
    distinct = new DistinctOrigins(page, OriginColumns.RESOURCE_ABSENT, this::add);
    dropped = page.longs(OriginColumns.RESOURCE_DROPPED);
    entityRefs = page.dictionary(OriginColumns.RESOURCE_ENTITIES);
    schemaUrls = page.dictionary(OriginColumns.RESOURCE_SCHEMA);
  }

  /** The row of a resource, added if new. */
  int row(byte[] encoded, int length) {
    return distinct.row(encoded, length);
  }

  private void add(OriginEntry entry) {
    ResourceView resource = view.wrap(entry.message(), entry.schemaUrl());
    attributes.addRow(resource.attributes());
    dropped.add(resource.droppedAttributesCount());
    entities.reset();
    for (int i = 0; i < resource.entityRefCount(); i++) {
      entities.bytes(OtlpTag.Resource.ENTITY_REFS, resource.entityRef(i).message());
    }
    entityRefs.add(entities.array(), 0, entities.size());
    schemaUrls.add(resource.schemaUrl());
  }

  void collectTerms(PageTerms terms) {
    attributes.collectTerms(terms);
  }
}
