package io.heliograph.client;

import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * The parts of all pages of found log records; a page is asked for when the one before is used up.
 * Confined to one thread.
 */
final class LogPages implements Iterator<SearchLogsResponse> {

  /** One call of the service. */
  @FunctionalInterface
  interface Search {
    Iterator<SearchLogsResponse> page(SearchLogsRequest request);
  }

  private final Search search;
  private final SearchLogsRequest request;
  private Iterator<SearchLogsResponse> page;

  /** Of the next page; empty where there is none, or where the last part has not come. */
  private String cursor = "";

  LogPages(Search search, SearchLogsRequest request) {
    this.search = search;
    this.request = request;
    this.page = search.page(request);
  }

  @Override
  public boolean hasNext() {
    return !cursor.isEmpty() || page.hasNext();
  }

  @Override
  public SearchLogsResponse next() {
    if (!cursor.isEmpty()) {
      page = search.page(request.toBuilder().setCursor(cursor).build());
    }
    if (!page.hasNext()) {
      throw new NoSuchElementException("no more log records");
    }
    SearchLogsResponse part = page.next();
    cursor = part.getNextCursor();
    return part;
  }
}
