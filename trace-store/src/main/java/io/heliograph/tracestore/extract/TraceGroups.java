package io.heliograph.tracestore.extract;

import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import io.heliograph.storage.table.HashFilter;
import io.heliograph.tracestore.span.TraceId;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Groups the fragments of extracts by trace: the hash table of a join. Traces are numbered in the
 * order in which they are added, so neighbours come from the same pages. One thread adds, and
 * between additions any thread may read.
 */
public final class TraceGroups {

  /** The memory of a fragment that has a trace of its own. */
  static final int FRAGMENT_BYTES = 52;

  private static final int NONE = -1;
  private static final int FILTER_BITS_PER_TRACE = 16;

  /** The rows of a table, unless its last trace has more. Its columns fit in the CPU's cache. */
  private static final int TABLE_ROWS = 16_384;

  /* Odd, and random so that a client cannot choose IDs that collide. */
  private static final long HIGH_MULTIPLIER = new SecureRandom().nextLong() | 1;
  private static final long LOW_MULTIPLIER = new SecureRandom().nextLong() | 1;

  /** Trace numbers plus one, by the hash of their IDs; 0 is a free slot. */
  private final int[] slots;

  private final int shift;

  /** Rejects most other traces without a branch that the CPU could not predict. */
  private final HashFilter filter;

  /* By trace. */
  private final long[] ids;
  private final byte[] marks;
  private final int[] rowCounts;
  private final int[] lastFragments;
  private int traceCount;

  /* By fragment. The fragments of all extracts are numbered together. */
  private int[] previousFragments = {};
  private int[] extractOfFragment = {};
  private int fragmentCount;

  /* By extract. */
  private SpanExtract[] extracts = {};
  private int[] firstFragments = {};

  private TraceGroups(int traceCountMax) {
    shift = Long.numberOfLeadingZeros(traceCountMax + traceCountMax / 3L + 1);
    slots = new int[1 << (Long.SIZE - shift)];
    filter = new HashFilter(FILTER_BITS_PER_TRACE * Math.min(traceCountMax, 1 << 24));
    ids = new long[2 * traceCountMax];
    marks = new byte[traceCountMax];
    rowCounts = new int[traceCountMax];
    lastFragments = new int[traceCountMax];
  }

  /** Groups extracts. */
  public static TraceGroups of(List<SpanExtract> extracts) {
    TraceGroups groups = new TraceGroups(fragmentCount(extracts));
    groups.add(extracts);
    return groups;
  }

  /** Creates empty groups of {@link TraceMarks#SELECTED} traces. */
  public static TraceGroups ofSelected(List<TraceId> traceIds) {
    TraceGroups groups = new TraceGroups(traceIds.size());
    traceIds.forEach(id -> groups.marks[groups.number(id.high(), id.low())] = TraceMarks.SELECTED);
    return groups;
  }

  private static int fragmentCount(List<SpanExtract> extracts) {
    return extracts.stream().mapToInt(SpanExtract::fragmentCount).sum();
  }

  /** Adds more extracts, which must have only traces that this instance {@link #contains}. */
  public void add(List<SpanExtract> added) {
    if (added.isEmpty()) {
      return;
    }
    int first = extracts.length;
    extracts = Arrays.copyOf(extracts, first + added.size());
    firstFragments = Arrays.copyOf(firstFragments, extracts.length);
    previousFragments = Arrays.copyOf(previousFragments, fragmentCount + fragmentCount(added));
    extractOfFragment = Arrays.copyOf(extractOfFragment, previousFragments.length);
    for (int i = 0; i < added.size(); i++) {
      add(first + i, added.get(i));
    }
  }

  private void add(int index, SpanExtract extract) {
    extracts[index] = extract;
    firstFragments[index] = fragmentCount;
    long[] traceIds = extract.traceIds;
    // The loads of this loop do not depend on each other, so their cache misses overlap.
    int[] guesses = new int[extract.fragmentCount()];
    for (int own = 0; own < guesses.length; own++) {
      guesses[own] = slots[home(traceIds[2 * own], traceIds[2 * own + 1])] - 1;
    }
    for (int own = 0; own < guesses.length; own++) {
      long high = traceIds[2 * own];
      long low = traceIds[2 * own + 1];
      int trace =
          guesses[own] >= 0 && hasId(guesses[own], high, low) ? guesses[own] : number(high, low);
      marks[trace] = TraceMarks.combine(marks[trace], extract.marks[own]);
      rowCounts[trace] += extract.firstRows[own + 1] - extract.firstRows[own];
      extractOfFragment[fragmentCount] = index;
      previousFragments[fragmentCount] = lastFragments[trace];
      lastFragments[trace] = fragmentCount++;
    }
  }

  /** The number of a trace, which is added if it is new. */
  private int number(long high, long low) {
    int slot = slot(high, low);
    if (slots[slot] == 0) {
      ids[2 * traceCount] = high;
      ids[2 * traceCount + 1] = low;
      filter.add(low);
      lastFragments[traceCount] = NONE;
      slots[slot] = ++traceCount;
    }
    return slots[slot] - 1;
  }

  private int home(long high, long low) {
    return (int) (((high * HIGH_MULTIPLIER + low) * LOW_MULTIPLIER) >>> shift);
  }

  private boolean hasId(int trace, long high, long low) {
    return ids[2 * trace + 1] == low && ids[2 * trace] == high;
  }

  private int slot(long high, long low) {
    int slot = home(high, low);
    while (slots[slot] != 0 && !hasId(slots[slot] - 1, high, low)) {
      slot = (slot + 1) & (slots.length - 1);
    }
    return slot;
  }

  /** The number of spans in all groups. */
  public long spanCount() {
    return Arrays.stream(extracts).mapToLong(extract -> extract.spanIds.length).sum();
  }

  /** The IDs of all spans, and optionally their parent IDs. */
  public SpanIdSet spanIds(boolean withParents) {
    List<long[]> parts = new ArrayList<>();
    for (SpanExtract extract : extracts) {
      parts.add(extract.spanIds);
      if (withParents) {
        parts.add(extract.parentIds);
      }
    }
    return new SpanIdSet(parts);
  }

  public boolean contains(long high, long low) {
    return filter.mayContain(low) && slots[slot(high, low)] != 0;
  }

  /** The numbers of the traces whose {@link TraceMarks} pass a test. */
  public int[] where(IntPredicate test) {
    int[] passes =
        IntStream.range(0, TraceMarks.LIMIT).map(one -> test.test(one) ? 1 : 0).toArray();
    int[] found = new int[traceCount];
    int count = 0;
    for (int trace = 0; trace < traceCount; trace++) {
      found[count] = trace;
      count += passes[marks[trace]];
    }
    return count == found.length ? found : Arrays.copyOf(found, count);
  }

  /** A view of the IDs of traces. */
  public List<TraceId> ids(int[] traces) {
    return Lists.transform(Ints.asList(traces), this::id);
  }

  private TraceId id(int trace) {
    return new TraceId(ids[2 * trace], ids[2 * trace + 1]);
  }

  /** Divides traces into those of each table. */
  public List<int[]> tables(int[] traces) {
    List<int[]> tables = new ArrayList<>();
    int first = 0;
    int rowCount = 0;
    for (int i = 0; i < traces.length; i++) {
      rowCount += rowCounts[traces[i]];
      if (rowCount >= TABLE_ROWS || i == traces.length - 1) {
        tables.add(Arrays.copyOfRange(traces, first, i + 1));
        first = i + 1;
        rowCount = 0;
      }
    }
    return tables;
  }

  /** Gathers the spans of traces into a table. */
  public JoinedSpans join(int[] traces) {
    int[] firstRows = new int[traces.length + 1];
    for (int i = 0; i < traces.length; i++) {
      firstRows[i + 1] = firstRows[i] + rowCounts[traces[i]];
    }
    ExtractRows rows = new ExtractRows(extracts, firstRows[traces.length]);
    for (int trace : traces) {
      for (int at = lastFragments[trace]; at != NONE; at = previousFragments[at]) {
        int extract = extractOfFragment[at];
        rows.addFragment(extract, at - firstFragments[extract]);
      }
    }
    return new JoinedSpans(rows, firstRows, trace -> id(traces[trace]));
  }
}
