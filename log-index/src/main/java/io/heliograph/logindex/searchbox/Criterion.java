package io.heliograph.logindex.searchbox;

import io.heliograph.storage.filter.Filter;
import java.util.List;

/** A condition on a value. Immutable. */
public sealed interface Criterion {

  /** The criterion's location in the query. */
  TextRange span();

  /** A bare word without stars. */
  record Word(String text, TextRange span) implements Criterion {}

  /** Text in quotation marks. */
  record Quoted(String text, TextRange span) implements Criterion {}

  /**
   * A bare word with wildcards: each star matches any text.
   *
   * @param text the pattern, including the stars
   */
  record Glob(String text, TextRange span) implements Criterion {}

  /** A regular expression. */
  record Regex(String pattern, TextRange span) implements Criterion {}

  /** Matches any value. */
  record Present(TextRange span) implements Criterion {}

  /**
   * A comparison.
   *
   * @param operand {@link Word} or {@link Quoted}
   */
  record Compare(Filter.Comparison comparison, Criterion operand, TextRange span)
      implements Criterion {}

  /** Matches any of several criteria. */
  record OneOf(List<Criterion> criteria, TextRange span) implements Criterion {
    public OneOf {
      criteria = List.copyOf(criteria);
    }
  }
}
