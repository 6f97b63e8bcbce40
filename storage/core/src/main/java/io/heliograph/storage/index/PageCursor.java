package io.heliograph.storage.index;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import java.util.BitSet;

/**
 * Iterates over the buffered pages that have a value, like a Lucene iterator. Confined to one
 * thread.
 */
final class PageCursor {

  private final BitSet pages;
  private int page = -1;

  PageCursor(BitSet pages) {
    this.pages = pages;
  }

  /** The current page; -1 before the first, {@code NO_MORE_DOCS} after the last. */
  int page() {
    return page;
  }

  /** Moves to a page; returns whether it has the value. */
  boolean moveTo(int target) {
    page = target;
    return pages.get(target);
  }

  /** Advances to the first page at or after {@code target} that has the value. */
  int advance(int target) {
    int next = pages.nextSetBit(target);
    page = next < 0 ? NO_MORE_DOCS : next;
    return page;
  }

  /** The number of pages that have the value. */
  int count() {
    return pages.cardinality();
  }
}
