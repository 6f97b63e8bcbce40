package io.heliograph.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RegexSizeTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '→',
      value = {
        "'' → 0",
        "ab{1000} → 1001",
        "a{2,5}b{3,}c{0} → 9",
        "(a|b){10} → 50",
        "(a{10}){10} → 120",
        "a{1000}b{1000} → 2000",
        "[a-z(]{100} → 100",
        "[^]{1000}][[:alpha:]{1000}] → 2",
        "\\x{1000}{10}\\p{Greek} → 11",
        "a\\{1000} → 7",
        "\\Q(a{9})\\E{10} → 15",
        "a{,5} → 5",
        ")[ → 2",
        "a\\ → 2",
        "\\Qa → 1"
      })
  void parts_areCountedAsWrittenOut(String expression, int parts) {
    assertThat(RegexSize.parts(expression)).isEqualTo(parts);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(a{1000}){1000}",
        "((((a{1000}){1000}){1000}){1000}){1000}",
        "(?:(?:a{0,100}){100,}?){100}",
        "(a{1000})(?i){1000}",
        "(a{1000})\\Q\\E{1000}",
        "a{1000}(?i)*(?i){1000}",
        "(a{1000}[)]\\)\\Q)\\E){1000}",
        "(a{1000}[])][\\])][[:alpha:])]){1000}"
      })
  void nestedRepetitions_areRejected(String expression) {
    assertThatThrownBy(() -> RegexSize.parts(expression))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageMatching(
            "regular expression: repetitions expand to at least \\d+ more elements \\(expected: <= 20000\\)");
  }

  @Test
  void repetitions_inARow_addUp_butLiteralTextDoesNot() {
    assertThat(RegexSize.parts("a{1000}".repeat(20) + "word|".repeat(20_000))).isEqualTo(120_000);
    assertThatThrownBy(() -> RegexSize.parts("a{1000}".repeat(21)))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
