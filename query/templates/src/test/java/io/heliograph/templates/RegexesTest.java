package io.heliograph.templates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RegexesTest {

  @Test
  void cache_keeps_expressions_until_their_total_size_reaches_the_limit() {
    Regexes regexes = new Regexes();
    Regexes.Compiled first = regexes.of("a+");
    assertThat(regexes.of("a+")).isSameAs(first);

    for (int i = 0; i < 14; i++) {
      var _ = regexes.of("(a{1000}){19}" + i);
    }

    assertThat(regexes.of("a+")).isNotSameAs(first);
  }
}
