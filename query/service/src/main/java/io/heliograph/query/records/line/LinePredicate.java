package io.heliograph.query.records.line;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logql.pipeline.LineSelector;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;

/** The records whose lines a LogQL query selects. Thread-safe. */
public final class LinePredicate implements RecordPredicate {

  /** The state of one worker. */
  private record Worker(LineSelector selector, RecordLinePage.Decoders decoders) {}

  private final Supplier<LineSelector> selectors;
  private final Queue<Worker> idle = new ConcurrentLinkedQueue<>();

  public LinePredicate(Supplier<LineSelector> selectors) {
    this.selectors = selectors;
  }

  @Override
  public void retain(RecordPage page, RowSet rows, SearchBudget budget) {
    Worker worker = idle.poll();
    if (worker == null) {
      worker = new Worker(selectors.get(), new RecordLinePage.Decoders());
    }
    // A selector does not compare positions, so the partition does not matter.
    rows.and(
        worker.selector.select(
            new RecordLinePage(page, 0, TimeRange.ALL, _ -> 1, worker.decoders), rows));
    idle.add(worker);
  }
}
