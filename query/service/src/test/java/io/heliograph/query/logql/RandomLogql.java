package io.heliograph.query.logql;

import java.util.SplittableRandom;

/** Generates LogQL queries for {@link RandomRecords}. */
public record RandomLogql(SplittableRandom random) {

  private static final String[] LABELS = {
    "http_method",
    "a_b",
    "a_x",
    "x",
    "x_extracted",
    "took",
    "service_name",
    "service_name",
    "service_name_extracted",
    "detected_level",
    "severity_text",
    "severity_number",
    "event_name",
    "scope_name",
    "trace_id",
  };
  private static final String[] VALUES = {
    "GET",
    "1",
    "1.5",
    "true",
    "[\"GET\"]",
    "connection reset",
    "error",
    "unknown",
    "",
    "",
    "unknown_service",
    "GET|1",
    "G.*",
    ".+",
    ".+",
  };

  public String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  public String query() {
    StringBuilder query = new StringBuilder("{");
    for (int i = random.nextInt(3); i > 0; i--) {
      query.append(condition()).append(i > 1 ? ", " : "");
    }
    query.append("}");
    for (int i = random.nextInt(3); i > 0; i--) {
      query.append(
          switch (random.nextInt(7)) {
            case 2 -> one(" | json", " | logfmt", " | regexp `took=(?P<took>\\d+)`", " | x > 1");
            case 3 ->
                one(
                    " | drop __error__",
                    " | keep x, took",
                    " | label_format a_b=x",
                    " | line_format `{{.x}}`");
            case 4 -> " | " + condition();
            case 0 -> " | " + condition() + one(" or ", " and ") + condition();
            case 1 -> " " + one("|~", "!~") + " `" + one("re.et", "^GET", "[0-9]", "\"x\"") + "`";
            default ->
                " " + one("|=", "!=") + " `" + one("reset", "GET", "1", "", "x", "\":") + "`";
          });
    }
    return query.toString();
  }

  /** A query for {@link RandomRecords#spellings}. */
  String ofFields() {
    return "{}"
        + one("", "", "", " | unpack", " | decolorize", " | drop x", " != `a=1`")
        + one(" | json", " | json x", " | logfmt", " | json | logfmt", " | pattern `x=<x>`")
        + one("", "", "", " | line_format `x={{.a}}`", " | label_format x=`rejected`")
        + " | "
        + ofField()
        + one("", "", " or " + ofField(), " and " + ofField());
  }

  private String ofField() {
    return one(
        "x=`order/1 filled`",
        "x=`order/1 filled`",
        "x=`rejected`",
        "x=`it's`",
        "x=\"tab\\tquote\\\"Börse\"",
        "x=~`rejected|order.*filled`",
        "x=~`(?i)REJECTED`",
        "x=~`rejected|`",
        "x!=`rejected`",
        "x_extracted=`rejected`",
        "a=`0012345678`",
        "a=`12345678901234567890123`",
        "a > 1");
  }

  private String condition() {
    String comparison = one("=", "=", "!=", "=~", "!~");
    String value = one(VALUES);
    return one(LABELS)
        + comparison
        + "`"
        + (comparison.endsWith("~") ? value.replace("[", "\\[") : value)
        + "`";
  }

  /** Without one of these filters, a line with an error would fail a metric query. */
  public String errors() {
    return one(" | __error__=``", " | __error__=~`.*`");
  }

  /** Unwrapped values are multiples of a half, so their sums do not depend on the order. */
  public String metricQuery() {
    String range = errors() + one(" [2s])", " [7s])", " [1m])");
    String by = " by (" + one("", one(LABELS), one(LABELS), one(LABELS) + ", " + one(LABELS)) + ")";
    String values = query() + " | unwrap " + one("x", "took", "severity_number") + range;
    return switch (random.nextInt(7)) {
      case 0 -> "count_over_time(" + query() + range;
      case 1 -> "sum" + by + " (bytes_over_time(" + query() + range + ")";
      case 2 -> "sum by (" + one("", "service_name", "a_b") + ") (sum_over_time(" + values + ")";
      case 3 ->
          one("first_over_time(", "last_over_time(", "max_over_time(", "quantile_over_time(0.5, ")
              + values
              + by;
      default -> "sum" + by + " (count_over_time(" + query() + range + ")";
    };
  }
}
