package io.heliograph.promql.aggregation;

import io.heliograph.promql.evaluation.QueryContext;
import io.heliograph.promql.evaluation.SeriesValues;
import io.heliograph.promql.evaluation.StepValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.Consumer;

/** A group from which some series are selected unchanged. Confined to one thread. */
final class SelectionGroup implements Group {

  private final QueryContext context;
  private final SeriesSelectionAggregation selection;
  private final boolean isInstant;
  private final boolean keepsOrder;
  private final List<SeriesValues> members = new ArrayList<>();

  /**
   * @param isInstant whether the order of the selection matters
   * @param keepsOrder whether earlier series are preferred, instead of those with lesser labels
   */
  SelectionGroup(
      QueryContext context,
      SeriesSelectionAggregation selection,
      boolean isInstant,
      boolean keepsOrder) {
    this.context = context;
    this.selection = selection;
    this.isInstant = isInstant;
    this.keepsOrder = keepsOrder;
  }

  @Override
  public void add(SeriesValues series) {
    members.add(context.kept(series));
  }

  @Override
  public void give(Consumer<SeriesValues> sink) {
    if (isInstant) {
      selection.choose(members, 0, keepsOrder ? Integer::compare : this::byLabels).forEach(sink);
      return;
    }
    // Sorting once is cheaper than comparing labels at each step.
    members.sort(Comparator.comparing(SeriesValues::labels));
    IdentityHashMap<SeriesValues, StepValues> selected = new IdentityHashMap<>();
    int steps = members.getFirst().values().steps();
    for (int step = 0; step < steps; step++) {
      for (SeriesValues series : selection.choose(members, step, Integer::compare)) {
        selected
            .computeIfAbsent(series, ignored -> new StepValues(steps))
            .take(step, series.values());
      }
    }
    for (SeriesValues series : members) {
      StepValues values = selected.get(series);
      if (values != null) {
        sink.accept(series.with(values));
      }
    }
  }

  private int byLabels(int first, int second) {
    return members.get(first).labels().compareTo(members.get(second).labels());
  }
}
