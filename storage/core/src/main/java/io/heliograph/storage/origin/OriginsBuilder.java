package io.heliograph.storage.origin;

import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;

/**
 * Writes the distinct resources and scopes of a page, and which of them each row has. Confined to
 * the thread of the page builder; cleared with it.
 */
public final class OriginsBuilder {

  private final ResourceTableBuilder resources;
  private final ScopeTableBuilder scopes;
  private final LongColumnBuilder resourceRows;
  private final LongColumnBuilder scopeRows;

  public OriginsBuilder(PageBuilder page) {
    resources = new ResourceTableBuilder(page);
    scopes = new ScopeTableBuilder(page);
    resourceRows = page.longs(OriginColumns.RESOURCE);
    resourceRows.markOftenRead();
    scopeRows = page.longs(OriginColumns.SCOPE);
  }

  /**
   * Returns the row of a resource, adding it if it is new.
   *
   * @param encoded starts with {@code length} bytes in the format of {@link OriginEntry}; not
   *     retained
   */
  public int resource(byte[] encoded, int length) {
    return resources.row(encoded, length);
  }

  /** Returns the row of a scope, adding it if it is new. */
  public int scope(byte[] encoded, int length) {
    return scopes.row(encoded, length);
  }

  /** Adds the resource and the scope of the page's next row. */
  public void add(int resource, int scope) {
    resourceRows.add(resource);
    scopeRows.add(scope);
  }

  /** Adds the index terms of all attributes. Call once, before the page is encoded. */
  public void collectTerms(PageTerms terms) {
    resources.collectTerms(terms);
    scopes.collectTerms(terms);
  }
}
