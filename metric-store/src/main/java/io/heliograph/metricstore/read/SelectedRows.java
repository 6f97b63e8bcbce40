package io.heliograph.metricstore.read;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.index.ResourceFilters;
import io.heliograph.metricstore.index.SeriesSelector;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import java.util.List;

/**
 * The rows that match a selector in each source of a read. The time range, the scope, deletions and
 * shard ownership are already applied. Confined to the query thread.
 */
public final class SelectedRows {

  private final ReadSession session;

  /** Ascending rows, by source. */
  private final int[][] rows;

  private final SearchBudget memory;

  private SelectedRows(ReadSession session) {
    this.session = session;
    this.rows = new int[session.sources().size()][0];
    this.memory = session.budget().branch();
  }

  /** Selects rows. A source with a corrupt index has none, and adds a warning. */
  static SelectedRows of(ReadSession session, SeriesSelector selector) {
    SelectedRows selected = new SelectedRows(session);
    int[] next = {0};
    session.forEachSource(source -> {
      int number = next[0]++;
      selected.rows[number] = find(session, source, selector, selected.memory);
    });
    return selected;
  }

  /**
   * The matching rows of one source that may have points in the range.
   *
   * @param memory is charged with the result
   */
  static int[] find(
      ReadSession session, ReadSource source, SeriesSelector selector, SearchBudget memory) {
    return findAtAnyTime(session, source, selector, memory).inRange(source);
  }

  /** As {@link #find}, but with the rows that have no points in the range or are excluded. */
  static RowList findAtAnyTime(
      ReadSession session, ReadSource source, SeriesSelector selector, SearchBudget memory) {
    RowList found = new RowList(memory);
    if (selector instanceof KeyedSelector keyed && !(source instanceof CopiedSource)) {
      session.selections().matches().find(session, source, keyed, found);
    } else {
      source.withIndex(index -> selector.forEach(index, session.budget(), found));
    }
    return found;
  }

  /** Selects the series for each resource filter in one pass, and returns them in filter order. */
  public static List<List<SelectedSeries>> ofResources(
      ReadSession session, List<Filter> resources) {
    List<SelectedRows> selected = resources.stream().map(_ -> new SelectedRows(session)).toList();
    int[] next = {0};
    session.forEachSource(source -> {
      int number = next[0]++;
      List<RowList> found = selected.stream().map(one -> new RowList(one.memory)).toList();
      source.withIndex(index -> {
        ResourceFilters tests = new ResourceFilters(resources, index);
        tests.forEach(row -> {
          for (int resource : tests.matching(row)) {
            found.get(resource).accept(row);
          }
        });
      });
      for (int i = 0; i < found.size(); i++) {
        selected.get(i).rows[number] = found.get(i).inRange(source);
      }
    });
    return selected.stream().<List<SelectedSeries>>map(SelectedRows::toSelection).toList();
  }

  /** The rows by source. The arrays must not be modified. */
  int[][] bySource() {
    return rows;
  }

  /** Merges the rows into series, which count against the budget until the query ends. */
  Selection toSelection() {
    return toSelection(session.budget());
  }

  /**
   * Merges the rows into series, and releases the rows' reservation.
   *
   * @param selectionMemory is charged with the result
   */
  Selection toSelection(SearchBudget selectionMemory) {
    SelectionBuilder builder = new SelectionBuilder(session.budget(), selectionMemory);
    for (int number = 0; number < rows.length; number++) {
      try {
        builder.add(number, session.sources().get(number), rows[number]);
      } catch (CorruptFileException e) {
        session.warnings().corrupt(e);
        rows[number] = new int[0];
      }
    }
    Selection selection = builder.build();
    release();
    return selection;
  }

  void release() {
    memory.close();
  }
}
