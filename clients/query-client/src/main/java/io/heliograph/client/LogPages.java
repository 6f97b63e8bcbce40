package io.heliograph.client;

import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Iterates over the response messages of all pages of a log search. The next page is requested once
 * the current page has been consumed. Confined to one thread.
 */
final class LogPages implements Iterator<SearchLogsResponse> {

  /** Requests one page from the server. */
  @FunctionalInterface
  interface Search {
    Iterator<SearchLogsResponse> page(SearchLogsRequest request);
  }

  private final Search search;
  private final SearchLogsRequest request;
  private Iterator<SearchLogsResponse> page;

  /**
   * The next page's cursor. Empty on the last page, and until a page's last message has been read.
   */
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
