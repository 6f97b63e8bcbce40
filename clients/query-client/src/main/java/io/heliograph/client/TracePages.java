package io.heliograph.client;

import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import java.util.Iterator;
import java.util.NoSuchElementException;

/** Pages of found traces, each fetched when it is asked for. Confined to one thread. */
final class TracePages implements Iterator<SearchTracesResponse> {

  /** One call of the service. */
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
