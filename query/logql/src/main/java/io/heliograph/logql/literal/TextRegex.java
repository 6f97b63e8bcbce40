package io.heliograph.logql.literal;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.heliograph.regex.ByteSearch;
import io.heliograph.regex.Regex;
import io.heliograph.regex.RegexMatcher;
import io.heliograph.regex.Requirement;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.syntax.RegexBudget;
import io.heliograph.syntax.RegexSize;
import java.util.Arrays;
import java.util.Optional;

/**
 * A regular expression in RE2 syntax that matches in linear time. An expression that is too large
 * for an automaton is run by RE2/J. Immutable.
 */
public final class TextRegex {

  /** Memory of RE2/J's program per part of an expression. */
  private static final int PART_BYTES = 48;

  private final Pattern pattern;
  private final boolean isWhole;
  private final Optional<Regex> automaton;

  private TextRegex(Pattern pattern, boolean isWhole, Optional<Regex> automaton) {
    this.pattern = pattern;
    this.isWhole = isWhole;
    this.automaton = automaton;
  }

  /**
   * Compiles an expression that must match the whole text. A dot matches any character.
   *
   * @throws IllegalArgumentException if it is malformed or too large
   */
  public static TextRegex whole(String expression) {
    return new TextRegex(
        pattern(expression, Pattern.DOTALL), true, automaton("(?:" + expression + ")"));
  }

  /**
   * Compiles an expression that may match anywhere in the text. A dot matches any character.
   *
   * @throws IllegalArgumentException if it is malformed or too large
   */
  public static TextRegex anywhere(String expression) {
    return new TextRegex(
        pattern(expression, Pattern.DOTALL), false, automaton(".*(?:" + expression + ").*"));
  }

  /**
   * Compiles an expression with RE2/J, for access to its groups.
   *
   * @throws IllegalArgumentException if it is malformed or too large
   */
  public static Pattern pattern(String expression, int flags) {
    try {
      return RegexBudget.compile(expression, flags);
    } catch (PatternSyntaxException e) {
      throw new IllegalArgumentException("invalid regular expression: " + e.getMessage(), e);
    }
  }

  /**
   * Compiles an expression that a search retains.
   *
   * @param budget the budget that is charged for the compiled expression
   */
  public static Pattern pattern(String expression, SearchBudget budget) {
    reserve(expression, budget);
    return pattern(expression, 0);
  }

  /** Reserves an expression's memory, because a query may have thousands of expressions. */
  private static void reserve(String expression, SearchBudget budget) {
    budget.reserve((long) PART_BYTES * RegexSize.parts(expression));
  }

  /** The substrings that every match contains. */
  public Requirement requirement() {
    return automaton.map(Regex::requirement).orElse(Requirement.NOTHING);
  }

  /** Whether the storage engine can compile a well-formed expression. */
  public static boolean hasAutomaton(String expression) {
    return automaton(expression).isPresent();
  }

  /** Compiles a well-formed expression. Returns empty if it is too large. */
  private static Optional<Regex> automaton(String expression) {
    try {
      return Optional.of(Regex.compileWithAnyDot(expression));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /**
   * Creates a predicate for use by one thread.
   *
   * @param budget the budget that is charged for the compiled expression and the automaton
   */
  public TextPredicate test(SearchBudget budget) {
    reserve(pattern.pattern(), budget);
    return automaton.map(regex -> test(regex, budget)).orElseGet(this::re2Predicate);
  }

  private static TextPredicate test(Regex regex, SearchBudget budget) {
    RegexMatcher matcher = regex.matcher();
    matcher.begin(budget);
    TextPredicate test = (text, from, to) -> matcher.matches(text, from, to - from);
    return regex
        .requiredText()
        .map(Requirement.Text::search)
        .map(search -> withPrefilter(search, regex.isContainment(), test))
        .orElse(test);
  }

  /** Adds a prefilter that rejects input without the substring that every match contains. */
  private static TextPredicate withPrefilter(
      ByteSearch required, boolean isContainment, TextPredicate test) {
    return (text, from, to) ->
        required.find(text, from, to) >= 0 && (isContainment || test.matches(text, from, to));
  }

  private TextPredicate re2Predicate() {
    return (text, from, to) -> {
      byte[] part = Arrays.copyOfRange(text, from, to);
      return isWhole ? pattern.matches(part) : pattern.matcher(part).find();
    };
  }
}
