package io.heliograph.storage.index;

import static org.apache.lucene.search.DocIdSetIterator.NO_MORE_DOCS;

import java.util.BitSet;

/** Walks the buffered pages that have some value, as Lucene walks documents. One thread. */
final class PageCursor {

  private final BitSet pages;
  private int page = -1;

  PageCursor(BitSet pages) {
    this.pages = pages;
  }

  /** The page come to; -1 before the first, {@code NO_MORE_DOCS} after the last. */
  int page() {
    return page;
  }

  /** Goes to a page; returns whether it has the value. */
  boolean moveTo(int target) {
    page = target;
    return pages.get(target);
  }

  /** Goes to the first page at or after {@code target} that has the value. */
  int advance(int target) {
    int next = pages.nextSetBit(target);
    page = next < 0 ? NO_MORE_DOCS : next;
    return page;
  }

  /** How many pages have the value. */
  int count() {
    return pages.cardinality();
  }
}
