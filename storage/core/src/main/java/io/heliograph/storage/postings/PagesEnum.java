package io.heliograph.storage.postings;

import java.util.Arrays;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/** The pages of one term, without frequency or position. Confined to one thread. */
final class PagesEnum extends PostingsEnum {

  private final int[] pages;
  private int at = -1;

  /**
   * @param pages the page numbers, in ascending order
   */
  PagesEnum(int[] pages) {
    this.pages = pages;
  }

  @Override
  public int docID() {
    if (at < 0) {
      return -1;
    }
    return at < pages.length ? pages[at] : NO_MORE_DOCS;
  }

  @Override
  public int nextDoc() {
    at++;
    return docID();
  }

  @Override
  public int advance(int target) {
    int from = Math.max(at, 0);
    int found = from < pages.length ? Arrays.binarySearch(pages, from, pages.length, target) : from;
    at = found < 0 ? -found - 1 : found;
    return docID();
  }

  @Override
  public long cost() {
    return pages.length;
  }

  @Override
  public int freq() {
    return 1;
  }

  @Override
  public int nextPosition() {
    return -1;
  }

  @Override
  public int startOffset() {
    return -1;
  }

  @Override
  public int endOffset() {
    return -1;
  }

  @Override
  public @Nullable BytesRef getPayload() {
    return null;
  }
}
