package io.heliograph.tracestore.page;

import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.index.PageRange;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnKey;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.SamplingWeight;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/** Applies {@link SamplingWeight} to the columns of a page. */
public final class PageWeights {
  /** Marks a page whose spans all have the weight 1. Releases up to 064b7a6 marked no page. */
  static final PageRange UNWEIGHTED = new PageRange("unweighted", 1, 1);

  static final double[] NONE = {};

  private static final Bytes RATE = Bytes.utf8(SamplingWeight.RATE);
  private static final Bytes TYPE = Bytes.utf8(SamplingWeight.SAMPLER_TYPE);
  private static final Bytes PARAMETER = Bytes.utf8(SamplingWeight.SAMPLER_PARAMETER);
  private static final Bytes PROBABILISTIC = Bytes.utf8(SamplingWeight.PROBABILISTIC);
  private static final List<ColumnKey> SPAN_COLUMNS = columns(Level.ITEM);
  private static final List<ColumnKey> RESOURCE_COLUMNS = columns(Level.RESOURCE);

  private PageWeights() {}

  private static List<ColumnKey> columns(Level level) {
    return Stream.of(ValueType.INT, ValueType.DOUBLE, ValueType.STRING)
        .flatMap(type ->
            Stream.of(RATE, PARAMETER).map(key -> AttributeColumns.columnOf(level, type, key)))
        .toList();
  }

  /** Whether a span of the page may have a weight above 1. Decodes no column. */
  public static boolean mayExist(ScannedPage page) {
    return !isUnweighted(page.summary()) && hasColumns(page.openMasked());
  }

  static boolean isUnweighted(PageSummary summary) {
    return summary.ranges().contains(UNWEIGHTED);
  }

  private static boolean hasColumns(PageReader page) {
    return page.has(SpanColumns.TRACE_STATE)
        || hasAny(page, SPAN_COLUMNS)
        || hasAny(page, RESOURCE_COLUMNS);
  }

  private static boolean hasAny(PageReader page, List<ColumnKey> columns) {
    for (ColumnKey column : columns) {
      if (page.has(column)) {
        return true;
      }
    }
    return false;
  }

  /** The weight of each row; empty if all are 1. */
  static double[] of(SpanPage page) {
    PageReader columns = page.reader();
    if (!hasColumns(columns)) {
      return NONE;
    }
    double[] weights = ofTraceStates(columns.bytes(SpanColumns.TRACE_STATE), page.rowCount());
    if (hasAny(columns, SPAN_COLUMNS)) {
      double[] own = ofAttributes(page.attributes(Level.ITEM));
      Arrays.setAll(weights, row -> Math.max(weights[row], own[row]));
    }
    if (hasAny(columns, RESOURCE_COLUMNS)) {
      double[] shared = ofAttributes(page.attributes(Level.RESOURCE));
      int[] resources = page.resources().toInts();
      Arrays.setAll(weights, row -> Math.max(weights[row], shared[resources[row]]));
    }
    return Arrays.stream(weights).anyMatch(weight -> weight > 1) ? weights : NONE;
  }

  private static double[] ofTraceStates(BytesColumn states, int rowCount) {
    double[] byEntry = new double[states.entryCount()];
    Slice state = new Slice();
    Arrays.setAll(
        byEntry,
        entry ->
            SamplingWeight.ofTraceState(
                state.wrap(states.data(), states.start(entry), states.length(entry))));
    int[] entries = states.count() == 0 ? new int[0] : states.entryCodes();
    double[] weights = new double[rowCount];
    for (int row = 0; row < rowCount; row++) {
      weights[row] = entries.length == 0 ? 1 : byEntry[entries[row]];
    }
    return weights;
  }

  /** By row of the level; 0 where no attribute states a weight. */
  private static double[] ofAttributes(AttributeColumns attributes) {
    RowSet probabilistic = probabilistic(attributes);
    double[] weights = new double[attributes.rowCount()];
    attributes.forEach(
        key -> key.equals(RATE) || key.equals(PARAMETER),
        (key, _, rows, values) -> {
          boolean isRate = key.equals(RATE);
          IntToDoubleFunction numbers = numbers(values.get());
          for (int i = 0; i < rows.length; i++) {
            if (isRate || probabilistic.contains(rows[i])) {
              double number = numbers.applyAsDouble(i);
              double weight =
                  isRate ? SamplingWeight.ofRate(number) : SamplingWeight.ofProbability(number);
              weights[rows[i]] = Math.max(weights[rows[i]], weight);
            }
          }
        });
    return weights;
  }

  private static RowSet probabilistic(AttributeColumns attributes) {
    for (Values values : attributes.values(TYPE)) {
      if (values instanceof Values.Text(BytesColumn types, ValueRows rows)) {
        return rows.of(RowSet.all(types.count()).where(i -> types.at(i).equals(PROBABILISTIC)));
      }
    }
    return RowSet.none(attributes.rowCount());
  }

  private static IntToDoubleFunction numbers(Values values) {
    return switch (values) {
      case Values.Longs longs -> i -> (double) longs.column().at(i);
      case Values.Doubles doubles -> doubles.column()::at;
      case Values.Text(BytesColumn texts, _) -> {
        double[] byEntry = new double[texts.entryCount()];
        Arrays.setAll(byEntry, entry -> SamplingWeight.number(texts.entry(entry).utf8()));
        yield i -> byEntry[texts.entryOf(i)];
      }
      case Values.Flags _, Values.Binary _, Values.Empty _ -> _ -> Double.NaN;
    };
  }
}
