package io.heliograph.promql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.regex.Regex;
import org.junit.jupiter.api.Test;

class CompiledRegexesTest {

  @Test
  void expression_isCompiledOnce_untilOthersDisplaceIt() {
    Regex first = regex("a{pod=~'cart-.*'}");
    assertThat(regex("b{job!~'cart-.*'}")).isSameAs(first);

    for (int i = 0; i < 40; i++) {
      var _ = CompiledRegexes.of("x".repeat(900) + i);
    }
    assertThat(regex("a{pod=~'cart-.*'}")).isNotSameAs(first);
  }

  private static Regex regex(String selector) {
    return Parser.parseSelector(selector).matchers().stream()
        .filter(matcher -> !matcher.name().equals(LabelMatcher.METRIC_NAME))
        .findFirst()
        .orElseThrow()
        .compiled();
  }
}
