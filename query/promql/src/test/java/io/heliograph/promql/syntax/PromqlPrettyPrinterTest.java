package io.heliograph.promql.syntax;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PromqlPrettyPrinterTest {

  private static String printed(String query) {
    String text = PromqlPrettyPrinter.print(Parser.parse(query));
    assertThat(Printer.print(Parser.parse(text))).isEqualTo(Printer.print(Parser.parse(query)));
    return text;
  }

  @Test
  void shortExpression_staysOnOneLine() {
    assertThat(printed("sum(a)by(b)")).isEqualTo("sum by (b) (a)");
  }

  @Test
  void longExpression_isBrokenWhereItIsLong() {
    assertThat(
            printed(
                "histogram_quantile(0.99,sum by(le,job)(rate(http_duration_seconds_bucket"
                    + "{job='gateway',region='eu'}[5m])))/on(job)group_left -(max(limit_seconds))"))
        .isEqualTo(
            """
              histogram_quantile(
                0.99,
                sum by (le, job) (rate(http_duration_seconds_bucket{job="gateway",region="eu"}[5m]))
              )
            / on (job) group_left ()
              -(max(limit_seconds))\
            """);
  }

  @Test
  void longSubquery_isBrokenInItsExpression() {
    assertThat(
            printed(
                "max_over_time((http_server_duration_seconds_sum{job='gateway',region='eu'}"
                    + " - http_server_duration_seconds_sum{job='orders'})[1h:1m] offset 1d)"))
        .isEqualTo(
            """
            max_over_time(
              (
                  http_server_duration_seconds_sum{job="gateway",region="eu"}
                -
                  http_server_duration_seconds_sum{job="orders"}
              )[1h:1m] offset 1d
            )\
            """);
  }
}
