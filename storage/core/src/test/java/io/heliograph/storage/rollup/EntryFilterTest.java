package io.heliograph.storage.rollup;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EntryFilterTest {

  private static final Field BODY = Field.intrinsic("body");

  @ParameterizedTest
  @CsvSource({
    "swordfish 42, password swordfish <*> rejected, true",
    "Swordfish 42, password swordfish <*> rejected, true",
    "key=swordfish&id=7, GET key=swordfish&id=<*>, true",
    "at 2024-01-01 10:00 by swordfish, login at <*> by swordfish, true",
    "swordfish v2 42 times, swordfish v2 <*> times, true",
    "swordfish 42, password marlin <*> rejected, false",
    "swordfish 42, swordfish rejected <*> times, false",
    "swordfish v3, swordfish v2 took <*>, false",
    "for user 7, loaded for user <*>, false",
  })
  void phrase_withAValue_findsThePatternThatMasksIt(
      String phrase, String pattern, boolean isFound) {
    assertThat(finds(new Filter.Phrase(BODY, phrase), pattern)).isEqualTo(isFound);
  }

  @Test
  void maskedNumber_doesNotHideAnotherWord() {
    Filter number = new Filter.Word(BODY, "42");
    Filter both = Filter.and(new Filter.Word(BODY, "swordfish"), number);

    assertThat(finds(both, "swordfish of <*>")).isTrue();
    assertThat(finds(both, "swordfish of ann")).isFalse();
    assertThat(finds(number, "swordfish of <*>")).isFalse();
  }

  private static boolean finds(Filter filter, String pattern) {
    return new EntryFilter(filter).finds(new SummaryEntry(), SliceDeletion.MESSAGE_FIELDS, pattern);
  }
}
