package io.heliograph.tracestore.outline;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.tracestore.copy.CopiedExtents;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.page.TraceRows;
import io.heliograph.tracestore.span.TraceId;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Upper bounds on the durations of a page's traces, in ten bytes per trace. Traces are numbered as
 * in {@link TraceRows}.
 *
 * <p>The outline is conservative: no trace is longer than its bound, and every trace with spans in
 * a {@linkplain FragmentJoin joined} page is marked as split. Both remain true when spans are
 * deleted or hidden from a search.
 *
 * <p>One thread at a time may call {@link #split} while others read. Bounds only grow, and any
 * bound that a reader sees is valid for the pages joined before the read began.
 */
public final class PageOutline {

  /** Memory per trace in bytes. The next constant is the memory per page, including its key. */
  static final int TRACE_BYTES = Long.BYTES + Character.BYTES;

  static final int PAGE_BYTES = 200;

  /** Bits per start or end time, quantized between the page's first start and last end. */
  private static final int TIME_BITS = 12;

  private static final long TIME_MASK = (1 << TIME_BITS) - 1;

  /** Random, so that a client cannot choose trace IDs that collide. */
  private static final long SEED = new SecureRandom().nextLong();

  /** Per trace: a 40-bit hash of its ID, then its start and end within the page. */
  private final long[] traces;

  /** Per trace: 0 if not split, else the upper 16 bits of a float that bounds its duration. */
  private final char[] splitBounds;

  private final long originUnixNanos;

  /** Unsigned. */
  private final long widthNanos;

  /** Times are quantized to units of two to the power of this many nanoseconds. */
  private final int stepBits;

  private volatile long boundNanos;

  /** Set by the first scan that needs it. Deleting spans cannot make it false. */
  private volatile boolean areSpanIdsDistinct;

  private PageOutline(int traceCount, Envelope all) {
    traces = new long[traceCount];
    splitBounds = new char[traceCount];
    originUnixNanos = all.startUnixNanos();
    widthNanos = all.durationNanos();
    stepBits = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(widthNanos) - TIME_BITS);
  }

  /** Builds the outline of a page, ignoring other pages. */
  static PageOutline of(SpanPage page) {
    TraceRows rows = page.traces();
    long[] starts = page.starts().toArray();
    long[] durations = page.durations().toArray();
    Envelope[] envelopes = new Envelope[rows.count()];
    Arrays.setAll(envelopes, trace -> envelope(starts, durations, rows.rows(trace)));
    return of(envelopes, rows::id);
  }

  /** Builds the outline of another shard's page from one of the {@link CopiedExtents#pages}. */
  static PageOutline of(long[] extents) {
    int width = CopiedExtents.LONGS_PER_TRACE;
    Envelope[] envelopes = new Envelope[extents.length / width];
    Arrays.setAll(
        envelopes, trace -> new Envelope(extents[width * trace + 2], extents[width * trace + 3]));
    return of(envelopes, trace -> new TraceId(extents[width * trace], extents[width * trace + 1]));
  }

  private static PageOutline of(Envelope[] envelopes, IntFunction<TraceId> traceIds) {
    Envelope all = Envelope.NONE;
    long longest = 0;
    for (Envelope inPage : envelopes) {
      all = all.union(inPage);
      longest = Math.max(longest, between(inPage.startUnixNanos(), inPage.endUnixNanos()));
    }
    PageOutline outline = new PageOutline(envelopes.length, all);
    for (int trace = 0; trace < envelopes.length; trace++) {
      outline.set(trace, traceIds.apply(trace), envelopes[trace]);
    }
    outline.boundNanos = longest;
    return outline;
  }

  private static Envelope envelope(long[] starts, long[] durations, RowRange rows) {
    long start = Long.MAX_VALUE;
    long end = Long.MIN_VALUE;
    for (int row = rows.from(); row < rows.to(); row++) {
      start = Math.min(start, starts[row]);
      end = Math.max(end, Envelope.end(starts[row], durations[row]));
    }
    return new Envelope(start, end);
  }

  private void set(int trace, TraceId traceId, Envelope inPage) {
    long hash = ByteHash.hash(traceId.low(), ByteHash.hash(traceId.high(), SEED));
    traces[trace] =
        (hash << (2 * TIME_BITS))
            | (step(inPage.startUnixNanos()) << TIME_BITS)
            | step(inPage.endUnixNanos());
  }

  private long step(long unixNanos) {
    return (unixNanos - originUnixNanos) >>> stepBits;
  }

  /** Returns the non-negative difference, saturating on overflow. */
  private static long between(long startUnixNanos, long endUnixNanos) {
    long nanos = endUnixNanos - startUnixNanos;
    return nanos < 0 ? Long.MAX_VALUE : nanos;
  }

  long sizeBytes() {
    return PAGE_BYTES + (long) TRACE_BYTES * traces.length;
  }

  int traceCount() {
    return traces.length;
  }

  /** Returns a hash of the trace ID that is the same in all pages and rarely collides. */
  long hash(int trace) {
    return traces[trace] >>> (2 * TIME_BITS);
  }

  /** Lower bound on the start of the trace's spans in this page. */
  long startUnixNanos(int trace) {
    return originUnixNanos + (((traces[trace] >>> TIME_BITS) & TIME_MASK) << stepBits);
  }

  /** Upper bound on the end of the trace's spans in this page. */
  long endUnixNanos(int trace) {
    long nanos = ((traces[trace] & TIME_MASK) << stepBits) | ((1L << stepBits) - 1);
    return originUnixNanos + (Long.compareUnsigned(nanos, widthNanos) < 0 ? nanos : widthNanos);
  }

  /** Marks the trace as split, with all its fragments between the given times. */
  void split(int trace, long startUnixNanos, long endUnixNanos) {
    long nanos = between(startUnixNanos, endUnixNanos);
    int above = (Float.floatToIntBits((float) nanos) >>> Character.SIZE) + 1;
    splitBounds[trace] = (char) Math.max(splitBounds[trace], above);
    boundNanos = Math.max(boundNanos, nanos);
  }

  /** Whether no trace of the outlined page has two spans with the same ID. Thread-safe. */
  boolean hasDistinctSpanIds(SpanPage page) {
    if (!areSpanIdsDistinct) {
      areSpanIdsDistinct =
          IntStream.range(0, page.traces().count()).noneMatch(page::hasSharedSpanId);
    }
    return areSpanIdsDistinct;
  }

  /** Whether the trace can have spans in other pages. */
  public boolean isSplit(int trace) {
    return splitBounds[trace] != 0;
  }

  /** Upper bound on the duration of the whole trace. */
  public long boundNanos(int trace) {
    int split = splitBounds[trace];
    return split == 0
        ? between(startUnixNanos(trace), endUnixNanos(trace))
        : (long) Float.intBitsToFloat(split << Character.SIZE);
  }

  /** Upper bound on the duration of any whole trace with a span in this page. */
  public long boundNanos() {
    return boundNanos;
  }
}
