package io.heliograph.query.logql;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.RecordPredicate;
import io.heliograph.logql.pipeline.Execution;
import io.heliograph.logql.pipeline.Pipeline;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.RowSet;
import java.time.InstantSource;
import java.util.IdentityHashMap;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The records whose lines a LogQL query keeps, for answers that are not made of lines. Thread-safe.
 */
public final class LineChoice implements RecordPredicate {

  /** The verdict on a stream's lines, from its labels. */
  private enum Verdict {
    KEPT,
    LEFT_OUT,
    /** It depends on the line. */
    OPEN
  }

  private final LogQuery query;
  private final Filter candidates;
  private final InstantSource clock;
  private final Queue<Reader> idle = new ConcurrentLinkedQueue<>();

  /**
   * @param query whose stages remember nothing of the lines before
   * @param candidates holds for all records that it keeps
   */
  LineChoice(LogQuery query, Filter candidates, InstantSource clock) {
    this.query = query;
    this.candidates = candidates;
    this.clock = clock;
  }

  /** Holds for all records that are chosen, and for few others. */
  public Filter candidates() {
    return candidates;
  }

  @Override
  public void retain(RecordPage page, RowSet rows, SearchBudget budget) {
    if (query.matchers().isEmpty() && query.stages().isEmpty()) {
      return;
    }
    Reader known = idle.poll();
    Reader reader = known == null ? new Reader(budget) : known;
    for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
      if (!reader.keeps(page, row)) {
        rows.remove(row);
      }
    }
    idle.add(reader);
  }

  /** Applies the query. Confined to one thread at a time. */
  private final class Reader {
    private final PageLines lines = new PageLines();
    private final IdentityHashMap<Labels, Verdict> streams = new IdentityHashMap<>();
    private final Pipeline pipeline;

    Reader(SearchBudget budget) {
      this.pipeline = Pipeline.of(query, new Execution(budget, clock));
    }

    boolean keeps(RecordPage page, int row) {
      return switch (streams.computeIfAbsent(lines.stream(page, row), this::judge)) {
        case KEPT -> true;
        case LEFT_OUT -> false;
        case OPEN -> lines.show(page, row, pipeline::process);
      };
    }

    /** A label that the stream hasn't may be one of its lines'. */
    private Verdict judge(Labels stream) {
      Verdict verdict = query.stages().isEmpty() ? Verdict.KEPT : Verdict.OPEN;
      for (LabelMatcher matcher : query.matchers()) {
        String text = stream.get(matcher.name());
        if (text.isEmpty()) {
          verdict = Verdict.OPEN;
        } else if (!matcher.condition().test(text)) {
          return Verdict.LEFT_OUT;
        }
      }
      return verdict;
    }
  }
}
