package io.heliograph.traceql.evaluation;

import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Writes queries of the whole language about the spans of {@link RandomTraces}. */
public final class RandomQueries {

  private static final String[] ATTRIBUTES = {
    ".x",
    ".y",
    "span.x",
    "resource.x",
    "event.x",
    "link.y",
    "instrumentation.y",
    "parent.x",
    "parent.resource.service.name",
    "resource.service.name",
    ".\"no such\""
  };
  private static final String[] TEXT_FIELDS = {
    "name", "span:name", "statusMessage", "event:name", "instrumentation:name",
    "instrumentation:version", "rootName", "trace:rootName", "rootServiceName", "trace:rootService"
  };
  private static final String[] ID_FIELDS = {
    "span:id", "span:parentID", "parent", "trace:id", "link:traceID", "link:spanID"
  };
  private static final String[] DURATIONS = {
    "duration", "span:duration", "traceDuration", "trace:duration", "event:timeSinceStart"
  };
  private static final String[] NUMBERS = {
    "childCount", "span:childCount", "nestedSetParent", "nestedSetLeft", "nestedSetRight"
  };
  private static final String[] COMPARISONS = {"=", "!=", "<", "<=", ">", ">="};
  private static final String[] RELATIONS = {
    ">", ">>", "<", "<<", "~", "!>", "!>>", "!<", "!<<", "!~", "&>", "&>>", "&<", "&<<", "&~"
  };

  private final SplittableRandom random;
  private boolean isAfterInterval;

  public RandomQueries(SplittableRandom random) {
    this.random = random;
  }

  private String one(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String text() {
    return one("\"a\"", "\"b\"", "`ab`", "\"\\u00e9\"", "\"1\"");
  }

  /** A condition on a span. */
  String condition(int depth) {
    if (isAfterInterval && random.nextInt(3) == 0) {
      return one(
          "interval " + one(COMPARISONS) + " " + one("0", "10ns", "-5ns"),
          ofPoint(one(ATTRIBUTES)) + " " + one("=", "!=") + " " + one(text(), "1", "nil"),
          ofPoint(one(ID_FIELDS)) + one(" = ", " != ") + "\"02\"",
          ofPoint("kind") + " = server",
          ofPoint("nestedSetParent") + " < 0");
    }
    if (depth > 0 && random.nextInt(3) > 0) {
      return switch (random.nextInt(6)) {
        case 0 -> "!(" + condition(depth - 1) + ")";
        case 1 -> "(" + condition(depth - 1) + ") = " + one("true", "false");
        case 2 -> number(depth) + " " + one(COMPARISONS) + " " + number(depth);
        default -> condition(depth - 1) + one(" && ", " || ") + condition(depth - 1);
      };
    }
    return switch (random.nextInt(14)) {
      case 0 ->
          random.nextInt(3) == 0 ? one("trace:failed", "trace:failed = false") : one(ATTRIBUTES);
      case 1 -> one(ATTRIBUTES) + " " + one("=", "!=") + " " + one(text(), "true", "false", "nil");
      case 2 ->
          one(ATTRIBUTES)
              + " "
              + one("=~", "!~")
              + " "
              + one("\"a.*\"", "\"a.b\"", "\".*b\"", "\".\"", "\"[ab]+\"");
      case 3, 4 ->
          one(ATTRIBUTES) + " " + one(COMPARISONS) + " " + one("1", "2", "1.5", "2ns", text());
      case 5 -> one(TEXT_FIELDS) + " " + one(COMPARISONS) + " " + text();
      case 6 -> one(TEXT_FIELDS) + " " + one("=~", "!~") + " \"a?b?\"";
      case 7 -> "status " + one("=", "!=") + " " + one("ok", "error", "unset", "nil");
      case 8 -> one("kind", "span:kind") + " " + one("=", "!=") + " " + one("server", "client");
      case 9 -> one(DURATIONS) + " " + one(COMPARISONS) + " " + one("5ns", "10", "0.5ns", "-1ns");
      case 10 -> one(NUMBERS) + " " + one(COMPARISONS) + " " + one("0", "-1", "1", "3");
      case 11 ->
          one(ID_FIELDS)
              + " "
              + one("=", "!=", "=~", "<")
              + " "
              + one("\"1\"", "\"002\"", "\".*3\"");
      case 12 -> one(ATTRIBUTES) + " " + one(COMPARISONS) + " " + one(ATTRIBUTES);
      default -> text() + " " + one(COMPARISONS) + " " + one("name", ".x");
    };
  }

  /** A number of a span. */
  private String number(int depth) {
    if (isAfterInterval && random.nextBoolean()) {
      return one("interval", "interval", ofPoint(one(DURATIONS)));
    }
    return switch (random.nextInt(depth > 0 ? 7 : 4)) {
      case 0 -> one(".x", "span.y", "event.x");
      case 1 -> one(DURATIONS);
      case 2 -> one(NUMBERS);
      case 3 -> one("1", "2.5", "3ns", "-2");
      case 4 -> one("-(", "bucket(") + number(depth - 1) + ")";
      case 5 -> "(" + number(depth - 1) + ") ^ 2";
      default -> "(" + number(0) + ") " + one("+", "-", "*", "/", "%") + " (" + number(0) + ")";
    };
  }

  private String field() {
    String field =
        one(
            "name",
            "status",
            "kind",
            "duration",
            ".x",
            "resource.service.name",
            "childCount",
            "trace:failed");
    if (random.nextInt(8) == 0) {
      return "bucket(" + one("duration", "traceDuration", "event:timeSinceStart") + ")";
    }
    return isAfterInterval ? one(field, ofPoint(field), "span.y", "interval") : field;
  }

  private String ofPoint(String field) {
    return one("from(", "from(", "to(") + field + ")";
  }

  private String point() {
    String spans = one("{ }", "{ name = " + text() + " }", "{ kind != server }", operand(0));
    String point =
        one("start(" + spans + ")", "end(" + spans + ")", "event(" + spans + ", " + text() + ")");
    return one(point, point, "first(" + point + ")", "last(" + point + ")");
  }

  /** A pipeline with an interval stage. The text of {@code rest} is in the stage's scope. */
  private String intervals(Supplier<String> rest) {
    boolean isComplete = random.nextInt(5) > 0;
    String before = one("{ }", "{ }", "{ } | by(" + field() + ")", spans(1));
    String stage = (isComplete ? "interval(" : "incomplete_interval(") + point() + ", " + point();
    isAfterInterval = isComplete;
    String after = one("", "", " | " + operand(0), " | " + stage(1)) + rest.get();
    isAfterInterval = false;
    return before + " | " + stage + ")" + after;
  }

  /** A span query with an interval stage, at times in a nested expression. */
  public String intervalSpans() {
    String spans = intervals(() -> one("", " | by(" + field() + ")"));
    return random.nextInt(5) > 0 ? spans : "(" + spans + ")" + one(" && ", " << ") + operand(0);
  }

  /** A metrics query with an interval stage. */
  public String intervalSeries(boolean mayBeQuantiles) {
    return intervals(() -> " | " + function(mayBeQuantiles));
  }

  private String list(int most, IntFunction<String> item) {
    StringJoiner items = new StringJoiner(", ", "(", ")");
    for (int i = random.nextInt(most); i >= 0; i--) {
      items.add(item.apply(i));
    }
    return items.toString();
  }

  /** A spanset expression that needs no parentheses as an operand. */
  private String operand(int depth) {
    return depth > 0 && random.nextInt(3) == 0
        ? "(" + spans(depth - 1) + ")"
        : "{ " + (random.nextInt(5) == 0 ? "" : condition(1)) + " }";
  }

  /** A spanset expression. */
  String spans(int depth) {
    return switch (random.nextInt(depth > 0 ? 8 : 2)) {
      case 0 -> "{ " + condition(2) + " }";
      case 1 -> "{ }";
      case 2 -> operand(depth) + one(" && ", " || ") + operand(depth);
      case 3, 4 -> operand(depth) + " " + one(RELATIONS) + " " + operand(depth);
      default -> spans(depth - 1) + " | " + stage(depth - 1);
    };
  }

  private String stage(int depth) {
    return switch (random.nextInt(7)) {
      case 0 -> "by" + list(2, i -> random.nextInt(4) == 0 ? number(1) : field());
      case 1 -> "coalesce()";
      case 2 -> "select" + list(3, i -> field());
      case 3 -> operand(depth);
      case 4 -> "({ } | coalesce() | count() > 2) " + one("&&", "||", "&~") + " { }";
      default -> scalar(depth) + " " + one(COMPARISONS) + " " + scalar(depth);
    };
  }

  private String scalar(int depth) {
    return switch (random.nextInt(depth > 0 ? 8 : 6)) {
      case 0, 1 -> "count()";
      case 2, 3 -> one("min", "max", "avg", "sum") + "(" + number(1) + ")";
      case 4, 5 -> one("1", "2", "5ns", "-1.5");
      case 6 -> "(" + spans(depth - 1) + " | " + one("count()", "max(duration)") + ")";
      default -> "(count() " + one("+", "*", "/") + " 2)";
    };
  }

  /** Series; quantiles only if they are wanted. */
  String series(int depth, boolean mayBeQuantiles) {
    if (depth > 0 && random.nextInt(3) == 0) {
      return switch (random.nextInt(4)) {
        case 0 -> series(depth - 1, false) + " | " + one("topk(", "bottomk(") + one("1)", "2)");
        case 1 -> series(depth - 1, false) + " " + one(COMPARISONS) + " " + one("1", "0", "2ns");
        case 2 ->
            "("
                + series(depth - 1, false)
                + ") "
                + one("+", "-", "*", "/")
                + " ("
                + series(depth - 1, false)
                + ")";
        default -> "2.5 " + one("+", "-", "*", "/") + " (" + series(depth - 1, false) + ")";
      };
    }
    return random.nextInt(5) == 0
        ? intervalSeries(mayBeQuantiles)
        : spans(1) + " | " + function(mayBeQuantiles);
  }

  private String function(boolean mayBeQuantiles) {
    String function =
        switch (random.nextInt(mayBeQuantiles ? 6 : 5)) {
          case 0 -> "rate()";
          case 1 -> "count_over_time()";
          case 2 -> "histogram_over_time(" + number(1) + ")";
          case 5 -> "quantile_over_time(" + number(0) + ", .5, 1, 0.25)";
          default -> one("min", "max", "avg", "sum") + "_over_time(" + number(1) + ")";
        };
    String by = random.nextInt(3) == 0 ? "" : " by " + list(2, i -> field());
    return function + by;
  }

  /** Any query. */
  public String next() {
    String hints = random.nextInt(8) == 0 ? " with (most_recent=true, sample=0.1)" : "";
    return (random.nextBoolean()
            ? series(2, true)
            : random.nextInt(5) == 0 ? intervalSpans() : spans(3))
        + hints;
  }
}
