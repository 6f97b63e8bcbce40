package io.heliograph.storage.postings;

import java.io.IOException;

/** The postings of a segment in order, in memory or in a file. Thread-safe. */
interface PostingList {

  /** Number of postings. */
  long size();

  /** Number of distinct hashes. */
  long hashCount();

  /** A cursor at the first posting whose unsigned hash is at least {@code hash}. */
  default PostingCursor from(int hash) throws IOException {
    Seeker cursor = seeker();
    cursor.seek(hash);
    return cursor;
  }

  /** An unpositioned cursor; the caller must seek first. */
  Seeker seeker();

  /** A cursor that can seek to any hash. */
  interface Seeker extends PostingCursor {

    /** Moves to the first posting whose unsigned hash is at least {@code hash}. */
    void seek(int hash) throws IOException;
  }
}
