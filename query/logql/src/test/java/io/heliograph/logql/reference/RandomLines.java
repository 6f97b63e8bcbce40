package io.heliograph.logql.reference;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Lines of all kinds, some of them broken. Their fields are those that {@link RandomQueries} has.
 */
record RandomLines(SplittableRandom random) {

  static final long START = 1_700_000_000_000_000_000L;

  /** Lines whose times ascend, a second apart on average. */
  List<PlainLine> lines(int count) {
    List<PlainLine> lines = new ArrayList<>();
    long time = START;
    for (int i = 0; i < count; i++) {
      time += random.nextInt(3) == 0 ? 0 : random.nextLong(2_000_000_000L);
      Map<String, String> stream = new TreeMap<>(Map.of("app", pick("a", "b")));
      if (random.nextBoolean()) {
        stream.put("env", pick("dev", "prod"));
      }
      Map<String, String> metadata = new TreeMap<>();
      if (random.nextInt(3) == 0) {
        metadata.put(pick("level", "app", "trace"), pick("info", "x1"));
      }
      lines.add(new PlainLine(time, text(), stream, metadata));
    }
    return lines;
  }

  String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String text() {
    String text =
        switch (random.nextInt(8)) {
          case 0, 1, 2 -> json();
          case 3, 4, 5 -> logfmt();
          case 6 -> "GET /a/" + random.nextInt(3) + " from 10.0." + random.nextInt(2) + ".7, ok";
          default ->
              pick("", "plain é text", "level=error msg=\"a b", "{\"level\":\"warn\",", "[1");
        };
    return switch (random.nextInt(12)) {
      case 0 -> text.substring(0, random.nextInt(text.length() + 1));
      case 1 -> "\u001b[31m" + text + "\u001b[0m";
      default -> text;
    };
  }

  private String level() {
    return pick("info", "warn", "error", "");
  }

  /**
   * Seconds that are sums of powers of two, so that it doesn't matter in which order they add up.
   */
  private String duration() {
    return pick("125ms", "1.5s", "31250µs", "2m", "oops", "7");
  }

  private String size() {
    return pick("20KB", "1.5MB", "300", "5 KiB", "big");
  }

  private String json() {
    List<String> fields = new ArrayList<>();
    String level = pick(level(), level(), "w\\u0061rn", "\\u0069nfo\",\"level\":\"warn");
    add(fields, "\"level\": \"" + level + "\"");
    add(fields, "\"app\":\"own\"");
    add(fields, "\"n\":" + pick("1", "-2.5", "40", "null", "true"));
    add(fields, "\"dur\":\"" + duration() + "\"");
    add(fields, "\"size\":\"" + size() + "\"");
    add(
        fields,
        "\"req\": {\"method\":\"" + pick("GET", "PUT") + "\", \"2x\": 5, \"é.b\":{\"c\":\"d\"}}");
    add(fields, "\"list\":[1, {\"a\":\"\\\"q\\\"\"},[]]");
    add(fields, "\"_entry\":\"level=" + level() + " n=3\"");
    return "{" + String.join(pick(",", " , "), fields) + "}" + (random.nextInt(20) == 0 ? "x" : "");
  }

  private String logfmt() {
    List<String> pairs = new ArrayList<>();
    add(pairs, "level=" + level());
    add(pairs, "app=own");
    add(pairs, "n=" + pick("1", "-2.5", "40", "x"));
    add(pairs, "dur=" + duration());
    add(pairs, "size=\"" + size() + "\"");
    add(
        pairs,
        pick(
            "alone",
            "=x",
            "a=b=c",
            "fo\"o=bar",
            "q=\"a \\\"b\\\" c\"",
            "m=\"a b\"c",
            "ip=10.0.1.7"));
    add(pairs, "list.0=z");
    return String.join(pick(" ", "  "), pairs);
  }

  private void add(List<String> fields, String field) {
    if (random.nextInt(3) > 0) {
      fields.add(random.nextInt(fields.size() + 1), field);
    }
  }
}
