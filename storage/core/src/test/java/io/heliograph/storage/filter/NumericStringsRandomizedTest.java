package io.heliograph.storage.filter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.storage.filter.Filter.Comparison;
import io.heliograph.testkit.Seeds;
import java.math.BigDecimal;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The expression of an order matches the strings that BigDecimal puts in that order. */
class NumericStringsRandomizedTest {

  private static final List<Comparison> ORDERS =
      List.of(
          Comparison.LESS,
          Comparison.LESS_OR_EQUAL,
          Comparison.GREATER_OR_EQUAL,
          Comparison.GREATER);

  private final SplittableRandom random = Seeds.random("NumericStringsRandomizedTest");

  @Test
  void decimalStrings_areOrderedByValue_andOthersNeverMatch() {
    for (int round = 0; round < 200; round++) {
      String limit =
          round < 16
              ? List.of("0", "1e300", "-1e-300", "" + Long.MIN_VALUE).get(round / 4)
              : decimal();
      Value value =
          limit.matches("-?\\d+")
              ? Value.of(Long.parseLong(limit))
              : Value.of(Double.parseDouble(limit));
      Comparison order = ORDERS.get(round % 4);
      ValuePredicate test =
          PageFilter.valuePredicate(
              new Filter.Regex(Field.anyAttribute("n"), NumericStrings.pattern(order, value)));
      for (int i = 0; i < 100; i++) {
        String text = i == 0 && !limit.contains("e") ? limit : decimal();
        int sign = new BigDecimal(text).compareTo(new BigDecimal(limit));
        boolean expected = List.of(sign < 0, sign <= 0, sign >= 0, sign > 0).get(round % 4);
        assertThat(matches(test, text)).as("%s %s %s", text, order, limit).isEqualTo(expected);
      }
      assertThat(List.of("", "-", ".", "n/a", "1.2.3", "5ms", "--1"))
          .noneMatch(text -> matches(test, text));
    }
  }

  private static boolean matches(ValuePredicate test, String text) {
    return test.text(text.getBytes(UTF_8), 0, text.length());
  }

  private String decimal() {
    return List.of("", "", "-", "+").get(random.nextInt(4))
        + digits()
        + (random.nextBoolean() ? "" : "." + digits());
  }

  private String digits() {
    StringBuilder digits = new StringBuilder();
    for (int i = random.nextInt(3); i >= 0; i--) {
      digits.append("00159".charAt(random.nextInt(5)));
    }
    return digits.toString();
  }
}
