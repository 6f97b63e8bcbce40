package io.heliograph.tracestore.join;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.tracestore.join.CountedCalls.Basis;
import io.heliograph.tracestore.page.CallFinder;
import io.heliograph.tracestore.page.CallSpans;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.SpanMeasures;
import io.heliograph.tracestore.page.SpanWeights;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * The spans of some split traces, gathered from their pages. Each trace has consecutive numbers.
 * Confined to one thread at a time.
 */
final class SplitSpans {

  /*
   * Pages are ordered by service, so each page adds a span or two to thousands of traces. A span
   * therefore has all its fields in one cache line, instead of one line in each of ten columns.
   */

  private static final int SPAN_ID = 0;
  private static final int PARENT_SPAN_ID = 1;
  private static final int LOG_OFFSET = 2;
  private static final int START = 3;
  private static final int NANOS = 4;
  private static final int WEIGHT = 5;

  /** The page in the upper half, and the row in the lower. */
  private static final int PLACE = 6;

  /** From the lowest bit: one for an error, two for the basis, and the site. */
  private static final int SITE = 7;

  private static final int FIELDS = 8;
  private static final Basis[] BASES = Basis.values();

  /**
   * A page from which spans are copied.
   *
   * @param sites the {@link CallFinder}'s number for each of the page's sites
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Source(int page, CallSpans spans, int[] sites) {}

  private final long[] fields;

  /** By page. Only the few roots and their traces need these. */
  private final SpanWeights[] weights;

  private final Set<Basis> bases = EnumSet.noneOf(Basis.class);

  /** The number of each trace's first span. */
  private final int[] firsts;

  /** The end of each trace's spans. It stays before the next trace if a page is unreadable. */
  private final int[] ends;

  /**
   * @param sizes the number of spans of each trace
   * @param weights by page; filled before the spans are read
   */
  SplitSpans(int[] sizes, SpanWeights[] weights) {
    this.weights = weights;
    firsts = new int[sizes.length];
    int size = 0;
    for (int trace = 0; trace < sizes.length; trace++) {
      firsts[trace] = size;
      size += sizes[trace];
    }
    ends = firsts.clone();
    fields = new long[FIELDS * size];
  }

  @SuppressWarnings("EnumOrdinal") // A part of a number that stays in this class.
  void add(int trace, Source source, int row, Basis basis) {
    bases.add(basis);
    CallSpans spans = source.spans;
    SpanMeasures measures = spans.measures();
    int at = FIELDS * ends[trace]++;
    fields[at + SPAN_ID] = spans.spanIds()[row];
    fields[at + PARENT_SPAN_ID] = spans.parentSpanIds()[row];
    fields[at + LOG_OFFSET] = spans.logOffsets()[row];
    fields[at + START] = measures.startUnixNanos(row);
    fields[at + NANOS] = measures.nanos(row);
    fields[at + WEIGHT] = Double.doubleToRawLongBits(measures.weight(row));
    fields[at + PLACE] = (long) source.page << Integer.SIZE | row;
    long site = source.sites[spans.siteOfRow()[row]];
    fields[at + SITE] = site << 3 | (long) basis.ordinal() << 1 | (measures.isError(row) ? 1 : 0);
  }

  /** The bound of the spans' numbers. An unused number has {@link Basis#NONE}. */
  int size() {
    return fields.length / FIELDS;
  }

  boolean hasAny(Set<Basis> wanted) {
    return !Collections.disjoint(bases, wanted);
  }

  int traceCount() {
    return firsts.length;
  }

  int first(int trace) {
    return firsts[trace];
  }

  int end(int trace) {
    return ends[trace];
  }

  long spanId(int span) {
    return fields[FIELDS * span + SPAN_ID];
  }

  long parentSpanId(int span) {
    return fields[FIELDS * span + PARENT_SPAN_ID];
  }

  long logOffset(int span) {
    return fields[FIELDS * span + LOG_OFFSET];
  }

  long startUnixNanos(int span) {
    return fields[FIELDS * span + START];
  }

  int page(int span) {
    return (int) (fields[FIELDS * span + PLACE] >>> Integer.SIZE);
  }

  int row(int span) {
    return (int) fields[FIELDS * span + PLACE];
  }

  /** Includes the weight of a root in the span's own page. */
  double samplingWeight(int span) {
    return weights[page(span)].weight(row(span));
  }

  double threshold(int span) {
    return weights[page(span)].threshold(row(span));
  }

  int site(int span) {
    return (int) (fields[FIELDS * span + SITE] >>> 3);
  }

  Basis basis(int span) {
    return BASES[(int) (fields[FIELDS * span + SITE] >>> 1) & 3];
  }

  boolean isError(int span) {
    return (fields[FIELDS * span + SITE] & 1) != 0;
  }

  /** The call that a span measures. */
  PageCall call(int span, boolean isError) {
    int at = FIELDS * span;
    return new PageCall(
        row(span),
        Double.longBitsToDouble(fields[at + WEIGHT]),
        isError,
        fields[at + START],
        fields[at + NANOS]);
  }

  /** Renumbers the spans of a trace in the order that a page would give them. */
  void sort(int trace) {
    int first = firsts[trace];
    int[] order =
        IndirectSort.mergesort(
            0, ends[trace] - first, (left, right) -> compare(first + left, first + right));
    long[] unsorted = Arrays.copyOfRange(fields, FIELDS * first, FIELDS * ends[trace]);
    for (int i = 0; i < order.length; i++) {
      System.arraycopy(unsorted, FIELDS * order[i], fields, FIELDS * (first + i), FIELDS);
    }
  }

  private int compare(int left, int right) {
    int order = Long.compare(startUnixNanos(left), startUnixNanos(right));
    return order != 0 ? order : Long.compare(logOffset(left), logOffset(right));
  }
}
