package io.heliograph.syntax;

import com.google.re2j.Pattern;

/**
 * Bounds the total size of the regular expressions in one query. Each of them may be within its own
 * limit while thousands together exhaust the heap. Confined to one thread.
 */
public final class RegexBudget {

  /** About 12 MB when compiled. Enough for a list of literals as long as a whole query. */
  public static final int PARTS_MAX = 250_000;

  private long parts;

  /**
   * Counts an expression, whichever engine compiles it.
   *
   * @throws IllegalArgumentException if it is too large, alone or with those counted before
   */
  public void add(String expression) {
    parts += RegexSize.cost(expression);
    if (parts > PARTS_MAX) {
      throw new IllegalArgumentException(
          "regular expressions: at least %d elements in total (expected: <= %d; use fewer or smaller ones)"
              .formatted(parts, PARTS_MAX));
    }
  }

  /**
   * Compiles an expression. Queries and templates must use this, because RE2/J has no size limit.
   *
   * @param flags the flags of {@link Pattern}
   * @throws IllegalArgumentException if the expression is too large
   * @throws com.google.re2j.PatternSyntaxException if it is malformed
   */
  public static Pattern compile(String expression, int flags) {
    new RegexBudget().add(expression);
    return Pattern.compile(expression, flags);
  }
}
