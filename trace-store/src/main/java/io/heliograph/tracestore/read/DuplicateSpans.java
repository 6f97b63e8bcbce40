package io.heliograph.tracestore.read;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.storage.origin.OriginEncoder;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.tracestore.page.SpanEncoder;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.span.TraceId;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Set;

/**
 * Detects duplicate spans in a trace, such as those from a retried request. Only spans that share
 * an ID are compared. They are duplicates if all their contents are equal, including resource and
 * scope. Confined to the reading thread.
 */
public final class DuplicateSpans {

  /* Random, so that a client cannot craft distinct spans that collide. */
  private static final long HIGH_SEED = new SecureRandom().nextLong();
  private static final long LOW_SEED = new SecureRandom().nextLong();

  /** A hash of a whole span, wide enough that equal hashes are treated as equal spans. */
  private record Content(long high, long low) {}

  private final byte[] traceId;
  private final Set<Long> spanIds = new HashSet<>();
  private final Set<Content> contents = new HashSet<>();
  private final WireWriter out = new WireWriter();

  public DuplicateSpans(TraceId traceId) {
    this.traceId = traceId.toBytes().toArray();
  }

  /** Registers an ID that several spans share. */
  public void expect(long spanId) {
    spanIds.add(spanId);
  }

  /** Returns a filter that rejects a page's duplicate spans. Test each row only once. */
  public Filter in(SpanPage page) {
    return spanIds.isEmpty() ? row -> true : new PageContents(page);
  }

  /** Filters the rows of a page. */
  @FunctionalInterface
  public interface Filter {
    /** Whether the row's span was not seen before. */
    boolean isNew(int row);
  }

  private final class PageContents implements Filter {
    private final SpanPage page;
    private final LongColumn resources;
    private final LongColumn scopes;
    private final OriginEncoder origins;
    private final SpanEncoder encoder;

    PageContents(SpanPage page) {
      this.page = page;
      resources = page.resources();
      scopes = page.scopes();
      origins = page.origins();
      encoder = new SpanEncoder(page, out);
    }

    @Override
    public boolean isNew(int row) {
      if (!spanIds.contains(page.spanId(row))) {
        return true;
      }
      out.reset();
      out.bytes(OtlpTag.ScopeItems.SCOPE, origins.resource((int) resources.at(row)));
      out.bytes(OtlpTag.ScopeItems.SCOPE, origins.scope((int) scopes.at(row)));
      encoder.write(traceId, row, OtlpTag.ScopeItems.ITEMS);
      return contents.add(
          new Content(
              ByteHash.hash(out.array(), 0, out.size(), HIGH_SEED),
              ByteHash.hash(out.array(), 0, out.size(), LOW_SEED)));
    }
  }
}
