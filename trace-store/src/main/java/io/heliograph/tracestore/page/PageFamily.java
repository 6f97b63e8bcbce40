package io.heliograph.tracestore.page;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import io.heliograph.tracestore.tree.SpanParents;
import java.util.Arrays;

/**
 * Adapts a trace's visible spans in a page for {@link SpanParents}. Confined to the thread of the
 * page reader.
 */
final class PageFamily implements SpanParents.Spans {

  private final SpanPage page;
  private final RowRange trace;

  /** The visible spans, as indexes into the trace's rows. */
  private final int[] members;

  private final long[] spanIds;
  private final long[] parentSpanIds;
  private int[] byStart = new int[0];

  private PageFamily(SpanPage page, RowRange trace, int[] members) {
    this.page = page;
    this.trace = trace;
    this.members = members;
    this.spanIds = new long[trace.size()];
    this.parentSpanIds = new long[trace.size()];
    page.readSpanIds(trace, spanIds, 0);
    page.readParentSpanIds(trace, spanIds, parentSpanIds, 0);
  }

  /**
   * Returns the parent of each of a trace's rows, as an index into those rows. The entry is {@link
   * SpanParents#ABSENT} if the row is not visible or has no parent in this page.
   */
  private static int[] parents(SpanPage page, RowRange trace, RowSet visible) {
    int[] parents = new int[trace.size()];
    Arrays.fill(parents, SpanParents.ABSENT);
    int[] members = members(trace, visible);
    int[] found = SpanParents.of(new PageFamily(page, trace, members));
    for (int member = 0; member < members.length; member++) {
      if (found[member] != SpanParents.ABSENT) {
        parents[members[member]] = members[found[member]];
      }
    }
    return parents;
  }

  /**
   * Returns the parents of all rows of a page. Stored parents are already correct for traces whose
   * spans are all visible and have distinct IDs.
   *
   * @param stored the stored parent of each row; corrected in place and returned
   */
  static int[] parentRows(SpanPage page, int[] stored, RowSet visible) {
    RowSet hidden = RowSet.none(visible.size());
    hidden.or(visible);
    hidden.flip();
    int nextHidden = hidden.next(0);
    for (int trace = 0; trace < page.traces().count(); trace++) {
      RowRange rows = page.traces().rows(trace);
      if (nextHidden >= 0 && nextHidden < rows.to()) {
        resolve(page, rows, visible, stored);
        nextHidden = hidden.next(rows.to());
      } else if (page.hasSharedSpanId(trace)) {
        resolve(page, rows, visible, stored);
      }
    }
    return stored;
  }

  private static void resolve(SpanPage page, RowRange trace, RowSet visible, int[] parentRows) {
    Arrays.fill(parentRows, trace.from(), trace.to(), SpanParents.ABSENT);
    int first = visible.next(trace.from());
    if (first < 0 || first >= trace.to()) {
      return;
    }
    int[] within = parents(page, trace, visible);
    for (int span = 0; span < within.length; span++) {
      if (within[span] != SpanParents.ABSENT) {
        parentRows[trace.from() + span] = trace.from() + within[span];
      }
    }
  }

  private static int[] members(RowRange trace, RowSet visible) {
    int[] members = new int[trace.size()];
    int count = 0;
    for (int row = trace.from(); row < trace.to(); row++) {
      if (visible.contains(row)) {
        members[count++] = row - trace.from();
      }
    }
    return Arrays.copyOf(members, count);
  }

  @Override
  public int size() {
    return members.length;
  }

  @Override
  public long spanId(int span) {
    return spanIds[members[span]];
  }

  @Override
  public long parentSpanId(int span) {
    return parentSpanIds[members[span]];
  }

  private int row(int span) {
    return trace.from() + members[span];
  }

  @Override
  public int kind(int span) {
    return (int) page.kinds().at(row(span));
  }

  @Override
  public int service(int span) {
    return page.services().entryOf((int) page.resources().at(row(span)));
  }

  @Override
  public int byStart(int position) {
    if (byStart.length < members.length) {
      LongColumn starts = page.starts();
      byStart =
          IndirectSort.mergesort(
              0,
              members.length,
              (left, right) -> Long.compare(starts.at(row(left)), starts.at(row(right))));
    }
    return byStart[position];
  }
}
