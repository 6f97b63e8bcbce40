package io.heliograph.storage.origin;

import io.heliograph.storage.attribute.AttributeColumnsBuilder;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.page.BytesColumnBuilder;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import io.heliograph.wire.ScopeView;

/** The distinct instrumentation scopes of a page. Confined to the thread of the page builder. */
final class ScopeTableBuilder {

  private final DistinctOrigins distinct;
  private final ScopeView view = new ScopeView();
  private final BytesColumnBuilder names;
  private final BytesColumnBuilder versions;
  private final AttributeColumnsBuilder attributes;
  private final LongColumnBuilder dropped;
  private final BytesColumnBuilder schemaUrls;

  ScopeTableBuilder(PageBuilder page) {
    names = page.dictionary(OriginColumns.SCOPE_NAME);
    versions = page.dictionary(OriginColumns.SCOPE_VERSION);
    attributes = new AttributeColumnsBuilder(page, Level.SCOPE);
    distinct = new DistinctOrigins(page, OriginColumns.SCOPE_ABSENT, this::add);
    dropped = page.longs(OriginColumns.SCOPE_DROPPED);
    schemaUrls = page.dictionary(OriginColumns.SCOPE_SCHEMA);
  }

  /** The row of a scope, added if new. */
  int row(byte[] encoded, int length) {
    return distinct.row(encoded, length);
  }

  private void add(OriginEntry entry) {
    ScopeView scope = view.wrap(entry.message(), entry.schemaUrl());
    names.add(scope.name());
    versions.add(scope.version());
    attributes.addRow(scope.attributes());
    dropped.add(scope.droppedAttributesCount());
    schemaUrls.add(scope.schemaUrl());
  }

  void collectTerms(PageTerms terms) {
    attributes.collectTerms(terms);
  }
}
