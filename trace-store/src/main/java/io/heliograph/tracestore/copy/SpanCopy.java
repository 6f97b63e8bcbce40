package io.heliograph.tracestore.copy;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.tracestore.span.TraceId;
import java.util.List;

/**
 * The spans that one shard has of some traces.
 *
 * @param source the shard's number
 * @param warnings the reasons why spans may be missing, other than gaps
 * @param hasGaps whether the source's ingest log has a gap at any time
 */
public record SpanCopy(int source, List<Page> pages, List<Warning> warnings, boolean hasGaps) {

  /**
   * An encoded page, which may also have spans of other traces.
   *
   * @param traceIds the requested traces that have spans in it
   * @param bytes must not be modified
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Page(List<TraceId> traceIds, PageSummary summary, byte[] bytes) {}
}
