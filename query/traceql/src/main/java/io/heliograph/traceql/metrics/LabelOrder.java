package io.heliograph.traceql.metrics;

import com.google.common.collect.Comparators;
import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Printer;
import java.util.Comparator;

/** Orders labels by name and value, numbers before texts, so that answers are always the same. */
final class LabelOrder {

  static final Comparator<FieldValue> VALUES =
      Comparator.<FieldValue>comparingInt(value -> value.isNumber() ? 0 : 1)
          .thenComparingDouble(FieldValue::toDouble)
          .thenComparing(value -> Printer.print(value));

  private static final Comparator<Label> ORDER =
      Comparator.comparing(Label::name).thenComparing(Label::value, VALUES);

  static final Comparator<Series> SERIES =
      Comparator.comparing(Series::labels, Comparators.lexicographical(ORDER));

  private LabelOrder() {}
}
