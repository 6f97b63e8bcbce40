package io.heliograph.storage.filter;

import io.heliograph.regex.ByteSearch;
import io.heliograph.regex.Regex;
import io.heliograph.regex.RegexMatcher;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import org.jspecify.annotations.Nullable;

/**
 * Matches texts with a regular expression. If every match contains some text, that is searched for
 * first, and only texts that have it are matched. Confined to one thread.
 */
final class RegexPredicate implements ValuePredicate {

  private final RegexMatcher matcher;
  private final @Nullable ByteSearch required;

  /** Whether having the required text is all that is asked. */
  private final boolean isContainment;

  private RegexPredicate(Regex regex) {
    this.matcher = regex.matcher();
    this.required = regex.requiredText().map(Requirement.Text::search).orElse(null);
    this.isContainment = regex.isContainment();
  }

  /**
   * Compiles an expression.
   *
   * @throws IllegalArgumentException if it is malformed or too large
   */
  static RegexPredicate of(String pattern) {
    return new RegexPredicate(Regex.compileWithAnyDot(pattern));
  }

  @Override
  public void begin(SearchBudget budget) {
    matcher.begin(budget);
  }

  @Override
  public boolean looksIntoTexts() {
    return true;
  }

  @Override
  public boolean text(byte[] data, int offset, int length) {
    return matcher.matches(data, offset, length);
  }

  @Override
  public RowSet texts(BytesColumn column, SearchBudget budget) {
    if (required == null) {
      return TextScan.entries(column, matcher::matches, budget);
    }
    return TextScan.entriesWith(
        required, column, isContainment ? TextScan.ANY : matcher::matches, budget);
  }
}
