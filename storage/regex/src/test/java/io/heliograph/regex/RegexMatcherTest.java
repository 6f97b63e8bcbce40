package io.heliograph.regex;

import static com.google.common.base.Preconditions.checkState;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.testkit.Seeds;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Hostile expressions and inputs; RegexRandomizedTest covers semantics. */
class RegexMatcherTest {

  /** Has a state for each set of places where an a was in the last nineteen letters. */
  private static final String MANY_STATES = "(?s:.*)a[ab]{18}c(?s:.*)";

  /** Allows a number of time checks and of reserved bytes. */
  private static final class Budget implements MatchBudget {

    private int checksLeft;
    private long bytesLeft;

    Budget(int checks, long bytes) {
      checksLeft = checks;
      bytesLeft = bytes;
    }

    @Override
    public void checkTime() {
      checkState(--checksLeft > 0, "out of time");
    }

    @Override
    public void reserve(long bytes) {
      bytesLeft -= bytes;
      checkState(bytesLeft >= 0, "out of memory");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(?:a{1000}){1000}",
        "(?:(?:(?:){1000}){1000}){1000}",
        "(?:(?:^|$){1000}){1000}",
        "(?:\\pL{1000}|\\PL{1000}){9}"
      })
  void expression_thatIsTooLarge_isRejected(String pattern) {
    assertThatThrownBy(() -> Regex.compile(pattern))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("more than 10000 elements")
        .hasMessageContaining("smaller counts");
  }

  @Test
  void expression_thatIsTooLong_isRejected() {
    assertThat(Regex.compile("(".repeat(500) + ")".repeat(500)).matches("")).isTrue();
    assertThatThrownBy(() -> Regex.compile("a".repeat(1_001)))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("regular expression: 1001 characters (expected: <= 1000)");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "ab(c     ~ 2 ~ a ) for this (",
        "ab)c     ~ 2 ~ a ( before its )",
        "a[b-      ~ 4 ~ a character and ]",
        "a**       ~ 2 ~ one repetition",
        "a{1000}{1000} ~ 7 ~ one repetition",
        "*         ~ 0 ~ something to repeat",
        "a{1001}   ~ 1 ~ ascending counts up to 1000",
        "a(?=b)    ~ 1 ~ no look-around",
        "\\p{Zork} ~ 0 ~ a script such as Greek",
        "(a)\\1    ~ 3 ~ an RE2 escape sequence",
        "a\\       ~ 1 ~ an RE2 escape sequence",
      })
  void malformed_expression_isRejectedWithItsPosition(
      String pattern, int position, String expected) {
    assertThatThrownBy(() -> Regex.compile(pattern))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("position " + position + ": ")
        .hasMessageContaining(expected);
  }

  @Test
  void bytes_thatAreNotUtf8_areReplacementCharacters() {
    byte[] text = {'a', (byte) 0xff, 'b', (byte) 0xe6, (byte) 0x9c};
    assertThat(Regex.compile("a.b.").matcher().matches(text, 0, text.length)).isTrue();
    assertThat(Regex.compile("a\\x{fffd}b\\x{fffd}").matcher().matches(text, 0, text.length))
        .isTrue();
    assertThat(Regex.compile("a.b").matcher().matches(text, 0, text.length)).isFalse();
  }

  @Test
  void states_thatAreEvicted_changeNothing() {
    SplittableRandom random = Seeds.random("RegexMatcherTest");
    RegexMatcher matcher = Regex.compile(MANY_STATES).matcher();
    for (int round = 0; round < 300; round++) {
      byte[] text = letters(random, random.nextInt(20, 4_000));
      int place = random.nextInt(text.length);
      text[place] = 'c';
      assertThat(matcher.matches(text, 0, text.length))
          .isEqualTo(place >= 19 && text[place - 19] == 'a');
    }
  }

  private static byte[] letters(SplittableRandom random, int length) {
    byte[] text = new byte[length];
    for (int i = 0; i < length; i++) {
      text[i] = (byte) (random.nextBoolean() ? 'a' : 'b');
    }
    return text;
  }

  @Test
  void matcher_checksTheDeadline_whileItReads() {
    RegexMatcher matcher = Regex.compile("(?s:.*)(?:[ab]{0,90}c?){90}d(?s:.*)").matcher();
    matcher.begin(new Budget(10, 1 << 24));
    byte[] text = letters(new SplittableRandom(1), 10_000);
    assertThatThrownBy(() -> matcher.matches(text, 0, text.length)).hasMessage("out of time");
  }

  @Test
  void matcher_reservesMemoryForItsStates_upToABound() {
    byte[] text = letters(new SplittableRandom(1), 100_000);
    RegexMatcher bounded = Regex.compile(MANY_STATES).matcher();
    bounded.begin(new Budget(Integer.MAX_VALUE, 1 << 21));
    assertThat(bounded.matches(text, 0, text.length)).isFalse();
    RegexMatcher matcher = Regex.compile(MANY_STATES).matcher();
    matcher.begin(new Budget(Integer.MAX_VALUE, 1 << 16));
    assertThatThrownBy(() -> matcher.matches(text, 0, text.length)).hasMessage("out of memory");
  }

  /** Each part can lead to the next, so thousands are reachable from the first. */
  @Test
  void chainOfOptionalParts_needsNoMoreStackThanAnythingElse() throws InterruptedException {
    AtomicBoolean isFound = new AtomicBoolean();
    Runnable search =
        () -> isFound.set(Regex.compile("(?s:.*)(?:(?:a?){700}){7}b").matches("x aab"));
    Thread thread = new Thread(null, search, "small stack", 256 << 10);
    thread.start();
    thread.join();
    assertThat(isFound).isTrue();
  }

  @Test
  void anyDot_matchesLineFeeds_unlessDisabled() {
    String sql = "SELECT size\n  FROM tools\n WHERE id = ?";
    assertThat(Regex.compileWithAnyDot(".*FROM tools.*").matches(sql)).isTrue();
    assertThat(Regex.compileWithAnyDot("SELECT.+(?:FROM|INTO).+").matches(sql)).isTrue();
    assertThat(Regex.compileWithAnyDot("(?-s).*FROM tools.*").matches(sql)).isFalse();
    assertThat(Regex.compileWithAnyDot(".*refused.*").isContainment()).isTrue();
    assertThat(Regex.compile(".*FROM tools.*").matches(sql)).isFalse();
  }

  @Test
  void requirement_occursInEveryMatch() {
    assertThat(Regex.compile("(?s:.*)(?:timeout after \\d+ ms)(?s:.*)").requiredText())
        .hasValueSatisfying(text -> assertThat(text.text()).isEqualTo("timeout after "));
    assertThat(Regex.compile("(?i)GET \\d+").requiredText())
        .hasValueSatisfying(text -> assertThat(text.text()).isEqualTo("get "));
    assertThat(Regex.compile("(?s).*refused.*").isContainment()).isTrue();
    assertThat(Regex.compile(".*refused.*").isContainment()).isFalse();
    assertThat(Regex.compile("(?s).*(?:ab){2}.*").isContainment()).isFalse();
    assertThat(Regex.compile("refused|reset").requiredText()).isEmpty();
  }

  @Test
  void requiredAlternatives_areLongAndFew() {
    assertThat(alternatives("(?:refused|reset) .*")).containsExactly("refused", "reset");
    assertThat(alternatives("(?:refused|reset) by peer")).containsExactly(" by peer");
    assertThat(alternatives("GET|PUT|POST|HEAD")).isEmpty();
    assertThat(alternatives("refused|(?:a|b|c|d)x?")).isEmpty();
    assertThat(alternatives("refused|[0-9]+")).isEmpty();
  }

  private static List<String> alternatives(String pattern) {
    return Regex.compile(pattern).requiredAlternatives(3).stream()
        .map(Requirement.Text::text)
        .toList();
  }

  @Test
  void texts_ofAnAlternation_areItsWords() {
    assertThat(texts("a|b|cd")).containsExactly("a", "b", "cd");
    assertThat(texts("^(?:GET|PUT) /v[12]$"))
        .containsExactly("GET /v1", "GET /v2", "PUT /v1", "PUT /v2");
    assertThat(texts("colou?r{1,2}")).containsExactly("color", "colorr", "colour", "colourr");
    assertThat(texts("(?i)ab")).containsExactlyInAnyOrder("ab", "aB", "Ab", "AB");
    assertThat(texts("")).containsExactly("");
    assertThat(Regex.compile("a.*").texts(100)).isEmpty();
    assertThat(Regex.compile("[a-z]{2}").texts(100)).isEmpty();
    assertThat(Regex.compile("a\\x{fffd}").texts(100)).isEmpty();
  }

  private static List<String> texts(String pattern) {
    return Regex.compile(pattern).texts(100).orElseThrow();
  }

  @Test
  void prefix_startsEveryMatch() {
    assertThat(Regex.compile("^api-.*-v\\d").prefix()).isEqualTo("api-");
    assertThat(Regex.compile("api|app").prefix()).isEmpty();
    assertThat(Regex.compile("ab*").prefix()).isEqualTo("a");
  }
}
