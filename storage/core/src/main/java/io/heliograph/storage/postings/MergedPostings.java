package io.heliograph.storage.postings;

import java.io.IOException;
import org.apache.lucene.index.MergeState;
import org.apache.lucene.util.PriorityQueue;

/**
 * Merges the postings of several segments in order, renumbering the pages. Confined to one thread.
 */
final class MergedPostings implements PostingCursor {

  /** Postings of a segment, renumbered. */
  private static final class Part {

    private final PostingCursor postings;
    private final MergeState.DocMap pages;
    private long current;

    Part(PostingCursor postings, MergeState.DocMap pages) throws IOException {
      this.postings = postings;
      this.pages = pages;
      renumber();
    }

    private void renumber() throws IOException {
      long at = postings.current();
      while (at != Posting.END && pages.get(Posting.page(at)) < 0) {
        postings.advance();
        at = postings.current();
      }
      current = at == Posting.END ? at : Posting.of(Posting.hash(at), pages.get(Posting.page(at)));
    }

    void advance() throws IOException {
      postings.advance();
      renumber();
    }
  }

  private final PriorityQueue<Part> parts;

  MergedPostings(int maxParts) {
    this.parts =
        new PriorityQueue<>(maxParts) {
          @Override
          protected boolean lessThan(Part left, Part right) {
            return left.current < right.current;
          }
        };
  }

  /**
   * Adds a segment.
   *
   * @param pages an order-preserving map of page numbers; negative for dropped pages
   */
  void add(PostingCursor postings, MergeState.DocMap pages) throws IOException {
    parts.add(new Part(postings, pages));
  }

  @Override
  public long current() {
    return parts.size() == 0 ? Posting.END : parts.top().current;
  }

  @Override
  public void advance() throws IOException {
    parts.top().advance();
    parts.updateTop();
  }
}
