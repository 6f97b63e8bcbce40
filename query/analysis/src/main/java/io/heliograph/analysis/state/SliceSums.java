package io.heliograph.analysis.state;

import io.heliograph.analysis.state.WorkSlice.SeriesKey;
import io.heliograph.analysis.state.WorkSource.Completed;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.catalogue.OperationSeries.Step;
import io.heliograph.tracestore.red.Red;
import io.heliograph.tracestore.red.Steps;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Adds up the cells of slices, oldest first, by series and step. Confined to the call's thread. */
final class SliceSums implements WorkSlice.Visitor {

  private static final int PIECE_BYTES = 80;

  /** Reuses one histogram for all steps. Growing one per step was a third of all allocations. */
  private final class Series {
    final List<Requests> pieces = new ArrayList<>();
    final Red sum = new Red(_ -> {});
    long start;

    void endStep() {
      if (sum.storedSpanCount() > 0) {
        timeline.complete(new Step(start, sum), false, pieces);
        sum.clear();
      }
    }
  }

  private final Timeline timeline;
  private final Steps steps;
  private final Predicate<SeriesKey> isSelected;
  private final IdentityHashMap<SeriesKey, Optional<Series>> byKey = new IdentityHashMap<>();

  SliceSums(Timeline timeline, Steps steps, Predicate<SeriesKey> isSelected) {
    this.timeline = timeline;
    this.steps = steps;
    this.isSelected = isSelected;
  }

  @Override
  public void visit(SeriesKey key, long startUnixNanos, ByteInput red) {
    Optional<Series> selected = byKey.computeIfAbsent(key, this::select);
    if (selected.isPresent()) {
      Series series = selected.get();
      if (startUnixNanos >= series.start + steps.stepNanos()) {
        series.endStep();
        series.start = steps.startUnixNanos(steps.of(startUnixNanos));
      }
      series.sum.include(red);
    }
  }

  private Optional<Series> select(SeriesKey key) {
    return isSelected.test(key) ? Optional.of(new Series()) : Optional.empty();
  }

  /** Returns the selected series, and reserves their memory. */
  List<Completed> finish(SearchBudget budget) {
    List<Completed> all = new ArrayList<>();
    byKey.forEach((key, selected) ->
        selected.ifPresent(series -> {
          series.endStep();
          long bytes = 0;
          for (Requests piece : series.pieces) {
            bytes += PIECE_BYTES + piece.durations().sizeBytes();
          }
          budget.reserve(bytes);
          all.add(new Completed(key.labels(), key.hasLateErrors(), series.pieces));
        }));
    return all;
  }
}
