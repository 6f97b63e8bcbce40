package io.heliograph.logql.literal;

import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import io.heliograph.storage.budget.SearchBudget;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the named groups of the first match of a regular expression in RE2 syntax.
 *
 * <p>A {@link Backtracker} handles the common expressions on ASCII text without allocation. RE2/J
 * handles the rest, so the time stays linear in the length of the text. Confined to one thread.
 */
public final class RegexGroups {

  private final String expression;
  private final SearchBudget budget;
  private final Pattern pattern;
  private final List<String> names;
  private final @Nullable Backtracker backtracker;

  /** The start and the end of each name's group; -1 if it is not part of the match. */
  private final int[] bounds;

  /** Rejects most texts without a match faster than RE2/J; compiled on first use. */
  private @Nullable TextPredicate mayMatch;

  /**
   * @param budget the budget that is charged for the compiled expression
   * @throws IllegalArgumentException if the expression is malformed or too large
   */
  public RegexGroups(String expression, SearchBudget budget) {
    this.expression = expression;
    this.budget = budget;
    this.pattern = TextRegex.pattern(expression, budget);
    this.names = pattern.namedGroups().keySet().stream().sorted().toList();
    this.bounds = new int[2 * names.size()];
    this.backtracker =
        RegexSubset.parse(expression, names)
            .map(parsed -> new Backtracker(parsed, bounds))
            .orElse(null);
  }

  /** The names of the groups, sorted. A group's number is its index here. */
  public List<String> names() {
    return names;
  }

  /** Searches {@code text[from, to)}; true if there is a match. */
  public boolean find(byte[] text, int from, int to) {
    Backtracker.Result result =
        backtracker == null ? Backtracker.Result.UNKNOWN : backtracker.find(text, from, to);
    return result == Backtracker.Result.UNKNOWN
        ? findWithRe2(text, from, to)
        : result == Backtracker.Result.MATCH;
  }

  private boolean findWithRe2(byte[] text, int from, int to) {
    if (mayMatch == null) {
      mayMatch = TextRegex.anywhere(expression).test(budget);
    }
    if (!mayMatch.matches(text, from, to)) {
      return false;
    }
    Matcher match = pattern.matcher(Arrays.copyOfRange(text, from, to));
    if (!match.find()) {
      return false;
    }
    for (int group = 0; group < names.size(); group++) {
      int start = match.start(names.get(group));
      bounds[2 * group] = start < 0 ? -1 : from + start;
      bounds[2 * group + 1] = start < 0 ? -1 : from + match.end(names.get(group));
    }
    return true;
  }

  /** The index in the text at which a group of the last match starts, or -1. */
  public int start(int group) {
    return bounds[2 * group];
  }

  /** The index in the text at which a group of the last match ends, or -1. */
  public int end(int group) {
    return bounds[2 * group + 1];
  }
}
