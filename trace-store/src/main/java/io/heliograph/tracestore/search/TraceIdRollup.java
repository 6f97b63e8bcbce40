package io.heliograph.tracestore.search;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.PageSlices;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.thinning.TraceSet;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.span.TraceId;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.LongConsumer;

/**
 * The traces that have spans in each minute, as 40-bit hashes of their IDs. See
 * docs/adr/0057-bounding-spans.md.
 *
 * <p>A late fragment can be at any time, so a join must rule out all other pages for each of its
 * traces. For 300,000 traces and 140 partitions, that takes 42 million lookups in the index, or the
 * trace IDs of 170,000 pages. This rollup answers the same question from 5 bytes per fragment: see
 * {@link TracePeriods}.
 */
public enum TraceIdRollup implements RollupKind<TraceIdRollup.Hashes> {
  INSTANCE;

  static final int HASH_BYTES = Integer.BYTES + 1;

  /** The hashes of a slice, in no order. A trace in several pages is repeated. */
  public static final class Hashes {
    private final ByteOutput encoded = new ByteOutput(1 << 8);

    /** Whether the hashes are left to the slice's parts. */
    private boolean isOmitted;
  }

  static long hash(TraceId id) {
    return TraceSet.hash(id.high(), id.low()) & ((1L << (Byte.SIZE * HASH_BYTES)) - 1);
  }

  /** Visits the hashes of an encoded summary. Returns false if they are omitted. */
  static boolean forEach(ByteInput in, LongConsumer visitor) {
    boolean isOmitted = in.u8() != 0;
    for (int remaining = in.size() / HASH_BYTES; remaining > 0; remaining--) {
      visitor.accept(Integer.toUnsignedLong(in.u32()) | (long) in.u8() << Integer.SIZE);
    }
    return !isOmitted;
  }

  @Override
  public String id() {
    return "trace-ids";
  }

  @Override
  public int version() {
    return 1;
  }

  /** The hashes only select pages, which are then read with the scope's mask. */
  @Override
  public boolean supportsScopes() {
    return true;
  }

  @Override
  public boolean isMerged() {
    return false;
  }

  @Override
  public Duration resolution() {
    return Duration.ofMinutes(1);
  }

  /** The minutes stay even if each trace has only one span. */
  @Override
  public double partBytesPerRow() {
    return 2 * HASH_BYTES;
  }

  @Override
  public Hashes newSummary() {
    return new Hashes();
  }

  @Override
  public void summarize(PageReader page, PageSlices<Hashes> slices) {
    TraceRows traces = new SpanPage(page).traces();
    long[] hashes = new long[traces.count()];
    int[] ends = new int[hashes.length];
    Arrays.setAll(hashes, trace -> hash(traces.id(trace)));
    Arrays.setAll(ends, trace -> traces.rows(trace).to());
    slices.forEach((rows, summary) -> {
      int trace = 0;
      for (int row = rows.next(0); row >= 0; row = rows.next(ends[trace])) {
        while (ends[trace] <= row) {
          trace++;
        }
        summary.encoded.u32((int) hashes[trace]);
        summary.encoded.u8((int) (hashes[trace] >>> Integer.SIZE));
      }
    });
  }

  @Override
  public void merge(Hashes summary, Hashes other) {
    summary.isOmitted |= other.isOmitted;
    summary.encoded.bytes(other.encoded);
  }

  @Override
  public void reduceWide(Hashes summary) {
    summary.isOmitted = true;
    summary.encoded.clear();
  }

  @Override
  public void encode(Hashes summary, ByteOutput out) {
    out.u8(summary.isOmitted ? 1 : 0);
    out.byteString(summary.encoded);
  }

  @Override
  public void decode(ByteInput in, Hashes summary) {
    summary.isOmitted |= in.u8() != 0;
    summary.encoded.bytes(in.byteString());
  }

  /** Thinning does not keep this rollup, so a deletion rebuilds it from the remaining spans. */
  @Override
  public boolean delete(Hashes summary, Hashes deleted, SliceDeletion deletion) {
    return false;
  }
}
