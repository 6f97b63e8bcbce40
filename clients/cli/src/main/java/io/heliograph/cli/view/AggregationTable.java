package io.heliograph.cli.view;

import io.heliograph.api.v1.ConfidenceIntervals;
import io.heliograph.cli.query.Aggregation;
import io.heliograph.cli.query.Aggregation.Group;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Table;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** The table of an aggregation: a column per grouping field, and the largest groups first. */
public final class AggregationTable {

  private AggregationTable() {}

  /**
   * @param isOverTime whether each group has a row per step
   */
  public static Table of(Aggregation result, boolean isOverTime) {
    List<Group> groups = result.groups();
    boolean hasCounts = groups.stream().anyMatch(group -> !group.valueCounts().isEmpty());
    List<String> fields =
        groups.stream().flatMap(group -> group.fields().keySet().stream()).distinct().toList();
    List<String> heads = new ArrayList<>();
    fields.forEach(field -> heads.add("~" + field));
    if (isOverTime) {
      heads.add("TIME, UTC");
    }
    heads.add(result.isLowerBound() ? "+VALUE" : ">VALUE");
    boolean isEstimated = result.statistics().hasEstimate();
    if (isEstimated) {
      heads.add(">95% INTERVAL");
    }
    if (hasCounts) {
      heads.add(">SPANS");
    }
    Table table = new Table(heads.toArray(String[]::new));
    for (Group group : largestFirst(groups)) {
      table.rows(() ->
          IntStream.range(0, group.values().size())
              .mapToObj(i -> {
                List<String> cells = new ArrayList<>();
                fields.forEach(
                    field -> cells.add(group.fields().getOrDefault(field, Aggregation.MISSING)));
                if (isOverTime) {
                  cells.add(Formats.timeMillis(group.timesUnixNano().get(i)));
                }
                String value = number(group.values().get(i), result.isExact());
                cells.addAll(isEstimated ? estimate(value, group.confidence(), i) : List.of(value));
                if (hasCounts) {
                  cells.add(count(group, i));
                }
                return cells;
              }));
    }
    return table;
  }

  private static List<Group> largestFirst(List<Group> groups) {
    return groups.stream()
        .sorted(Comparator.comparingDouble(AggregationTable::maximum).reversed())
        .toList();
  }

  private static double maximum(Group group) {
    return group.values().stream()
        .filter(value -> !value.isNaN())
        .max(Double::compare)
        .orElse(Double.NEGATIVE_INFINITY);
  }

  /** The value and its interval. An exact step has none. */
  private static List<String> estimate(String value, ConfidenceIntervals confidence, int index) {
    double lower = confidence.getLower(index);
    double upper = confidence.getUpper(index);
    return lower == upper
        ? List.of(value, "")
        : List.of("≈" + value, number(lower, false) + " to " + number(upper, false));
  }

  private static String count(Group group, int index) {
    long count = group.valueCounts().get(index);
    return group.hasTooFewSpans(index) ? count + " (too few)" : Long.toString(count);
  }

  /** Keeps all digits of a count and of an exact percentile. */
  private static String number(double value, boolean isExact) {
    if (isExact && Double.isFinite(value)) {
      return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
    }
    return value == Math.rint(value) && Math.abs(value) < 1e15
        ? Long.toString((long) value)
        : Formats.number(value);
  }
}
