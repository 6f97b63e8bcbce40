package io.heliograph.query.traceql;

import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.storage.aggregate.Accumulator;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.table.LongMap;
import io.heliograph.traceql.evaluation.SpansetCandidates;
import io.heliograph.traceql.evaluation.SpansetQuery;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.span.TraceId;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.stream.LongStream;

/**
 * The spans of a shard that any TraceQL query selects, for readers that see one page at a time. A
 * query that needs whole traces is evaluated in advance, by a scan of its own. Thread-safe.
 *
 * @param candidates matches at least all selected spans
 * @param matching returns the selected spans of a page; the result must not be modified
 * @param warnings why spans may be missing
 */
public record SelectedSpans(
    Filter candidates, Function<SpanRows, RowSet> matching, List<Warning> warnings) {

  /**
   * @param path the path of the query in the request, for error messages
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the query is invalid
   */
  public static void validate(String text, String path) {
    var _ = SpansetQuery.compile(Queries.spans(text, path));
  }

  /** Whether a valid query must see all spans of a trace together. */
  public static boolean needsWholeTraces(String text) {
    return SpansetQuery.compile(Queries.spans(text)).needsWholeTraces();
  }

  /**
   * @param store a shard's store with its copy sources, or a sample of it
   * @param range contains the start times of the wanted spans
   */
  public static SelectedSpans of(TraceStore store, Call call, String text, TimeRange range) {
    var parsed = Queries.spans(text);
    SpansetQuery query = SpansetQuery.compile(parsed);
    SearchBudget budget = call.budget();
    Function<SpanRows, RowSet> evaluation =
        spans -> query.evaluate(new SpanSource(spans), budget).rows();
    if (!query.needsWholeTraces()) {
      return new SelectedSpans(query.candidates(), evaluation, List.of());
    }
    Aggregation<SpanRows, Hashes> found = new Aggregation<>(() -> new Hashes(evaluation, budget));
    SpanScan scan = new SpanScan(range, query.candidates(), SpanScan.Extent.TRACES);
    List<Warning> warnings = store.aggregate(call.scope(), scan, budget, found).warnings();
    long[] sorted = found.merged().hashes.build().sorted().toArray();
    return new SelectedSpans(
        SpansetCandidates.ofSpans(parsed.expression()), spans -> among(spans, sorted), warnings);
  }

  private static RowSet among(SpanRows spans, long[] sorted) {
    RowSet selected = RowSet.none(spans.page().rowCount());
    forEachHash(
        spans.page(),
        spans.inRange(),
        (row, hash) -> {
          if (Arrays.binarySearch(sorted, hash) >= 0) {
            selected.add(row);
          }
        });
    return selected;
  }

  private interface HashVisitor {
    void visit(int row, long hash);
  }

  /** The hash includes the kind, because Zipkin gives a client and a server span the same ID. */
  private static void forEachHash(SpanPage page, RowSet rows, HashVisitor visitor) {
    var traces = page.traces();
    var kinds = page.kinds();
    int row = rows.next(0);
    for (int trace = 0; row >= 0; trace++) {
      TraceId id = traces.id(trace);
      long ofTrace = mix(mix(0, id.high()), id.low());
      for (int end = traces.rows(trace).to(); row >= 0 && row < end; row = rows.next(row + 1)) {
        visitor.visit(row, mix(mix(ofTrace, page.spanId(row)), kinds.at(row)));
      }
    }
  }

  private static long mix(long hash, long value) {
    return Long.rotateLeft((hash ^ value) * LongMap.MULTIPLIER, Integer.SIZE - 1);
  }

  /** Collects the hashes of the selected spans. */
  private static final class Hashes implements Accumulator<SpanRows, Hashes> {

    /** A hash is copied when accumulators are merged, and again when it is sorted. */
    private static final long SPAN_BYTES = 4L * Long.BYTES;

    private final LongStream.Builder hashes = LongStream.builder();
    private final Function<SpanRows, RowSet> evaluation;
    private final SearchBudget budget;

    Hashes(Function<SpanRows, RowSet> evaluation, SearchBudget budget) {
      this.evaluation = evaluation;
      this.budget = budget;
    }

    @Override
    public void add(SpanRows spans) {
      RowSet selected = evaluation.apply(spans);
      budget.reserve(SPAN_BYTES * selected.count());
      forEachHash(spans.page(), selected, (_, hash) -> hashes.add(hash));
    }

    @Override
    public void merge(Hashes other) {
      other.hashes.build().forEach(hashes);
    }
  }
}
