package io.heliograph.tracestore.join;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.tracestore.join.CountedCalls.Basis;
import io.heliograph.tracestore.page.ServicePage;
import io.heliograph.tracestore.page.SpanPage.RowRange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.ObjIntConsumer;

/**
 * Finds the calls of split traces twice, as they were counted and among all their spans, and
 * reports the difference. Used once, by one thread.
 */
final class TraceChanges {

  /** A span measures at most the call from its parent, and its own call. */
  private static final int CALLS_PER_SPAN = 2;

  private static final int NO_CALL = -1;

  /**
   * @param corrected the traces whose calls in this page are already correct
   * @param dependencies the numbers of the pages on which its calls depend
   */
  private record Page(
      ScannedPage scanned,
      int number,
      LongFunction<Basis> bases,
      BitSet corrected,
      List<Part> parts,
      BitSet dependencies) {}

  /** A fragment, whose spans have the numbers from {@code first} on. */
  private record Part(Fragment fragment, Page page, int first) {

    int end() {
      return first + fragment.rows().size();
    }
  }

  private final CountedCalls counts;
  private final CallJoin.Offsets offsets;
  private final List<Page> pages = new ArrayList<>();
  private final List<List<Part>> traces = new ArrayList<>();
  private final SplitSpans spans;

  /**
   * @param corrected the traces of each page that the join has corrected so far; updated
   */
  TraceChanges(
      List<List<Fragment>> split,
      CountedCalls counts,
      CallJoin.Offsets offsets,
      Function<ScannedPage, BitSet> corrected) {
    this.counts = counts;
    this.offsets = offsets;
    // A search has one object for each page.
    IdentityHashMap<ScannedPage, Page> known = new IdentityHashMap<>();
    int size = 0;
    for (List<Fragment> trace : split) {
      traces.add(new ArrayList<>(trace.size()));
      for (Fragment fragment : trace) {
        Page page = known.computeIfAbsent(fragment.page(), key -> add(key, corrected.apply(key)));
        Part part = new Part(fragment, page, size);
        page.parts.add(part);
        traces.getLast().add(part);
        size = part.end();
      }
    }
    spans = new SplitSpans(size);
  }

  private Page add(ScannedPage page, BitSet corrected) {
    pages.add(
        new Page(
            page, pages.size(), counts.bases(page), corrected, new ArrayList<>(), new BitSet()));
    return pages.getLast();
  }

  /** Passes the changes to the counts. */
  void report(PageSource source, SearchBudget budget) {
    BitSet readable = new BitSet();
    for (Page page : pages) {
      source.read(() -> {
        gather(page, source.open(page.scanned));
        readable.set(page.number);
      });
    }
    for (List<Part> trace : traces) {
      budget.checkTime();
      trace.removeIf(part -> !readable.get(part.page.number));
      if (!trace.isEmpty()) {
        new Trace(trace).report();
      }
    }
    for (Page page : pages) {
      page.dependencies.stream()
          .forEach(other -> counts.dependsOn(page.scanned, pages.get(other).scanned));
    }
  }

  private void gather(Page page, ServicePage columns) {
    RowSet wanted = RowSet.none(columns.traces().count());
    page.parts.forEach(part -> wanted.add(part.fragment.trace()));
    ObjIntConsumer<RowRange> copier = spans.copier(page.number, columns.callSpans(wanted));
    page.parts.forEach(part -> copier.accept(part.fragment.rows(), part.first));
  }

  private static int[] spansOf(List<Part> parts) {
    int[] numbers = new int[parts.getLast().end() - parts.getFirst().first];
    int count = 0;
    for (Part part : parts) {
      for (int span = part.first; span < part.end(); span++) {
        numbers[count++] = span;
      }
    }
    return Arrays.copyOf(numbers, count);
  }

  /** The calls of one trace. A call is twice the number of its key, plus one for an error. */
  private final class Trace {

    private final List<Part> parts;
    private final int first;
    private final Basis[] bases;
    private final int[] counted;
    private final int[] actual;
    private boolean hasJoinedSpans;

    Trace(List<Part> parts) {
      this.parts = parts;
      first = parts.getFirst().first;
      bases = new Basis[parts.getLast().end() - first];
      Arrays.fill(bases, Basis.NONE);
      counted = new int[CALLS_PER_SPAN * bases.length];
      Arrays.fill(counted, NO_CALL);
      actual = counted.clone();
    }

    void report() {
      List<Part> targets = new ArrayList<>();
      BitSet allPages = new BitSet(pages.size());
      for (Part part : parts) {
        allPages.set(part.page.number);
        if (part.fragment.isComplete()
            && !part.page.corrected.get(part.fragment.trace())
            && prepare(part)) {
          targets.add(part);
        }
      }
      if (targets.isEmpty()) {
        return;
      }
      int[] all = spans.sorted(spansOf(parts));
      if (hasJoinedSpans) {
        find(spans.below(all, offsets.from()), EnumSet.of(Basis.JOINED), counted);
      }
      find(spans.below(all, offsets.to()), EnumSet.of(Basis.JOINED, Basis.PAGE), actual);
      for (Part part : targets) {
        part.page.corrected.set(part.fragment.trace());
        part.page.dependencies.or(allPages);
        compare(part);
      }
    }

    /**
     * Finds the bases of a part and its calls within its page. Returns false if none was counted.
     */
    private boolean prepare(Part part) {
      boolean isCounted = false;
      boolean isCountedByPage = false;
      for (int span = part.first; span < part.end(); span++) {
        Basis basis = part.page.bases.apply(spans.startUnixNanos(span));
        bases[span - first] = basis;
        isCounted |= basis != Basis.NONE;
        isCountedByPage |= basis == Basis.PAGE;
        hasJoinedSpans |= basis == Basis.JOINED;
      }
      if (isCountedByPage) {
        find(spansOf(List.of(part)), EnumSet.of(Basis.PAGE), counted);
      }
      return isCounted;
    }

    /** Records the calls among some spans, if their span has one of the bases. */
    private void find(int[] among, Set<Basis> wanted, int[] calls) {
      spans.find(
          among,
          (span, key, isError) -> {
            if (wanted.contains(bases[span - first])) {
              int slot = slot(span);
              calls[calls[slot] == NO_CALL ? slot : slot + 1] = 2 * key + (isError ? 1 : 0);
            }
          });
    }

    private int slot(int span) {
      return CALLS_PER_SPAN * (span - first);
    }

    private void compare(Part part) {
      for (int slot = slot(part.first), end = slot(part.end()); slot < end; slot++) {
        if (counted[slot] != actual[slot]) {
          int span = first + slot / CALLS_PER_SPAN;
          change(part, span, counted[slot], true);
          change(part, span, actual[slot], false);
        }
      }
    }

    private void change(Part part, int span, int call, boolean isRetracted) {
      if (call != NO_CALL) {
        int row = part.fragment.rows().from() + span - part.first;
        counts.change(
            part.page.scanned,
            spans.key(call / 2),
            spans.call(span, row, call % 2 != 0),
            isRetracted);
      }
    }
  }
}
