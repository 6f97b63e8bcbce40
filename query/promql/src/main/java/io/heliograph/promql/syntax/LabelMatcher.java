package io.heliograph.promql.syntax;

import io.heliograph.regex.Regex;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.Token;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A condition on a label.
 *
 * @param value a string, or a regular expression that must match the whole label value
 */
public record LabelMatcher(String name, Kind kind, String value) {

  /** The label that holds a metric's name. */
  public static final String METRIC_NAME = "__name__";

  /** Names that need no quotes. */
  private static final Pattern PLAIN_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]*");

  /** How the value is compared. A missing label equals an empty one. */
  public enum Kind {
    EQUAL("="),
    NOT_EQUAL("!="),
    REGEX("=~"),
    NOT_REGEX("!~");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    /** The match operator for a token. */
    public static Optional<Kind> of(Token token) {
      return Stream.of(values()).filter(kind -> token.is(kind.text)).findFirst();
    }

    /** The operator in PromQL syntax. */
    public String text() {
      return text;
    }
  }

  /** A matcher for any of these values. */
  public static LabelMatcher oneOf(String name, Collection<String> values) {
    return new LabelMatcher(name, Kind.REGEX, LiteralAlternation.pattern(values));
  }

  /**
   * A thread-safe predicate on label values, where an empty value means a missing label.
   *
   * @throws IllegalArgumentException if the regular expression is invalid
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
   * The matching values, if the matcher lists them literally. An empty value means a missing label.
   */
  public Optional<Set<String>> texts() {
    return switch (kind) {
      case EQUAL -> Optional.of(Set.of(value));
      case REGEX -> LiteralAlternation.of(value);
      case NOT_EQUAL, NOT_REGEX -> Optional.empty();
    };
  }

  /**
   * The value as a regular expression.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public Regex compiled() {
    return CompiledRegexes.of(value);
  }

  private Predicate<String> regex() {
    return LiteralAlternation.of(value)
        .<Predicate<String>>map(texts -> texts::contains)
        .orElseGet(() -> rememberingLast(compiled()));
  }

  /**
   * Each match builds an automaton. Adjacent series often have the same job or instance, and most
   * values already lack the prefix of an expression such as {@code payments-.*}.
   */
  private static Predicate<String> rememberingLast(Regex regex) {
    var last = new AtomicReference<>(Map.entry("", regex.matches("")));
    String prefix = regex.prefix();
    return text ->
        text.startsWith(prefix)
            && last.updateAndGet(
                    one -> one.getKey().equals(text) ? one : Map.entry(text, regex.matches(text)))
                .getValue();
  }

  /** Whether a name needs no quotes. */
  static boolean isPlain(String name) {
    return PLAIN_NAME.matcher(name).matches();
  }

  /** The matcher in PromQL syntax. */
  public String text() {
    return quotedIfNeeded(name) + kind.text() + Literals.quoted(value);
  }

  /** Formats label names as a list in parentheses. */
  static String list(List<String> names) {
    return names.stream()
        .map(LabelMatcher::quotedIfNeeded)
        .collect(Collectors.joining(", ", "(", ")"));
  }

  private static String quotedIfNeeded(String name) {
    return isPlain(name) ? name : Literals.quoted(name);
  }
}
