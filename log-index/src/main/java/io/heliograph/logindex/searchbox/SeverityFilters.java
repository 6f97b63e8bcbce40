package io.heliograph.logindex.searchbox;

import io.heliograph.logindex.LogFields;
import io.heliograph.logindex.result.SeverityRange;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.storage.filter.Value;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Filters on the severity number. A severity name covers four numbers: {@code >warn} starts after
 * the last of them, {@code >=warn} at the first.
 */
enum SeverityFilters implements FieldFilters {
  SEVERITY;

  private static final Field FIELD = LogFields.SEVERITY;
  private static final String EXPECTED =
      "trace, debug, info, warn, error, fatal, one of them followed by 1 to 4, a number or"
          + " unspecified";
  private static final Pattern NAME =
      Pattern.compile("(trace|debug|info|warn|error|fatal)([1-4])?");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");

  /** An inclusive range of severity numbers. */
  private record Interval(long least, long greatest) {}

  @Override
  public Filter single(Criterion criterion) throws SearchBoxException {
    return switch (criterion) {
      case Criterion.Word(String text, TextRange span) -> compare(Comparison.EQUAL, text, span);
      case Criterion.Quoted(String text, TextRange span) -> compare(Comparison.EQUAL, text, span);
      case Criterion.Present ignored -> Filter.exists(FIELD);
      case Criterion.Compare(Comparison comparison, Criterion operand, TextRange ignored) ->
          switch (operand) {
            case Criterion.Word(String text, TextRange span) -> compare(comparison, text, span);
            case Criterion.Quoted(String text, TextRange span) -> compare(comparison, text, span);
            default ->
                throw new IllegalStateException("unexpected operand of a comparison: " + operand);
          };
      case Criterion.Glob(String text, TextRange span) ->
          throw new SearchBoxException(span, text, EXPECTED);
      case Criterion.Regex(String text, TextRange span) ->
          throw new SearchBoxException(span, text, EXPECTED);
      case Criterion.OneOf nested ->
          throw new IllegalStateException("nested alternatives are not supported: " + nested);
    };
  }

  private static Filter compare(Comparison comparison, String text, TextRange span)
      throws SearchBoxException {
    String name = text.toLowerCase(Locale.ROOT);
    if (name.equals("unspecified") && comparison == Comparison.EQUAL) {
      return Filter.not(Filter.exists(FIELD));
    }
    Interval numbers =
        interval(name).orElseThrow(() -> new SearchBoxException(span, text, EXPECTED));
    return compare(comparison, numbers);
  }

  private static Filter compare(Comparison comparison, Interval numbers) {
    return switch (comparison) {
      case EQUAL ->
          Filter.and(
              number(Comparison.GREATER_OR_EQUAL, numbers.least),
              number(Comparison.LESS_OR_EQUAL, numbers.greatest));
      case NOT_EQUAL ->
          Filter.or(
              number(Comparison.LESS, numbers.least), number(Comparison.GREATER, numbers.greatest));
      case LESS, GREATER_OR_EQUAL -> number(comparison, numbers.least);
      case GREATER, LESS_OR_EQUAL -> number(comparison, numbers.greatest);
    };
  }

  private static Filter number(Comparison comparison, long number) {
    return Filter.compare(FIELD, comparison, Value.of(number));
  }

  private static Optional<Interval> interval(String name) {
    if (NUMBER.matcher(name).matches()) {
      long number = Long.parseLong(name);
      return Optional.of(new Interval(number, number));
    }
    Matcher matcher = NAME.matcher(name.equals("warning") ? "warn" : name);
    if (!matcher.matches()) {
      return Optional.empty();
    }
    SeverityRange range = SeverityRange.valueOf(matcher.group(1).toUpperCase(Locale.ROOT));
    if (matcher.group(2) == null) {
      return Optional.of(new Interval(range.least(), range.greatest()));
    }
    long number = range.least() + Long.parseLong(matcher.group(2)) - 1;
    return Optional.of(new Interval(number, number));
  }
}
