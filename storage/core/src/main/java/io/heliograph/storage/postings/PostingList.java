package io.heliograph.storage.postings;

import java.io.IOException;

/** The postings of a segment in order, wherever they are. Thread-safe. */
interface PostingList {

  /** Number of postings. */
  long size();

  /** Number of distinct hashes. */
  long hashCount();

  /** A cursor at the first posting whose hash is, unsigned, at least {@code hash}. */
  default PostingCursor from(int hash) throws IOException {
    Seeker cursor = seeker();
    cursor.seek(hash);
    return cursor;
  }

  /** A cursor that stands nowhere until it has sought. */
  Seeker seeker();

  /** A cursor that can go to any hash. */
  interface Seeker extends PostingCursor {

    /** Goes to the first posting whose hash is, unsigned, at least {@code hash}. */
    void seek(int hash) throws IOException;
  }
}
