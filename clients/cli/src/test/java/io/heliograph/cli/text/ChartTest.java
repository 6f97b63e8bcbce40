package io.heliograph.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ChartTest {

  @Test
  void bars_reach_from_the_least_to_the_greatest_value() {
    assertThat(new Chart(new double[] {10, 13, 17}).lines(1)).containsExactly("▁▄█");
    assertThat(new Chart(new double[] {0, 15, 7}).lines(2)).containsExactly(" █ ", "▁██");
  }

  @Test
  void missing_value_has_no_bar() {
    assertThat(new Chart(new double[] {1, Double.NaN, Double.POSITIVE_INFINITY, 1}).lines(1))
        .containsExactly("▁  ▁");
    assertThat(new Chart(new double[] {Double.NaN}).lines(1)).containsExactly(" ");
    assertThat(new Chart(new double[0]).lines(1)).containsExactly("");
  }

  @Test
  void chart_with_fewer_columns_keeps_peaks() {
    double[] values = new double[1_000];
    values[501] = 5;
    values[502] = Double.NaN;

    Chart fitted = new Chart(values).fitted(10);

    assertThat(fitted.values().toArray()).containsExactly(0, 0, 0, 0, 0, 5, 0, 0, 0, 0);
    assertThat(fitted.fitted(20)).isSameAs(fitted);
  }
}
