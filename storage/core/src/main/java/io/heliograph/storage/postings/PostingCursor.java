package io.heliograph.storage.postings;

import java.io.IOException;

/** Walks postings in order. Confined to one thread. */
interface PostingCursor {

  /** The posting that the cursor stands at, or {@link Posting#END}. */
  long current();

  /** Goes on to the next one. */
  void advance() throws IOException;
}
