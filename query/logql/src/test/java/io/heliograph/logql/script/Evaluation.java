package io.heliograph.logql.script;

import com.google.common.collect.Streams;
import io.heliograph.logql.metric.MetricSearch;
import io.heliograph.logql.pipeline.LineSearch;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.pipeline.LogqlEntry;
import io.heliograph.logql.pipeline.MemoryLogs;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.MetricExpr;
import io.heliograph.logql.syntax.Parser;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.evaluation.EvaluationException;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.evaluation.PromqlResult;
import io.heliograph.promql.evaluation.StepValues;
import io.heliograph.promql.series.Labels;
import io.heliograph.syntax.SyntaxException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs the query of an {@code eval} command, and says how its result differs from Loki's. */
final class Evaluation {

  /** How a result differs. Only the last kind changes a number or a line silently. */
  enum Kind {
    /** We return an error, and Loki a result. */
    REJECTED,
    /** Loki returns an error, and we a result. */
    ACCEPTED,
    /** The same series in another order. */
    ORDER,
    /** The same numbers and lines, apart from empty labels and the details of errors. */
    LABELS,
    /** We count exactly, and Loki's estimate is within 2 % of that. */
    EXACT,
    WRONG
  }

  record Difference(Kind kind, String details) {}

  /**
   * A series, a scalar, or one line. A line's text also has its time and its place in its stream.
   */
  private record Item(String text, Map<String, String> labels, Map<Integer, Double> points) {

    String key() {
      return text + labels;
    }

    Item withFewerLabels() {
      Map<String, String> rest = new TreeMap<>(labels);
      rest.values().removeIf(String::isEmpty);
      rest.remove(Stage.ERROR_DETAILS);
      return new Item(text, rest, points);
    }

    /** Loki has separate series for an empty label and an absent one. */
    Item plus(Item other) {
      Map<Integer, Double> sums = new TreeMap<>(points);
      other.points.forEach((step, value) -> sums.merge(step, value, Double::sum));
      return new Item(text, labels, sums);
    }

    boolean isSame(Item other, double tolerance) {
      return key().equals(other.key())
          && points.keySet().equals(other.points.keySet())
          && Streams.zip(
                  points.values().stream(),
                  other.points.values().stream(),
                  (a, b) ->
                      a.equals(b)
                          || (Double.isFinite(a)
                              && Math.abs(a - b) <= tolerance * Math.max(1, Math.abs(a))))
              .allMatch(isClose -> isClose);
    }
  }

  private static final Pattern HEAD =
      Pattern.compile(
          "eval (?:instant at (?<at>\\S+)|(?:range|select) from (?<start>\\S+) to (?<end>\\S+)"
              + "\\s+(?:step (?<step>\\S+)|(?<direction>forward|backward)))\\s+(?<query>.*)");
  private static final Pattern SERIES = Pattern.compile("(" + Script.LABELS + ")?(.*)");
  private static final Pattern DIRECTIVE = Pattern.compile("(expect|skip|limits) .*");
  private static final double ROUNDING = 1e-9;
  private static final long MILLI = 1_000_000;
  private static final int LIMIT = 25_000;

  private final Matcher head;
  private final List<String> body;

  Evaluation(Script.Command command) {
    this.head = Script.match(HEAD, command.head());
    this.body = command.body();
  }

  /** Whether the command has a line such as {@code expect fail}. */
  boolean has(String directive) {
    return body.stream().anyMatch(line -> line.startsWith(directive));
  }

  /** The texts of errors are not compared. */
  Optional<Difference> difference(LogSource source) {
    List<Item> actual;
    try {
      actual = run(source);
    } catch (SyntaxException | EvaluationException e) {
      return has("expect fail") ? Optional.empty() : difference(Kind.REJECTED, e.toString());
    }
    if (has("expect fail")) {
      return difference(Kind.ACCEPTED, actual.toString());
    }
    List<Item> expected = expected();
    String details = "expected " + expected + "\n    but got " + actual;
    if (areSame(sorted(expected), sorted(actual), ROUNDING)) {
      boolean isInOrder = !has("expect ordered") || areSame(expected, actual, ROUNDING);
      return isInOrder ? Optional.empty() : difference(Kind.ORDER, details);
    }
    if (areSame(withFewerLabels(expected), withFewerLabels(actual), ROUNDING)) {
      return difference(Kind.LABELS, details);
    }
    boolean isEstimate =
        head.group("query").contains("approx_") && areSame(sorted(expected), sorted(actual), 0.02);
    return difference(isEstimate ? Kind.EXACT : Kind.WRONG, details);
  }

  private Optional<Difference> difference(Kind kind, String details) {
    return Optional.of(new Difference(kind, head.group("query") + "\n    " + details));
  }

  private static List<Item> sorted(Collection<Item> items) {
    return items.stream().sorted(Comparator.comparing(Item::key)).toList();
  }

  private static List<Item> withFewerLabels(List<Item> items) {
    return sorted(
        items.stream()
            .map(Item::withFewerLabels)
            .collect(Collectors.toMap(Item::key, item -> item, Item::plus))
            .values());
  }

  private static boolean areSame(List<Item> a, List<Item> b, double tolerance) {
    return a.size() == b.size()
        && IntStream.range(0, a.size()).allMatch(i -> a.get(i).isSame(b.get(i), tolerance));
  }

  private long time(String group) {
    return Script.EPOCH_UNIX_NANOS
        + Script.nanos(head.group(head.group("at") == null ? group : "at"));
  }

  private List<Item> run(LogSource source) {
    String text = head.group("query");
    if (Parser.parse(text) instanceof LogQuery query) {
      // An instant query for lines looks back 30 seconds.
      long start = time("start") - (head.group("at") == null ? 0 : 30_000 * MILLI);
      boolean isNewestFirst = "backward".equals(head.group("direction"));
      return lines(
          new LineSearch(query, start, time("end"), isNewestFirst, LIMIT)
              .run(source, MemoryLogs.execution()));
    }
    long step = head.group("step") == null ? 1 : Script.nanos(head.group("step")) / MILLI;
    EvaluationSteps steps =
        EvaluationSteps.between(time("start") / MILLI, time("end") / MILLI, step);
    PromqlResult result =
        new MetricSearch(text, (MetricExpr) Parser.parse(text), steps, LIMIT)
            .run(source, MemoryLogs.execution());
    if (result.value() instanceof PromqlResult.Value.Scalar(StepValues values)) {
      return List.of(series("scalar", Map.of(), points(values)));
    }
    return ((PromqlResult.Value.Vector) result.value())
        .series().stream()
            .map(one -> series("series", one.labels().toMap(), points(one.values())))
            .toList();
  }

  private List<Item> expected() {
    List<String> results = body.stream().filter(DIRECTIVE.asMatchPredicate().negate()).toList();
    if (Parser.parse(head.group("query")) instanceof LogQuery) {
      return lines(results.stream().flatMap(line -> Script.entries(line).stream()).toList());
    }
    return results.stream()
        .map(line -> Script.match(SERIES, line))
        .map(line ->
            line.group(1) == null
                ? series("scalar", Map.of(), Script.points(line.group(2)))
                : series("series", Script.labels(line.group(1)), Script.points(line.group(2))))
        .toList();
  }

  private static Map<Integer, Double> points(StepValues values) {
    Map<Integer, Double> points = new TreeMap<>();
    IntStream.range(0, values.steps())
        .filter(values::isPresent)
        .forEach(step -> points.put(step, values.floatAt(step)));
    return points;
  }

  /** Over a range, a scalar is a series without labels. */
  private Item series(String type, Map<String, String> labels, Map<Integer, Double> points) {
    return new Item(head.group("at") == null ? "series" : type, withoutWording(labels), points);
  }

  private static List<Item> lines(List<LogqlEntry> entries) {
    Map<Labels, Integer> counts = new HashMap<>();
    List<Item> items = new ArrayList<>();
    for (LogqlEntry entry : entries) {
      int place = counts.merge(entry.stream(), 1, Integer::sum);
      String text =
          "%s %d %d %s %s"
              .formatted(entry.stream(), place, entry.unixNanos(), entry.line(), entry.metadata());
      items.add(new Item(text, withoutWording(entry.parsed()), Map.of()));
    }
    return items;
  }

  private static Map<String, String> withoutWording(Map<String, String> labels) {
    Map<String, String> result = new TreeMap<>(labels);
    result.computeIfPresent(Stage.ERROR_DETAILS, (_, details) -> details.isEmpty() ? "" : "...");
    return result;
  }
}
