package io.heliograph.promql.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.promql.syntax.Expr.VectorSelector;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.promql.syntax.LabelMatcher.Kind;
import io.heliograph.promql.syntax.Parser;
import io.heliograph.testkit.AllocatedBytes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesMatcherTest {

  private static boolean matches(Kind kind, String value, String actual) {
    return new SeriesMatcher(List.of(new LabelMatcher("host", kind, value)))
        .matches(Labels.EMPTY.with("host", actual));
  }

  @ParameterizedTest
  @CsvSource({
    "REGEX, a|b, b, true",
    "REGEX, a|b, ab, false",
    "REGEX, a|b, '', false",
    "REGEX, a|, '', true",
    "REGEX, 10\\.0|c, 10.0, true",
    "REGEX, 10\\.0|c, 1010, false",
    "REGEX, \\d|c, 7, true",
    "REGEX, a.|b, ac, true",
    "NOT_REGEX, a|b, b, false",
    "NOT_REGEX, a|b, c, true",
    "EQUAL, '', '', true",
    "NOT_EQUAL, a, '', true"
  })
  void label_isComparedAsAWhole(Kind kind, String value, String actual, boolean expected) {
    assertThat(matches(kind, value, actual)).isEqualTo(expected);
  }

  @Test
  void regex_testsEachNewValue() {
    var condition = new LabelMatcher("job", Kind.REGEX, "(.*/)?api").condition();

    assertThat(Stream.of("", "api", "api", "db", "db", "shop/api", "").map(condition::test))
        .containsExactly(false, true, true, false, false, true, false);
  }

  @Test
  void regex_buildsNoAutomaton_forAValueWithoutItsPrefix() {
    var condition = new LabelMatcher("job", Kind.REGEX, "shop-.*i").condition();
    boolean[] hits = {false};
    List<String> others = List.of("bank-api", "ads-api", "shop");

    assertThat(
            AllocatedBytes.ofSecondRun(() -> others.forEach(one -> hits[0] |= condition.test(one))))
        .isLessThan(1_000);
    assertThat(hits).containsExactly(false);
    assertThat(Stream.of("shop-api", "shop-db", "bank-api").map(condition::test))
        .containsExactly(true, false, false);
  }

  /** Dashboards choose many hosts. */
  @Test
  void list_mayBeLong() {
    String hosts =
        IntStream.range(0, 5_000)
            .mapToObj(host -> "host-" + host + "\\.example")
            .collect(Collectors.joining("|"));
    assertThat(Parser.parse("up{host=~`" + hosts + "`}")).isInstanceOf(VectorSelector.class);
    assertThat(matches(Kind.REGEX, hosts, "host-4999.example")).isTrue();
    assertThat(matches(Kind.REGEX, hosts, "host-4999-example")).isFalse();
  }
}
