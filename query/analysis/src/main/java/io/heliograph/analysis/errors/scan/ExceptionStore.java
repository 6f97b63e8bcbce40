package io.heliograph.analysis.errors.scan;

import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.Rollups;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A store that has exceptions. Immutable. */
interface ExceptionStore {

  Rollups rollups(LocalShard shard);

  /** The pages that can have exceptions. */
  Candidates pages();

  /** The times by which the store selects rows. */
  LongColumn rowTimes(PageReader page);

  /** The times of the rows that can have an exception in a range. It includes that range. */
  TimeRange rowRange(TimeRange range, SearchSnapshot snapshot);

  /** Reads all exceptions of a page. */
  void read(PageReader page, Consumer<ExceptionRow> found);

  /** Reads them for a query, and reserves {@link ExceptionRow#BYTES} for each. */
  default List<ExceptionRow> readReserved(PageReader page, SearchBudget budget) {
    List<ExceptionRow> rows = new ArrayList<>();
    read(
        page,
        row -> {
          budget.reserve(ExceptionRow.BYTES);
          rows.add(row);
        });
    return rows;
  }
}
