package io.heliograph.storage.filter;

import io.heliograph.base.text.Escapes;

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
   * For queries, new records and new decisions. Also finds the word timeout, the field qty and the
   * level error in those examples, and the fields of FIX messages.
   */
  V2,

  /**
   * As {@link #V2}, but always detects levels again. A stored level depends on the release that
   * wrote the page, so it can differ between replicas, and change with a restore.
   */
  V3,

  /**
   * As {@link #V3}, but finds words only as written, so that deleting smith spares {@code
   * CORP\tsmith}. A negated word still has both readings: {@code -timeout} spares {@code
   * failed\nTimeout}. These rules therefore match a subset of what {@link #V3} matches.
   */
  V4;

  /** The rules for a condition inside an odd number of negations. */
  public TextRules negated() {
    return this == V4 ? V3 : this;
  }

  /** Whether a text has a second reading, in which escapes separate words. */
  public boolean readsEscapes() {
    return this == V2 || this == V3;
  }

  /**
   * The pattern to match for a regular expression. That of a word with a star, such as {@code
   * sm*h}, lists the escapes among the separators before the word.
   */
  public String pattern(Filter.Regex regex) {
    return this == V4 ? regex.pattern().replace("|" + Escapes.REGEX, "") : regex.pattern();
  }
}
