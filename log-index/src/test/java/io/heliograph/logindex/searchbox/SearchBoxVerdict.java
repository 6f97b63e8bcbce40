package io.heliograph.logindex.searchbox;

import static org.assertj.core.api.Assertions.assertThat;

/** Invariants for any search box input. */
final class SearchBoxVerdict {

  private SearchBoxVerdict() {}

  /** Fails unless the input is parsed, or rejected with a position inside it. */
  static void check(String text) {
    try {
      SearchBox.filter(text);
      SearchBox.filter(text, name -> false);
      SearchBox.reading(text, name -> false)
          .ifPresent(reading -> assertThat(text).contains(reading.part()));
      assertInside(text, SearchBox.parse(text).span());
    } catch (SearchBoxException e) {
      assertInside(text, e.where());
      assertThat(e.getMessage()).as(text).matches("(?s).* \\(expected: .+\\)");
    } catch (RuntimeException | StackOverflowError e) {
      throw new AssertionError("query: " + text, e);
    }
  }

  private static void assertInside(String text, TextRange span) {
    assertThat(span.start()).as(text).isBetween(0, text.length());
    assertThat(span.end()).as(text).isBetween(span.start(), text.length());
  }
}
