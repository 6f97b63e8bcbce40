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
    scopeRows = page.longs(OriginColumns.SCOPE);
  }

  /**
   * The row of a resource, which is added if the page hasn't it yet.
   *
   * @param encoded begins with {@code length} bytes as {@link OriginEntry} writes them; not kept
   */
  public int resource(byte[] encoded, int length) {
    return resources.row(encoded, length);
  }

  /** The row of a scope, the same way. */
  public int scope(byte[] encoded, int length) {
    return scopes.row(encoded, length);
  }

  /** Adds the resource and the scope of the page's next row. */
  public void add(int resource, int scope) {
    resourceRows.add(resource);
    scopeRows.add(scope);
  }

  /** Adds the index terms of all attributes. To be called once, before the page is encoded. */
  public void collectTerms(PageTerms terms) {
    resources.collectTerms(terms);
    scopes.collectTerms(terms);
  }
}
