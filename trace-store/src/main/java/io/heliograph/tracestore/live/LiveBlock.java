package io.heliograph.tracestore.live;

import com.carrotsearch.hppc.sorting.IndirectSort;
import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.TermFilter;
import io.heliograph.storage.page.LivePage;
import io.heliograph.storage.page.PageOptions;
import io.heliograph.storage.partition.RefCount;
import io.heliograph.storage.table.LongMap;
import io.heliograph.storage.view.LiveSource;
import io.heliograph.tracestore.page.ResourceTerms;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPageBuilder;
import io.heliograph.tracestore.page.SpanWeights;
import io.heliograph.tracestore.span.SpanFields;
import io.heliograph.tracestore.span.SpanId;
import java.lang.ref.SoftReference;
import java.util.Set;

/**
 * Consecutive live spans, presented as a page. Spans stay encoded until a search first needs the
 * columns, because most live spans are flushed before any query reads them. The searching thread
 * builds the columns, and later searches reuse them. Thread-safe.
 */
public final class LiveBlock implements LiveSource {

  private final LiveTable.View table;
  private final int from;
  private final int to;
  private final PageSummary summary;
  private final RefCount spans;
  private final boolean mayHaveWeightedRoots;
  private final Supplier<Set<Candidates.Term>> weights = Suppliers.memoize(this::weightTerms);
  private final Supplier<LongMap> traces = Suppliers.memoize(this::hashTraces);
  private final Supplier<TermFilter> resources = Suppliers.memoize(this::hashResources);

  /** Soft, because the columns of unusual spans take far more than the stripe has reserved. */
  private SoftReference<LivePage> page = new SoftReference<>(null);

  /**
   * @param from first row, inclusive; a block has at least one row
   * @param to last row, exclusive
   * @param spans keeps the table's span bytes valid while retained
   */
  LiveBlock(
      LiveTable.View table,
      int from,
      int to,
      PageSummary summary,
      RefCount spans,
      boolean mayHaveWeightedRoots) {
    this.mayHaveWeightedRoots = mayHaveWeightedRoots;
    this.table = table;
    this.from = from;
    this.to = to;
    this.summary = summary;
    this.spans = spans;
  }

  @Override
  public PageSummary summary() {
    return summary;
  }

  /** {@inheritDoc} Builds the columns only for the terms of sampled spans. */
  @Override
  public boolean canMatch(Candidates candidates) {
    return summary.canMatch(candidates, this::mayContain);
  }

  /** Only the terms of trace IDs, resources and weights are checked; any other term may match. */
  private boolean mayContain(Candidates.Term term) {
    if (term.field().equals(SpanWeights.TERMS)) {
      return (mayHaveWeightedRoots || !SpanWeights.Form.isOfRoots(term))
          && weights.get().contains(term);
    }
    if (ResourceTerms.decide(term)) {
      return resources.get().mayContain(term);
    }
    return !term.field().equals(SpanFields.TRACE_TERMS)
        || traces.get().get(SpanId.valueAt(term.term().unsafeArray(), 0)) != LongMap.ABSENT;
  }

  private Set<Candidates.Term> weightTerms() {
    SpanPage columns = new SpanPage(page());
    return columns.statedWeights().terms(columns);
  }

  private TermFilter hashResources() {
    Set<byte[]> distinct = Sets.newIdentityHashSet();
    for (int row = from; row < to; row++) {
      distinct.add(table.resource(row));
    }
    return ResourceTerms.of(distinct);
  }

  /** Keyed by the last 8 bytes of the trace ID, like the index terms. */
  private LongMap hashTraces() {
    LongMap found = new LongMap(to - from);
    for (int row = from; row < to; row++) {
      found.putIfAbsent(table.traceId(row).low(), row);
    }
    return found;
  }

  @Override
  public boolean tryRetain() {
    return spans.tryRetain();
  }

  @Override
  public void release() {
    spans.release();
  }

  @Override
  public synchronized LivePage page() {
    LivePage built = page.get();
    if (built == null) {
      built = buildPage();
      page = new SoftReference<>(built);
    }
    return built;
  }

  private LivePage buildPage() {
    int[] order =
        IndirectSort.mergesort(
            0,
            to - from,
            (left, right) -> {
              int byTrace = table.traceId(from + left).compareTo(table.traceId(from + right));
              return byTrace != 0
                  ? byTrace
                  : Long.compare(table.start(from + left), table.start(from + right));
            });
    SpanReader reader = new SpanReader();
    try (SpanPageBuilder builder = new SpanPageBuilder(PageOptions.LIVE)) {
      for (int i = 0; i < order.length; i++) {
        int row = from + order[i];
        table.addTo(builder, row, reader);
        boolean isLast = i + 1 == order.length;
        if (isLast || !table.traceId(from + order[i + 1]).equals(table.traceId(row))) {
          builder.endTrace(table.traceId(row));
        }
      }
      builder.finish();
      return builder.snapshot();
    }
  }
}
