package io.heliograph.tracestore.read;

import io.heliograph.storage.budget.HeldColumns;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.page.SpanParts;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the spans of a trace as OTLP. Confined to the reading thread. */
public final class TraceReader {

  private final TraceReads reads;
  private final TraceId traceId;
  private final TraceParts parts;
  private long spanCount;

  private TraceReader(TraceReads reads, TraceId traceId, TraceParts parts) {
    this.reads = reads;
    this.traceId = traceId;
    this.parts = parts;
  }

  /** Reads all spans of a trace. */
  public static TraceRead all(TraceReads reads, TraceId traceId, TraceParts parts) {
    return new TraceReader(reads, traceId, parts).read(Optional.empty());
  }

  /** Reads the given spans of a trace. The caller may keep them: their memory stays reserved. */
  public static TraceRead some(
      TraceReads reads, TraceId traceId, Set<SpanId> spanIds, TraceParts parts) {
    Set<Long> wanted = spanIds.stream().map(SpanId::value).collect(Collectors.toSet());
    TraceParts kept =
        (source, offset, length) -> {
          reads.reserve(length);
          parts.part(source, offset, length);
        };
    return new TraceReader(reads, traceId, kept).read(Optional.of(wanted));
  }

  private TraceRead read(Optional<Set<Long>> wanted) {
    TraceFragments fragments =
        TraceFragments.find(reads, traceId, SpanParts.ALL, new Reservation(reads.budget()));
    try (PagePrefetcher ahead = PagePrefetcher.begin(reads, fragments)) {
      for (TraceFragments.Fragment fragment : fragments.fragments()) {
        reads.run(
            () -> write(fragments.open(fragment), fragment.rows(), fragments.repeated(), wanted));
        fragments.close(fragment);
      }
    }
    return new TraceRead(spanCount, reads.outcome());
  }

  private void write(
      SpanPage page, RowRange range, DuplicateSpans repeated, Optional<Set<Long>> wanted) {
    DuplicateSpans.Filter distinct = repeated.in(page);
    int[] rows = new int[range.size()];
    int count = 0;
    for (int row = range.from(); row < range.to(); row++) {
      if ((wanted.isEmpty() || wanted.get().contains(page.spanId(row))) && distinct.isNew(row)) {
        rows[count++] = row;
      }
    }
    if (count > 0) {
      spanCount += count;
      int[] written = Arrays.copyOf(rows, count);
      HeldColumns.during(
          reads.budget(),
          held -> new PageParts(page, traceId, parts, held).write(written, reads.budget()));
    }
  }
}
