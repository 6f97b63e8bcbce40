package io.heliograph.query.promql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.regex.Regex;
import io.heliograph.regex.RegexMatcher;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * A matcher, prepared for testing many values and for finding them in an index. Confined to one
 * thread.
 *
 * @param test takes the namespace, or an empty string, and the value
 * @param literals all values that the label of a matching series can have, if they are known
 * @param prefix the beginning of every matching value
 * @param namespaceLabel see {@link SeriesMatcher#namespaceLabel}
 */
record ValueMatcher(
    String label,
    BiPredicate<String, String> test,
    Optional<Set<String>> literals,
    String prefix,
    String namespaceLabel) {

  /** A regular expression that matches at most this many strings becomes term lookups. */
  private static final int LITERALS_MAX = 1_000;

  /** A value with more separators is not split, because its pieces need quadratic memory. */
  private static final int SEPARATORS_MAX = 8;

  static ValueMatcher of(LabelMatcher matcher) {
    String namespace = SeriesMatcher.namespaceLabel(matcher);
    boolean isPositive = matcher.kind() == LabelMatcher.Kind.REGEX;
    boolean isRegex = isPositive || matcher.kind() == LabelMatcher.Kind.NOT_REGEX;
    if (!isRegex
        || new LabelMatcher("", LabelMatcher.Kind.REGEX, matcher.value()).texts().isPresent()) {
      Optional<Set<String>> literals =
          namespace.isEmpty()
              ? matcher.texts()
              : matcher.texts().flatMap(texts -> withEnds(texts, '/'));
      return new ValueMatcher(
          matcher.name(),
          SeriesMatcher.withNamespace(matcher, matcher.condition()),
          literals,
          "",
          namespace);
    }
    Regex regex = matcher.compiled();
    RegexMatcher automaton = regex.matcher();
    boolean hasTerms = isPositive && namespace.isEmpty();
    return new ValueMatcher(
        matcher.name(),
        SeriesMatcher.withNamespace(
            matcher,
            text -> {
              byte[] utf8 = text.getBytes(UTF_8);
              return automaton.matches(utf8, 0, utf8.length) == isPositive;
            }),
        hasTerms ? regex.texts(LITERALS_MAX).map(Set::copyOf) : Optional.empty(),
        hasTerms ? regex.prefix() : "",
        namespace);
  }

  static ValueMatcher oneOf(String label, Set<String> values) {
    return new ValueMatcher(
        label, (_, value) -> values.contains(value), Optional.of(values), "", "");
  }

  /** Whether a series with this value of the label can match, given the right namespace. */
  boolean mayMatch(String value) {
    return namespaceLabel.isEmpty()
        ? test.test("", value)
        : literals.map(known -> known.contains(value)).orElse(true);
  }

  /**
   * The strings that can be the last piece of a joined value: {@code a/b/c}, {@code b/c} and {@code
   * c} for {@code a/b/c}. Empty if there are too many.
   */
  static Optional<Set<String>> withEnds(Set<String> values, char separator) {
    Set<String> ends = new HashSet<>(values);
    for (String value : values) {
      if (CharMatcher.is(separator).countIn(value) > SEPARATORS_MAX) {
        return Optional.empty();
      }
      for (int at = value.indexOf(separator); at >= 0; at = value.indexOf(separator, at + 1)) {
        ends.add(value.substring(at + 1));
      }
    }
    return Optional.of(ends);
  }
}
