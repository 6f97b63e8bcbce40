package io.heliograph.storage.filter;

/**
 * The rules by which a filter splits text into words and body fields. A replayed deletion must use
 * the rules of the server that wrote it, or it would delete different records.
 */
public enum Separators {

  /**
   * For deletion frames of version 1. {@code failed\nTimeout} has the words failed and ntimeout,
   * and {@code side=buy|qty=5} has only the field side. FIX messages are ordinary text.
   */
  PLAIN,

  /**
   * For queries and new deletions. Also finds the word timeout and the field qty in those examples,
   * and the fields of FIX messages.
   */
  EXTENDED
}
