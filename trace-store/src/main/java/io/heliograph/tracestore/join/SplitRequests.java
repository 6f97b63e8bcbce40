package io.heliograph.tracestore.join;

import io.heliograph.storage.filter.CandidateDerivation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.search.ScanOrder;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.PageSums;
import io.heliograph.tracestore.read.TraceReads;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanFilter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/**
 * Corrects a scan that has counted operations page by page. For example, a server span is inside
 * one of another page. The sink gets it twice: as a request with the weight -1, and as a nested
 * span with the weight 1.
 *
 * @param starts a range with the starts of the counted spans
 * @param filter matches them. The sink may get other spans too, also those outside the scope
 * @param sink is called on the reading thread
 */
public record SplitRequests(
    TimeRange starts, Filter filter, BiConsumer<RedKey.Spans, PageCall> sink)
    implements CountedCalls {

  /** Joins the traces of the pages that the scan has read. */
  public void run(TraceReads scan, TraceHashes hashes) {
    TraceReads reads = scan.unmasked();
    // The scan has applied the weights of roots, so the join must start from the same weights.
    PageSource source =
        PageSource.of(reads, starts, page -> new PageSums(reads.roots().open(page)));
    Candidates candidates =
        CandidateDerivation.derive(SpanFilter.bind(filter), SpanFields.INSTANCE);
    List<ScannedPage> pages = reads.scan(candidates, starts, ScanOrder.OLDEST_FIRST).rest();
    new CallJoin(source, hashes, reads.budget(), this, new CallJoin.Offsets(0, Long.MAX_VALUE))
        .run(new LinkedHashSet<>(pages), List.of());
  }

  @Override
  public LongFunction<Basis> bases(ScannedPage page) {
    return start -> starts.contains(start) ? Basis.PAGE : Basis.NONE;
  }

  @Override
  public boolean isJoined(ScannedPage page) {
    return false;
  }

  @Override
  public void change(ScannedPage page, RedKey key, PageCall call, boolean isRetracted) {
    if (key instanceof RedKey.Spans operation) {
      sink.accept(operation, isRetracted ? call.times(-1) : call);
    }
  }
}
