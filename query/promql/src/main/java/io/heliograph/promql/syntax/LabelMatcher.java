package io.heliograph.promql.syntax;

import io.heliograph.regex.Regex;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.Token;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A condition on a label.
 *
 * @param value text, or a regular expression that the whole text must match
 */
public record LabelMatcher(String name, Kind kind, String value) {

  /** The label that holds a metric's name. */
  public static final String METRIC_NAME = "__name__";

  /** Names that need no quotes. */
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

  /** How the value is compared. A label that a series lacks is as an empty one. */
  public enum Kind {
    EQUAL("="),
    NOT_EQUAL("!="),
    REGEX("=~"),
    NOT_REGEX("!~");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /** The comparison that a token is. */
    public static Optional<Kind> of(Token token) {
      return Stream.of(values()).filter(kind -> token.is(kind.text)).findFirst();
    }

    /** As it is written. */
    public String text() {
      return text;
    }
  }

  /**
   * Tells which values meet the condition, an empty one standing for none. Thread-safe.
   *
   * @throws IllegalArgumentException if it has a malformed regular expression
   */
  public Predicate<String> condition() {
    return switch (kind) {
      case EQUAL -> value::equals;
      case NOT_EQUAL -> text -> !value.equals(text);
      case REGEX -> regex();
      case NOT_REGEX -> Predicate.not(regex());
    };
  }

  /**
   * The values that meet the condition, if they are few and listed; an empty one stands for none.
   */
  public Optional<Set<String>> texts() {
    return switch (kind) {
      case EQUAL -> Optional.of(Set.of(value));
      case REGEX -> TextList.of(value);
      case NOT_EQUAL, NOT_REGEX -> Optional.empty();
    };
  }

  private Predicate<String> regex() {
    return TextList.of(value)
        .<Predicate<String>>map(texts -> texts::contains)
        .orElseGet(() -> Regex.compile(value)::matches);
  }

  /** Whether a name may stand without quotes. */
  static boolean isPlain(String name) {
    return PLAIN_NAME.matcher(name).matches();
  }

  /** As it is written. */
  public String text() {
    return quotedIfNeeded(name) + kind.text() + Literals.quoted(value);
  }

  /** Names of labels in parentheses. */
  static String list(List<String> names) {
    return names.stream()
        .map(LabelMatcher::quotedIfNeeded)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static String quotedIfNeeded(String name) {
    return isPlain(name) ? name : Literals.quoted(name);
  }
}
