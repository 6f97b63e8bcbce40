package io.heliograph.client;

import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** Iterates over the pages of a trace search, fetching each on demand. Confined to one thread. */
final class TracePages implements Iterator<SearchTracesResponse> {

  /** Requests one page from the server. */
  @FunctionalInterface
  interface Search {
    SearchTracesResponse page(SearchTracesRequest request);
  }

  private final Search search;
  private SearchTracesRequest next;
  private boolean isAtEnd;

  TracePages(Search search, SearchTracesRequest first) {
    this.search = search;
    this.next = first;
  }

  @Override
  public boolean hasNext() {
    return !isAtEnd;
  }

  @Override
  public SearchTracesResponse next() {
    if (isAtEnd) {
      throw new NoSuchElementException("no more pages of traces");
    }
    SearchTracesResponse page = search.page(next);
    isAtEnd = page.getNextCursor().isEmpty();
    next = next.toBuilder().setCursor(page.getNextCursor()).build();
    return page;
  }
}
