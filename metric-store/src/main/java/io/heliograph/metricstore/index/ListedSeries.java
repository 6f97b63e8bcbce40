package io.heliograph.metricstore.index;

import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * The series of an index whose keys are listed. A key is listed if one of its terms has a part that
 * {@link #has} accepts. Confined to one thread.
 */
public final class ListedSeries implements AutoCloseable {

  private final SeriesIndex index;
  private final SearchBudget memory;
  private final Optional<PartSet> selected;
  private final List<IntPredicate> tests;

  private ListedSeries(
      SeriesIndex index,
      SearchBudget budget,
      Optional<PartSet> selected,
      Function<PartKind, IntPredicate> tests) {
    this.index = index;
    this.memory = budget.branch();
    this.selected = selected;
    this.tests = PartKind.all().stream().map(tests).toList();
    selected.ifPresent(parts -> memory.reserve(parts.sizeBytes()));
  }

  /** All series that pass a test. Visits none in advance, so most of them should pass. */
  public static ListedSeries all(SeriesIndex index, IntPredicate test, SearchBudget budget) {
    return new ListedSeries(
        index,
        budget,
        Optional.empty(),
        kind -> new MemoizedTest(part -> index.anySeries(kind, part, test)));
  }

  /** The selected series that pass a test. Visits each of them. */
  public static ListedSeries of(
      SeriesIndex index,
      Consumer<IntConsumer> forEachSelected,
      IntPredicate test,
      SearchBudget budget) {
    PartSet parts = new PartSet(index);
    forEachSelected.accept(series -> {
      if (test.test(series)) {
        parts.addPartsOf(series);
      }
    });
    return new ListedSeries(
        index, budget, Optional.of(parts), kind -> part -> parts.contains(kind, part));
  }

  /** Tests whether one of the series has a part, by its ordinal. */
  public IntPredicate has(PartKind kind) {
    return tests.get(kind.index());
  }

  /** A dictionary with at least the terms of the series. */
  public TermLookup terms(PartKind kind) {
    return selected
        .map(parts -> parts.terms(kind, new Reservation(memory)))
        .orElseGet(() -> index.terms(kind));
  }

  @Override
  public void close() {
    memory.close();
  }
}
