package io.heliograph.logindex.searchbox;

import com.google.common.primitives.Longs;
import io.heliograph.logindex.LogFields;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.storage.filter.NumericStrings;
import io.heliograph.storage.filter.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Filters on a field whose values may have any type.
 *
 * <p>A bare word matches the equal string, and also the number or boolean that it parses as. A
 * quoted string matches only strings. Ordering comparisons are numeric if the word is a number,
 * also for strings, and otherwise lexicographic.
 */
record ValueFilters(Field field) implements FieldFilters {

  /** The index finds the few spellings of a whole number. 1.10 is not 1.1, as versions show. */
  private static final Pattern WHOLE = Pattern.compile("-?(0|[1-9][0-9]*)(\\.0+)?");

  private static final Pattern REAL =
      Pattern.compile("[+-]?([0-9]+\\.?[0-9]*|\\.[0-9]+)([eE][+-]?[0-9]{1,4})?");

  @Override
  public Filter single(Criterion criterion) throws SearchBoxException {
    return switch (criterion) {
      case Criterion.Word(String text, TextRange ignored) -> equalTo(text);
      case Criterion.Quoted(String text, TextRange ignored) ->
          isQualified(text) ? equalTo(text) : Filter.equal(field, Value.of(text));
      case Criterion.Glob(String text, TextRange span) ->
          RegexFilters.whole(field, globToRegex(text), span);
      case Criterion.Regex(String pattern, TextRange span) ->
          RegexFilters.anywhere(field, pattern, span);
      case Criterion.Present ignored -> Filter.exists(field);
      case Criterion.Compare(Comparison comparison, Criterion operand, TextRange ignored) ->
          compare(comparison, operand);
      case Criterion.OneOf nested ->
          throw new IllegalStateException("nested alternatives are not supported: " + nested);
    };
  }

  private boolean isQualified(String text) {
    return field.equals(LogFields.SERVICE) && text.contains("/");
  }

  private Filter equalTo(String word) {
    if (isQualified(word)) {
      return Filter.ofServices(List.of(word));
    }
    Set<Value> values = new LinkedHashSet<>();
    values.add(Value.of(word));
    number(word).ifPresent(values::add);
    if (WHOLE.matcher(word).matches()) {
      String digits = word.replaceFirst("\\.0+", "");
      Stream.of("", ".0", ".00", ".000").forEach(zeros -> values.add(Value.of(digits + zeros)));
    }
    if (word.equals("true") || word.equals("false")) {
      values.add(Value.of(Boolean.parseBoolean(word)));
    }
    return values.size() == 1
        ? Filter.equal(field, Value.of(word))
        : new Filter.In(field, List.copyOf(values));
  }

  private Filter compare(Comparison comparison, Criterion operand) {
    return switch (operand) {
      case Criterion.Word(String text, TextRange ignored) when comparison == Comparison.EQUAL ->
          equalTo(text);
      case Criterion.Word(String text, TextRange ignored) when comparison == Comparison.NOT_EQUAL ->
          Filter.and(Filter.exists(field), Filter.not(equalTo(text)));
      case Criterion.Word(String text, TextRange ignored) ->
          NumericStrings.compare(field, comparison, number(text).orElse(Value.of(text)));
      case Criterion.Quoted(String text, TextRange ignored) ->
          Filter.compare(field, comparison, Value.of(text));
      default -> throw new IllegalStateException("unexpected operand of a comparison: " + operand);
    };
  }

  private static String globToRegex(String glob) {
    StringBuilder pattern = new StringBuilder("(?s)");
    for (String piece : glob.split("(?<=\\*)|(?=\\*)")) {
      pattern.append(piece.equals("*") ? ".*" : RegexFilters.quote(piece));
    }
    return pattern.toString();
  }

  /**
   * Parses {@code word} as an integer if it fits, else as a double; empty if it is not a number.
   */
  private static Optional<Value> number(String word) {
    if (!REAL.matcher(word).matches()) {
      return Optional.empty();
    }
    Long integer = Longs.tryParse(word.startsWith("+") ? word.substring(1) : word);
    return Optional.of(integer == null ? Value.of(Double.parseDouble(word)) : Value.of(integer));
  }
}
