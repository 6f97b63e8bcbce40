package io.heliograph.logindex.search;

import io.heliograph.logindex.record.RecordPage;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.thinning.Selection;
import io.heliograph.storage.thinning.Thinning;
import io.heliograph.storage.thinning.TraceSet;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/** Finds the log records that a decision removes. Thread-safe. */
public final class RemovedRecords {

  private static final int TRACE_ID_BYTES = 2 * Long.BYTES;

  private record Sample(RecordQuery query, double rate) {}

  private final Thinning decision;
  private final List<Sample> expired;
  private final List<Sample> kept;

  /**
   * @throws IllegalArgumentException if a filter is malformed
   */
  public RemovedRecords(Thinning decision, Function<Filter, RecordQuery> compiler) {
    this.decision = decision;
    this.expired = samples(decision.expired(), compiler);
    this.kept = samples(decision.kept(), compiler);
  }

  private static List<Sample> samples(Selection selection, Function<Filter, RecordQuery> compiler) {
    return selection.records().stream()
        .map(some -> new Sample(compiler.apply(some.filter()), some.sampleRate()))
        .toList();
  }

  /** The pages that may have such records. */
  Candidates candidates() {
    return decision.expired().hasTraces()
        ? Candidates.ALL
        : Candidates.anyOf(expired.stream().map(sample -> sample.query().candidates()).toList());
  }

  /** The removed rows of a page. The decision's offsets are not checked. */
  public RowSet in(RecordPage records, SearchBudget budget) {
    Rows page = new Rows(records, budget);
    RowSet rows = page.select(decision.expired(), expired);
    decision.range().retain(rows, records.orderTimes());
    if (!rows.isEmpty()) {
      rows.andNot(page.select(decision.kept(), kept));
      rows.andNot(rows.where(row -> page.isShownBy(decision.kept(), row)));
    }
    return rows;
  }

  /** A page, with the hashes by which its rows are sampled. */
  private static final class Rows {

    private final RecordPage records;
    private final SearchBudget budget;
    private final long[] hashes;
    private final RowSet inTraces;

    Rows(RecordPage records, SearchBudget budget) {
      this.records = records;
      this.budget = budget;
      this.hashes = new long[records.rowCount()];
      this.inTraces = RowSet.none(hashes.length);
      for (int row = 0; row < hashes.length; row++) {
        ByteBuffer id = ByteBuffer.wrap(records.traceId(row).unsafeArray());
        if (id.remaining() == TRACE_ID_BYTES && (id.getLong(0) | id.getLong(Long.BYTES)) != 0) {
          hashes[row] = TraceSet.hash(id.getLong(0), id.getLong(Long.BYTES));
          inTraces.add(row);
        } else {
          hashes[row] = TraceSet.hash(records.offset(row), records.index(row));
        }
      }
    }

    /** A record stays with each trace that shows it, also if it links to none of them. */
    boolean isShownBy(Selection selection, int row) {
      return records.trace(row).traceIds().stream()
          .map(id -> ByteBuffer.wrap(id.unsafeArray()))
          .anyMatch(id -> selection.hasTrace(TraceSet.hash(id.getLong(), id.getLong())));
    }

    RowSet select(Selection selection, List<Sample> samples) {
      RowSet rows = inTraces.where(row -> selection.hasTrace(hashes[row]));
      for (Sample sample : samples) {
        RowSet matching = sample.query().matcher().match(records, budget);
        rows.or(matching.where(row -> TraceSet.isSampled(hashes[row], sample.rate())));
      }
      return rows;
    }
  }
}
