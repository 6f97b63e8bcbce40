package io.heliograph.logql.reference;

import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Queries out of the whole grammar. */
record RandomQueries(SplittableRandom random) {

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** A selector with some stages. */
  String lines(boolean hasDistinct) {
    return selector()
        + IntStream.range(0, random.nextInt(5))
            .mapToObj(i -> " " + stage(hasDistinct))
            .collect(Collectors.joining());
  }

  private String selector() {
    return pick(
        "{}",
        "{}",
        "{app=\"a\"}",
        "{env!=\"dev\"}",
        "{app=~\"a|c\",env!~\"d.*\"}",
        "{app=~\".+\", level!=\"\"}",
        "{app_extracted!~\".+\", env=~\".*\"}",
        "{trace=\"x1\"}");
  }

  private String stage(boolean hasDistinct) {
    return switch (random.nextInt(hasDistinct ? 13 : 12)) {
      case 0 -> lineFilter();
      case 1, 2 ->
          pick(
              "| json",
              "| json",
              "| json m=\"req.method\", l=\"list\", level=\"level\"",
              "| json q=\"list[1].a\", req");
      case 3, 4 ->
          "| logfmt" + pick("", "", " --strict", " --keep-empty", " n, lev=\"level\", alone");
      case 5 ->
          pick("| pattern `<method> <path> from <ip>, <_>`", "| pattern `<_>level=<level> <rest>`");
      case 6 -> "| regexp `(?P<method>[A-Z]+) /(?P<n>\\w*)`";
      case 7 -> pick("| unpack", "| decolorize", "| decolorize");
      case 8 ->
          pick(
              "| line_format \"{{.level}}-{{.n}} level={{.app}}\"",
              "| label_format level=n",
              "| label_format n=app_extracted",
              "| label_format x=\"{{.level}}{{.n}}\", app=env, env=app");
      case 9 ->
          pick(
              "| keep level, app, n=\"1\"",
              "| keep app_extracted, level_extracted, n",
              "| drop app, level=~\"i.*\"",
              "| drop __error__, app=\"c\"",
              "| keep dur, size, n=~\".*\"");
      case 10, 11 -> "| " + condition(2);
      default -> "| distinct " + pick("level", "app, n");
    };
  }

  private String lineFilter() {
    String text = pick("\"level\"", "\"a\"", "\"\"", "\"=\"", "\"é\"");
    return switch (random.nextInt(4)) {
      // Directly after drop or keep, != would begin a condition on their last label.
      case 0 ->
          pick("|= ", "|= \"\" != ") + text + pick("", " or \"own\"", " or ip(\"10.0.0.0/24\")");
      case 1 -> pick("|~ ", "!~ ") + pick("`lev.l=(w|e)`", "`^\\{`", "`(?i)GET`", "`n.*o`");
      case 2 ->
          pick("|> ", "!> ") + pick("`<_>level=<_>`", "`{<_>}`", "`GET <_>ok`", "`level=<_>`");
      default -> pick("|= ", "!= ") + "ip(" + pick("\"10.0.1.0/24\"", "\"10.0.0.0/16\"") + ")";
    };
  }

  private String condition(int depth) {
    if (depth > 0 && random.nextInt(3) == 0) {
      return "("
          + condition(depth - 1)
          + pick(" and ", " or ", ", ", " ")
          + condition(depth - 1)
          + ")";
    }
    return switch (random.nextInt(6)) {
      case 0 -> "n " + comparison() + pick(" 1", " -2.5", " 7");
      case 1 -> "dur " + comparison() + pick(" 125ms", " 1s", " 31250us");
      case 2 -> "size " + comparison() + pick(" 20KB", " 300B", " 1MiB");
      case 3 -> "ip " + pick("= ", "!= ") + "ip(\"10.0.1.0/24\")";
      case 4 -> "__error__" + pick("=\"\"", "!=\"\"", "=~\"JSON.*\"");
      default ->
          pick("level", "app", "app_extracted", "method", "x")
              + pick("=\"info\"", "=~\"warn|GET\"", "!=\"\"", "=~\"w.*|o.*\"", "!~\".+r\"");
    };
  }

  private String comparison() {
    return pick("=", "==", "!=", "<", "<=", ">", ">=");
  }

  /** An expression that evaluates to series. */
  String numbers(int depth) {
    if (depth == 0 || random.nextInt(3) == 0) {
      return range();
    }
    return switch (random.nextInt(3)) {
      case 0 -> numbers(depth - 1) + operator() + numbers(depth - 1);
      case 1 ->
          "("
              + numbers(depth - 1)
              + pick(" + ", " * ", " > ", " > bool ")
              + pick("2.013)", "0.4977)");
      default ->
          pick("sum", "sum", "avg", "min", "max", "count", "stddev", "stdvar")
              + pick(
                  "",
                  " by (level)",
                  " by (app)",
                  " by (app_extracted)",
                  " by (app, level)",
                  " without (app, n)")
              + "("
              + numbers(depth - 1)
              + ")";
    };
  }

  private String operator() {
    return pick(" + ", " * ", " and ", " or ", " unless ");
  }

  /** Without one of these filters, a line with an error would fail the query. */
  private String errors() {
    return pick(" | __error__=\"\"", " | __error__=~\".*\"");
  }

  private String range() {
    String range =
        pick("[1s]", "[5s]", "[17s]", "[1m]") + pick("", "", " offset 3s", " offset -2s");
    String lines = lines(false);
    if (random.nextInt(3) == 0) {
      return pick("rate", "count_over_time", "bytes_rate", "bytes_over_time")
          + "("
          + lines
          + errors()
          + " "
          + range
          + ")";
    }
    String values =
        lines
            + pick(" | json", " | logfmt")
            + pick(" | unwrap n", " | unwrap duration(dur)", " | unwrap bytes(size)")
            + pick("", " | n > 0")
            + errors()
            + " "
            + range
            + ")";
    if (random.nextInt(3) == 0) {
      return pick("sum_over_time(", "rate(", "rate_counter(") + values;
    }
    return pick("avg", "min", "max", "first", "last", "stddev", "stdvar", "quantile")
            .transform(
                name -> name + (name.equals("quantile") ? "_over_time(0.7, " : "_over_time("))
        + values
        + pick("", " by (level)", " by ()", " without (app, n)");
  }
}
