package io.heliograph.traceql.metrics;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.table.Groups;
import io.heliograph.traceql.table.TableView;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Collects the spans of each step by the values of fields.
 *
 * <p>The values of a table have numbers, and a number leads to its series once it was looked up. So
 * a span costs a few array accesses and no object.
 */
final class OverTimeCollector implements Collector {

  private static final int SERIES_BYTES = 256;
  private static final long LETTER_BYTES = 2;

  /** The state and exemplars collected from the spans of a series. */
  private record Collected(StepState state, ExemplarChoice exemplars) {

    void merge(Collected other) {
      state.merge(other.state);
      exemplars.merge(other.exemplars);
    }
  }

  private final OverTime function;
  private final Memory memory;
  private final Map<List<FieldValue>, Collected> series = new HashMap<>();

  OverTimeCollector(OverTime function, Memory memory) {
    this.function = function;
    this.memory = memory;
  }

  @Override
  public void add(TableView table, RowSet inRange) {
    RowSet rows = OverTime.rows(function.spans(), table, inRange);
    if (rows.isEmpty()) {
      return;
    }
    Groups groups = Groups.of(function.by(), table);
    if (function.steps().areWindows()) {
      addToWindows(table, rows, groups, values(table, rows));
    } else {
      add(table, rows, groups, values(table, rows));
    }
  }

  /** The values to aggregate, by row; empty if there are none. */
  private double[] values(TableView table, RowSet rows) {
    return function
        .field()
        .map(field -> field.in(table).numbers(rows))
        .orElseGet(() -> new double[0]);
  }

  private void add(TableView table, RowSet rows, Groups groups, double[] values) {
    StepCursor steps = new StepCursor(function.steps(), table.spans());
    @Nullable Collected[] ofGroups = new Collected[groups.count()];
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      int step = steps.of(row);
      double value = values.length == 0 ? 0 : values[row];
      if (step != Steps.NONE && !Double.isNaN(value)) {
        Collected collected = series(row, groups, ofGroups);
        collected.state.add(step, value);
        collected.exemplars.offer(table, row, step, value);
      }
    }
  }

  private void addToWindows(TableView table, RowSet rows, Groups groups, double[] values) {
    WindowCursor windows = new WindowCursor(function.steps(), table.spans());
    @Nullable Collected[] ofGroups = new Collected[groups.count()];
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      double value = values.length == 0 ? 0 : values[row];
      if (!Double.isNaN(value)) {
        StepState state = series(row, groups, ofGroups).state;
        int last = windows.last(row);
        for (int step = windows.first(row); step <= last; step++) {
          state.add(step, value);
        }
      }
    }
  }

  /**
   * The series of a row.
   *
   * @param ofGroups caches the series of the table's groups
   */
  private Collected series(int row, Groups groups, @Nullable Collected[] ofGroups) {
    int group = groups.byRow()[row];
    Collected collected = ofGroups[group];
    if (collected == null) {
      collected = series(groups.values().apply(group));
      ofGroups[group] = collected;
    }
    return collected;
  }

  /** The series with some values of the fields. */
  private Collected series(List<FieldValue> key) {
    Collected known = series.get(key);
    if (known == null) {
      memory.take(SERIES_BYTES);
      for (FieldValue value : key) {
        memory.take(
            value instanceof FieldValue.Text(String text) ? LETTER_BYTES * text.length() : 0);
      }
      known =
          new Collected(
              StepState.of(function.function(), function.steps(), memory),
              new ExemplarChoice(function.exemplars(), memory));
      series.put(key, known);
    }
    return known;
  }

  @Override
  public void merge(Collector other) {
    ((OverTimeCollector) other).series.forEach((key, collected) -> series(key).merge(collected));
  }

  /** Where spans are counted and not grouped, there is a series even if there is no span. */
  @Override
  public List<Series> series() {
    if (function.by().isEmpty() && function.function().countsSpans()) {
      series(List.of());
    }
    OverTimeSeries writer = new OverTimeSeries(function, memory);
    series.forEach(
        (key, collected) -> writer.write(key, collected.state, collected.exemplars.chosen()));
    return writer.series();
  }
}
