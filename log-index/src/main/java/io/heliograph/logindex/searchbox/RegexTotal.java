package io.heliograph.logindex.searchbox;

import io.heliograph.regex.Regex;
import io.heliograph.storage.filter.Filter;

/**
 * Bounds the memory of all regular expressions and wildcards in one query. Confined to one thread.
 */
final class RegexTotal {

  private static final long BYTES_MAX = 12 << 20;

  private long bytes;

  /**
   * Adds the size of a valid filter's regular expressions to the total, and returns the filter.
   *
   * @throws SearchBoxException if the query's expressions are too large together
   */
  Filter counted(Filter filter, TextRange span) throws SearchBoxException {
    for (String pattern : Filter.patterns(filter)) {
      bytes += Regex.compileWithAnyDot(pattern).sizeBytes();
    }
    if (bytes > BYTES_MAX) {
      throw new SearchBoxException(
          span,
          "regular expressions: too large in total",
          "fewer or smaller expressions, or fewer wildcards");
    }
    return filter;
  }
}
