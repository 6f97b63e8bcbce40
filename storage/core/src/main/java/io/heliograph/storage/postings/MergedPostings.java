package io.heliograph.storage.postings;

import java.io.IOException;
import org.apache.lucene.index.MergeState;
import org.apache.lucene.util.PriorityQueue;

/**
 * The postings of several segments in order, with the pages' numbers in the new one. One thread.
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
   * @param pages keeps the order of the pages; one that is dropped has a negative number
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
