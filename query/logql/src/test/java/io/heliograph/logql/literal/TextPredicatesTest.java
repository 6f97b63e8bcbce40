package io.heliograph.logql.literal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextPredicatesTest {

  private static final SearchBudget BUDGET =
      SearchBudget.unlimited(new MemoryBudget(1 << 30), System::nanoTime);

  /** Tests a string embedded in a longer one, to detect reads beyond its bounds. */
  private static boolean matches(TextPredicate test, String text) {
    byte[] utf8 = ("9" + text + "9").getBytes(UTF_8);
    return test.matches(utf8, 1, utf8.length - 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "192.168.4.5/16 | from 192.168.9.1:80 | true",
        "192.168.4.5/16 | from 192.169.9.1 | false",
        "3.180.71.3 | 93.180.71.3 - - | false",
        "3.180.71.3 | at 3.180.71.3. | true",
        "10.0.0.1-10.0.0.9 | a=10.0.0.9,b | true",
        "10.0.0.1-10.0.0.9 | a=10.0.0.10,b | false",
        "::1 | to [::1]:80 | true",
        "::1 | 12:34:56 add face | false",
        "2001:db8::/32 | ip=2001:db8::8, x | true",
        "2001:db8::1-2001:db8::8 | 2001:db8::9 | false",
        "0.0.0.0/0 | 1.2.3.4 | true",
        "0.0.0.0/0 | 1.2.3.256 ::1 | false"
      })
  void addresses_areFoundWithinText(String range, String text, boolean isFound) {
    assertThat(matches(IpRange.parse(range), text)).isEqualTo(isFound);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "1.2.3", "1.2.3.4/33", "1.2.3.4-::1", "1.2.3.9-1.2.3.4", "1.2.3.4/"})
  void addresses_malformed_areRejected(String range) {
    assertThatThrownBy(() -> IpRange.parse(range))
        .hasMessageStartingWith("invalid IP address or range: " + range);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "<_> level=debug <_> | ts=1 level=debug x | true",
        "<_> level=debug <_> | ts=1 level=info x | false",
        "a<_>b | a-b | true",
        "a<_>b | a-bc | false",
        "a<_>b | ab | true",
        "a<_>ba | aba | true",
        "a<_>aba | aba | false",
        "abc | abc | true",
        "abc | abcd | false"
      })
  void pattern_describesWholeLine(String pattern, String line, boolean isMatch) {
    assertThat(matches(LinePattern.withoutLabels(pattern), line)).isEqualTo(isMatch);
  }

  @Test
  void pattern_ofDocumentation_capturesFields() {
    String line =
        "0.191.12.2 - - [10/Jun/2021:09:14:29 +0000] \"GET /api HTTP/1.1\" 200 2 \"-\" \"Go\""
            + " \"x\"";
    byte[] utf8 = line.getBytes(UTF_8);
    List<String> captured = new ArrayList<>();
    LinePattern.withLabels(
            "<ip> - - <_> \"<method> <uri> <_>\" <status> <size> <_> \"<agent>\" <_>")
        .capture(
            utf8,
            0,
            utf8.length,
            (name, from, to) -> captured.add(name + "=" + line.substring(from, to)));
    assertThat(captured)
        .containsExactly(
            "ip=0.191.12.2", "method=GET", "uri=/api", "status=200", "size=2", "agent=Go");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "abc", "<_>", "<a><b>", "<a><_> x"})
  void pattern_withoutLabelsOrText_isRejected(String pattern) {
    assertThatThrownBy(() -> LinePattern.withLabels(pattern))
        .hasMessageStartingWith("invalid pattern: ");
  }

  @ParameterizedTest
  @CsvSource({
    "b+c, abbcd, true",
    "^b, abc, false",
    "(?i)ERR|warn, an error, true",
    "'', abc, true",
    "a.c, 'a\nc', true"
  })
  void regex_isFoundAnywhere(String expression, String text, boolean isMatch) {
    assertThat(matches(TextRegex.anywhere(expression).test(BUDGET), text)).isEqualTo(isMatch);
  }

  /** Patterns too large for an automaton give the same results. */
  @ParameterizedTest
  @ValueSource(strings = {"", "x{0}"})
  void regex_howeverLong_matchesWholeText(String padding) {
    TextPredicate test = TextRegex.whole("a|b+" + padding.repeat(500)).test(BUDGET);
    assertThat(matches(test, "bb")).isTrue();
    assertThat(matches(test, "a\n")).isFalse();
    assertThat(matches(test, "cb")).isFalse();
    assertThat(matches(TextRegex.whole("a.*b" + padding.repeat(500)).test(BUDGET), "a\nb"))
        .isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"(", "a)(b", "(?=a)", "[b"})
  void regex_malformed_isRejected(String expression) {
    assertThatThrownBy(() -> TextRegex.anywhere(expression))
        .hasMessageStartingWith("invalid regular expression: ");
  }

  @Test
  void regexes_ofASearch_shareOneBudget() {
    String large = "(a{1000}){15}";
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(2 << 20), System::nanoTime)) {
      var _ = TextRegex.anywhere(large).test(budget);
      var _ = TextRegex.pattern(large, budget);

      assertThatThrownBy(() -> TextRegex.whole(large).test(budget))
          .isInstanceOf(CapacityExceededException.class);
    }
  }
}
