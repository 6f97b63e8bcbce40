package io.heliograph.traceql.metrics;

import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Printer;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Sorts series by label name and value, numbers before strings, for deterministic results. */
final class LabelOrder {

  private static final Comparator<FieldValue> NUMBERS_FIRST =
      Comparator.<FieldValue>comparingInt(value -> value.isNumber() ? 0 : 1)
          .thenComparingDouble(FieldValue::toDouble);

  static final Comparator<FieldValue> VALUES =
      NUMBERS_FIRST.thenComparing(value -> Printer.print(value));

  private LabelOrder() {}

  static List<SpanMetricSeries> sorted(Stream<SpanMetricSeries> series) {
    return series.map(Key::new).sorted().map(Key::series).toList();
  }

  /** A series as a sort key. Prints each label value at most once. Confined to one thread. */
  static final class Key implements Comparable<Key> {

    private final SpanMetricSeries series;
    private final @Nullable String[] printed;

    Key(SpanMetricSeries series) {
      this.series = series;
      this.printed = new String[series.labels().size()];
    }

    SpanMetricSeries series() {
      return series;
    }

    @Override
    public int compareTo(Key other) {
      for (int position = 0;
          position < Math.min(printed.length, other.printed.length);
          position++) {
        int order = compare(position, other);
        if (order != 0) {
          return order;
        }
      }
      return Integer.compare(printed.length, other.printed.length);
    }

    private int compare(int position, Key other) {
      Label own = series.labels().get(position);
      Label theirs = other.series.labels().get(position);
      int order = own.name().compareTo(theirs.name());
      order = order != 0 ? order : NUMBERS_FIRST.compare(own.value(), theirs.value());
      order = order != 0 ? order : printed(position).compareTo(other.printed(position));
      // Bytes can print like a value of another type.
      return order != 0 ? order : Boolean.compare(isOpaque(own), isOpaque(theirs));
    }

    private static boolean isOpaque(Label label) {
      return label.value() instanceof FieldValue.Opaque;
    }

    private String printed(int position) {
      String text = printed[position];
      if (text == null) {
        text = Printer.print(series.labels().get(position).value());
        printed[position] = text;
      }
      return text;
    }
  }
}
