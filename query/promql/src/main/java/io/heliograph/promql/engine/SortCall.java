package io.heliograph.promql.engine;

import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.series.Labels;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The sort functions. They affect only instant queries: range query results are always sorted by
 * labels. Confined to one thread.
 */
record SortCall(Invocation call) {

  /** A run of digits or of non-digits. */
  private static final Pattern PART = Pattern.compile("[0-9]+|[^0-9]+");

  void evaluate(Consumer<SeriesValues> sink) {
    String name = call.name();
    boolean isByLabel = name.startsWith("sort_by_label");
    List<SeriesValues> all = new ArrayList<>();
    call.series(series -> {
      if (isByLabel || series.values().isFloat(0) || !call.steps().isInstant()) {
        all.add(call.context().kept(series));
      }
    });
    if (call.steps().isInstant()) {
      all.sort(isByLabel ? byLabels() : byValue(name.endsWith("_desc")));
    } else {
      call.context()
          .notes(call.expression().location())
          .warn("sort is ineffective for range queries since results are always ordered by labels");
    }
    all.forEach(sink);
  }

  /** NaN is last in either order. Ties are ordered by labels, unless the input has an order. */
  private Comparator<SeriesValues> byValue(boolean isDescending) {
    Comparator<SeriesValues> order =
        Comparator.comparingDouble(
            series -> isDescending ? -series.values().floatAt(0) : series.values().floatAt(0));
    return call.vector().isOrdered() ? order : order.thenComparing(SeriesValues::labels);
  }

  private Comparator<SeriesValues> byLabels() {
    Comparator<Labels> order = (_, _) -> 0;
    for (String label : call.strings()) {
      order = order.thenComparing(labels -> labels.get(label), SortCall::compareNaturally);
    }
    order = order.thenComparing(Comparator.naturalOrder());
    boolean isDescending = call.name().endsWith("_desc");
    return Comparator.comparing(SeriesValues::labels, isDescending ? order.reversed() : order);
  }

  /** Natural order: {@code disk9} is before {@code disk10}. */
  private static int compareNaturally(String first, String second) {
    Matcher firstParts = PART.matcher(first);
    Matcher secondParts = PART.matcher(second);
    while (firstParts.find()) {
      if (!secondParts.find()) {
        return 1;
      }
      int order = compareParts(firstParts.group(), secondParts.group());
      if (order != 0) {
        return order;
      }
    }
    return secondParts.find() ? -1 : 0;
  }

  private static int compareParts(String first, String second) {
    boolean areNumbers = isDigit(first.charAt(0)) && isDigit(second.charAt(0));
    return areNumbers
        ? new BigInteger(first).compareTo(new BigInteger(second))
        : first.compareTo(second);
  }

  private static boolean isDigit(char letter) {
    return letter >= '0' && letter <= '9';
  }
}
