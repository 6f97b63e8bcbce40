package io.heliograph.tracestore.read;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.tracestore.page.SpanEncoder;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;

/**
 * Writes a trace's spans from one page as parts, grouped by resource and scope. Confined to the
 * reading thread.
 */
final class PageParts {

  /** Size at which a part is emitted. */
  private static final int PART_BYTES = 1 << 20;

  private static final int NONE = -1;

  private final WireWriter out = new WireWriter();
  private final LongColumn resources;
  private final LongColumn scopes;
  private final OriginEncoder origins;
  private final SpanEncoder encoder;
  private final byte[] traceId;
  private final TraceParts parts;
  private final Reservation buffers;
  private int openResource = NONE;
  private int openScope = NONE;

  PageParts(SpanPage page, TraceId traceId, TraceParts parts, SearchBudget memory) {
    this.buffers = new Reservation(memory);
    this.resources = page.resources();
    this.scopes = page.scopes();
    this.origins = page.origins();
    this.encoder = new SpanEncoder(page, out);
    this.traceId = traceId.toBytes().toArray();
    this.parts = parts;
  }

  /** Writes some rows of the trace. */
  void write(int[] rows, SearchBudget budget) {
    for (int i :
        IndirectSort.mergesort(0, rows.length, (left, right) -> order(rows[left], rows[right]))) {
      budget.checkTime();
      begin(rows[i]);
      encoder.write(traceId, rows[i], OtlpTag.ScopeItems.ITEMS);
      if (out.size() >= PART_BYTES) {
        flush();
      }
    }
    flush();
  }

  private int order(int left, int right) {
    int byResource = Long.compare(resources.at(left), resources.at(right));
    return byResource != 0 ? byResource : Long.compare(scopes.at(left), scopes.at(right));
  }

  private void begin(int row) {
    int resource = (int) resources.at(row);
    if (resource != openResource) {
      end();
      openResource = resource;
      out.begin(OtlpTag.Request.RESOURCE);
      raw(origins.resource(resource));
    }
    int scope = (int) scopes.at(row);
    if (scope != openScope) {
      endScope();
      openScope = scope;
      out.begin(OtlpTag.ResourceItems.SCOPE_ITEMS);
      raw(origins.scope(scope));
    }
  }

  private void raw(byte[] fields) {
    out.raw(fields, 0, fields.length);
  }

  private void endScope() {
    if (openScope != NONE) {
      out.end();
      openScope = NONE;
    }
  }

  private void end() {
    endScope();
    if (openResource != NONE) {
      out.end();
      openResource = NONE;
    }
  }

  private void flush() {
    end();
    if (out.size() > 0) {
      // The receiver keeps a copy of the part.
      buffers.growTo((long) out.array().length + out.size());
      parts.part(out.array(), 0, out.size());
      out.reset();
    }
  }
}
