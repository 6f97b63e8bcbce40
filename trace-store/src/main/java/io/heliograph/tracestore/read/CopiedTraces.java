package io.heliograph.tracestore.read;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.RowMask;
import io.heliograph.tracestore.copy.CopiedPage;
import io.heliograph.tracestore.copy.CopySources;
import io.heliograph.tracestore.copy.SpanCopy;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The spans that other shards have of a batch of traces. Immutable.
 *
 * @param traceIds all traces that were requested
 * @param pages the pages, ordered by the number of their source
 * @param hasGaps whether the ingest log of a source has a gap
 */
record CopiedTraces(Set<TraceId> traceIds, List<CopiedPage> pages, boolean hasGaps) {

  static final CopiedTraces NONE = new CopiedTraces(Set.of(), List.of(), false);

  /**
   * @param warnings receives the sources' warnings
   */
  static CopiedTraces fetch(
      CopySources sources,
      Collection<TraceId> traceIds,
      RowMask mask,
      SearchBudget budget,
      Collection<Warning> warnings) {
    List<CopiedPage> pages = new ArrayList<>();
    boolean hasGaps = false;
    for (SpanCopy copy : sources.copy(traceIds)) {
      copy.pages()
          .forEach(page ->
              pages.add(new CopiedPage(page, copy.source(), sources.destination(), mask, budget)));
      warnings.addAll(copy.warnings());
      hasGaps |= copy.hasGaps();
    }
    return new CopiedTraces(new HashSet<>(traceIds), pages, hasGaps);
  }

  long sizeBytes() {
    return pages.stream().mapToLong(CopiedPage::sizeBytes).sum();
  }

  /** The pages with spans of some of these traces. */
  List<CopiedPage> pagesOf(Collection<TraceId> requested) {
    if (pages.isEmpty()) {
      return pages;
    }
    Set<TraceId> wanted = new HashSet<>(requested);
    return pages.stream()
        .filter(page -> page.traceIds().stream().anyMatch(wanted::contains))
        .toList();
  }
}
