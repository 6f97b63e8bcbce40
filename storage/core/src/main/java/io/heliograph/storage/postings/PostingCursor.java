package io.heliograph.storage.postings;

import java.io.IOException;

/** Iterates over postings in order. Confined to one thread. */
interface PostingCursor {

  /** The current posting, or {@link Posting#END}. */
  long current();

  /** Advances to the next posting. */
  void advance() throws IOException;
}
