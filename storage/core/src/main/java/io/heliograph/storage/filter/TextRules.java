package io.heliograph.storage.filter;

/**
 * The rules by which a filter finds words, body fields and levels in text. A replayed deletion or
 * thinning decision must use the rules of the server that wrote it, or it would remove different
 * records. Released rules therefore never change: a correction needs a new constant.
 */
public enum TextRules {

  /**
   * The rules of release 064b7a6. {@code failed\nTimeout} has the words failed and ntimeout, {@code
   * side=buy|qty=5} has only the field side, and {@code ERRO[0007]} has no level. FIX messages are
   * ordinary text.
   */
  V1,

  /**
   * For queries, new records, and new deletions and decisions. Also finds the word timeout, the
   * field qty and the level error in those examples, and the fields of FIX messages.
   */
  V2
}
