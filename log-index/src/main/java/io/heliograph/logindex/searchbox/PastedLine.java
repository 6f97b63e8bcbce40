package io.heliograph.logindex.searchbox;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Offers to search for a query's text as it was written.
 *
 * <p>A pasted log line can contain search syntax by accident. In {@code position is -1500}, the
 * minus excludes the very record that the user wants. In quotation marks, every line finds itself.
 */
public final class PastedLine {
  /** A negative number or a command's option, which is rarely meant as an exclusion. */
  private static final Pattern SIGNED = Pattern.compile("[\\s(]-([$.]?\\d|\\p{Alpha}\\b)");

  private PastedLine() {}

  /** The query that searches for the text as one phrase. */
  public static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /**
   * The quoted query, if the query may have missed a line with its own text.
   *
   * @param hasResults whether it found records; these can be other lines that have the remaining
   *     words
   */
  public static Optional<String> offer(String query, boolean hasResults) {
    boolean isSuspect = !hasResults || SIGNED.matcher(query).find();
    return isSuspect && hasSyntax(query) ? Optional.of(quoted(query.strip())) : Optional.empty();
  }

  private static boolean hasSyntax(String query) {
    try {
      return switch (SearchBox.parse(query)) {
        // A single condition, such as level:error, is meant as one.
        case Expression.Everything _,
            Expression.Condition _,
            Expression.Text(Criterion.Quoted _, _) ->
            false;
        case Expression.AllOf all -> !all.parts().stream().allMatch(PastedLine::isWord);
        case Expression other -> !isWord(other);
      };
    } catch (SearchBoxException e) {
      // Without the tenant's keys, a word with a colon is an incomplete condition.
      return true;
    }
  }

  private static boolean isWord(Expression part) {
    return part instanceof Expression.Text text && text.criterion() instanceof Criterion.Word;
  }
}
