package io.heliograph.tracestore.outline;

import io.heliograph.storage.table.LongMap;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Finds the traces that new pages share with each other or with known pages, and marks them as
 * split in the outlines. This is a hash join: the new pages are the build side, and the far more
 * numerous known pages are the probe side. Confined to one thread.
 */
final class FragmentJoin {

  /** Maximum memory per trace of a new page during the join, in bytes. */
  static final int TRACE_BYTES = 80;

  /** Minimum number of filter bits per trace. */
  private static final int FILTER_BITS = 32;

  /** A one-hash Bloom filter of the table. It avoids the lookup for nearly all absent hashes. */
  private final long[] filter;

  private final LongMap numbers;

  /** Indexed by hash number: the envelope of the trace's fragments, and whether it is split. */
  private final long[] starts;

  private final long[] ends;
  private final BitSet split = new BitSet();

  private FragmentJoin(int traceCount) {
    filter = new long[2 * Integer.highestOneBit(1 + traceCount / (Long.SIZE / FILTER_BITS))];
    numbers = new LongMap(traceCount);
    starts = new long[traceCount];
    ends = new long[traceCount];
  }

  /**
   * @param known outlines that are already joined with each other
   */
  static void join(List<PageOutline> added, List<PageOutline> known) {
    if (added.isEmpty()) {
      return;
    }
    FragmentJoin join = new FragmentJoin(added.stream().mapToInt(PageOutline::traceCount).sum());
    added.forEach(join::add);
    List<PageOutline> affected = new ArrayList<>(added);
    for (PageOutline page : known) {
      if (join.probe(page)) {
        affected.add(page);
      }
    }
    affected.forEach(join::markSplit);
  }

  private void add(PageOutline page) {
    for (int trace = 0; trace < page.traceCount(); trace++) {
      long hash = page.hash(trace);
      int next = numbers.size();
      int number = numbers.putIfAbsent(hash, next);
      if (number == LongMap.ABSENT) {
        filter[word(hash)] |= 1L << hash;
        starts[next] = page.startUnixNanos(trace);
        ends[next] = page.endUnixNanos(trace);
      } else {
        include(number, page, trace);
      }
    }
  }

  /** Merges the page's fragments of traces in the table. Returns false if there are none. */
  private boolean probe(PageOutline page) {
    boolean isAffected = false;
    for (int trace = 0; trace < page.traceCount(); trace++) {
      int number = find(page.hash(trace));
      if (number != LongMap.ABSENT) {
        include(number, page, trace);
        isAffected = true;
      }
    }
    return isAffected;
  }

  private void include(int number, PageOutline page, int trace) {
    starts[number] = Math.min(starts[number], page.startUnixNanos(trace));
    ends[number] = Math.max(ends[number], page.endUnixNanos(trace));
    split.set(number);
  }

  private void markSplit(PageOutline page) {
    for (int trace = 0; trace < page.traceCount(); trace++) {
      int number = find(page.hash(trace));
      if (number != LongMap.ABSENT && split.get(number)) {
        page.split(trace, starts[number], ends[number]);
      }
    }
  }

  private int find(long hash) {
    return (filter[word(hash)] & (1L << hash)) == 0 ? LongMap.ABSENT : numbers.get(hash);
  }

  /** Returns the index of a hash's filter word. The lowest six bits select the bit in the word. */
  private int word(long hash) {
    return (int) (hash >>> 6) & (filter.length - 1);
  }
}
