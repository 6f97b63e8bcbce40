package io.heliograph.tracestore.join;

import com.google.common.math.LongMath;
import io.heliograph.storage.table.IndexSort;
import io.heliograph.tracestore.page.CallFinder;
import io.heliograph.tracestore.page.CallSpans;
import io.heliograph.tracestore.page.PageCall;
import io.heliograph.tracestore.page.SpanMeasures;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.red.RedKey;
import io.heliograph.tracestore.tree.SpanParents;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.ObjIntConsumer;

/**
 * The spans of some split traces, gathered from their pages into columns. Confined to one thread.
 */
final class SplitSpans {

  /**
   * The longest time between the starts of a span and its parent in another page. It bounds the
   * pages that must be searched for a trace.
   */
  static final long LINK_NANOS_MAX = Duration.ofMinutes(5).toNanos();

  /** Receives a call. */
  @FunctionalInterface
  interface Visitor {
    void call(int span, int key, boolean isError);
  }

  private final CallFinder finder = new CallFinder();
  private final long[] spanIds;
  private final long[] parentSpanIds;
  private final long[] logOffsets;
  private final long[] starts;
  private final long[] durations;
  private final double[] weights;
  private final boolean[] errors;
  private final int[] sites;
  private final int[] pages;

  SplitSpans(int size) {
    spanIds = new long[size];
    parentSpanIds = new long[size];
    logOffsets = new long[size];
    starts = new long[size];
    durations = new long[size];
    weights = new double[size];
    errors = new boolean[size];
    sites = new int[size];
    pages = new int[size];
  }

  /** Returns a function that copies rows of a page to the spans from a number on. */
  ObjIntConsumer<RowRange> copier(int page, CallSpans source) {
    int[] siteNumbers = finder.number(source.sites());
    SpanMeasures measures = source.measures();
    return (rows, first) -> {
      for (int row = rows.from(), span = first; row < rows.to(); row++, span++) {
        spanIds[span] = source.spanIds()[row];
        parentSpanIds[span] = source.parentSpanIds()[row];
        logOffsets[span] = source.logOffsets()[row];
        starts[span] = measures.startUnixNanos(row);
        durations[span] = measures.nanos(row);
        weights[span] = measures.weight(row);
        errors[span] = measures.isError(row);
        sites[span] = siteNumbers[source.siteOfRow()[row]];
        pages[span] = page;
      }
    };
  }

  long startUnixNanos(int span) {
    return starts[span];
  }

  RedKey.Calls key(int number) {
    return finder.keys().get(number);
  }

  /** The call that a span measures, given its row in its page. */
  PageCall call(int span, int row, boolean isError) {
    return new PageCall(row, weights[span], isError, starts[span], durations[span]);
  }

  /** Sorts the spans of a trace as a page does. */
  int[] sorted(int[] spans) {
    int[] order =
        IndexSort.sorted(spans.length, (left, right) -> compare(spans[left], spans[right]));
    for (int i = 0; i < order.length; i++) {
      order[i] = spans[order[i]];
    }
    return order;
  }

  private int compare(int left, int right) {
    return starts[left] != starts[right]
        ? Long.compare(starts[left], starts[right])
        : Long.compare(logOffsets[left], logOffsets[right]);
  }

  /** Keeps the spans below a log offset. */
  int[] below(int[] spans, long offset) {
    int[] kept = new int[spans.length];
    int count = 0;
    for (int span : spans) {
      kept[count] = span;
      count += logOffsets[span] < offset ? 1 : 0;
    }
    return count == spans.length ? spans : Arrays.copyOf(kept, count);
  }

  /** Finds the calls among some {@link #sorted} spans of one trace. */
  void find(int[] spans, Visitor visitor) {
    Family family = new Family(spans);
    int[] parents = SpanParents.of(family);
    int[] siteOfSpan = new int[spans.length];
    for (int i = 0; i < spans.length; i++) {
      siteOfSpan[i] = sites[spans[i]];
      if (parents[i] != SpanParents.ABSENT && !canLink(spans[i], spans[parents[i]])) {
        parents[i] = SpanParents.ABSENT;
      }
    }
    finder.find(
        siteOfSpan,
        parents,
        i -> starts[spans[i]],
        family::spanId,
        (i, callee, key) -> visitor.call(spans[i], key, errors[spans[i]] || errors[spans[callee]]));
  }

  private boolean canLink(int child, int parent) {
    long delay = LongMath.saturatedSubtract(starts[child], starts[parent]);
    return (delay >= -LINK_NANOS_MAX && delay <= LINK_NANOS_MAX) || pages[child] == pages[parent];
  }

  private final class Family implements SpanParents.Spans {

    private final int[] spans;

    Family(int[] spans) {
      this.spans = spans;
    }

    @Override
    public int size() {
      return spans.length;
    }

    @Override
    public long spanId(int span) {
      return spanIds[spans[span]];
    }

    @Override
    public long parentSpanId(int span) {
      return parentSpanIds[spans[span]];
    }

    @Override
    public int kind(int span) {
      return finder.kind(sites[spans[span]]);
    }

    @Override
    public int service(int span) {
      return finder.service(sites[spans[span]]);
    }

    @Override
    public int byStart(int position) {
      return position;
    }
  }
}
