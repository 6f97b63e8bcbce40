package io.heliograph.storage.sample;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.search.SampledPages;
import io.heliograph.storage.search.ScannedPage;
import io.heliograph.storage.search.SearchSnapshot;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.table.LongMap;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The traces that a sample has whole, and their weights. Thread-safe: it is filled by sweeps, and
 * only read after them.
 *
 * <p>The fragments of a trace get their boosts separately, so a sample can have only some of them.
 * A trace's duration would then be too short. Ignoring all boosts would avoid that, but lose most
 * failed traces. Runs therefore list the traces whose fragments they omit, and a trace counts only
 * if no run lists it. That happens exactly if its <i>lowest</i> boost includes it.
 *
 * <p>For example, at shift 7, a trace has a failed fragment with boost 4 and a late one with boost
 * 1. If its unit begins with 5 zeros, only the first is stored, and the trace is hidden. With 6
 * zeros both are stored, and it counts as 64 traces. An unsplit failed trace counts as 8.
 */
final class WholeUnits {

  /** The memory of a trace, with its entry in the map. */
  private static final int TRACE_BYTES = 128;

  private static final class Trace {
    final List<ScannedPage> pages = new ArrayList<>(1);
    int boost = Inclusion.TRACE_BOOST_MAX;
    boolean isOmitted;
  }

  private final Sampler sampler;
  private final int shift;
  private final LongMap numbers = new LongMap(0);
  private final List<Trace> traces = new ArrayList<>();

  /**
   * @param shift at least that of every run
   */
  WholeUnits(Sampler sampler, int shift) {
    this.sampler = sampler;
    this.shift = shift;
  }

  /**
   * Adds the traces of all pages of a view.
   *
   * @param boosts returns empty for an uncovered page, whose rows get the highest boost
   */
  void addPages(
      SearchSnapshot view,
      TimeRange range,
      SearchBudget budget,
      Function<PageReader, Optional<byte[]>> boosts) {
    view.sweep(
        view.scanTraces(Candidates.ALL, range, budget),
        scanned -> {
          PageReader page = scanned.open();
          int added = add(scanned, sampler.units(page), boosts.apply(page));
          budget.reserve((long) TRACE_BYTES * added);
        });
  }

  /** Returns the number of new traces. */
  private synchronized int add(ScannedPage page, long[] units, Optional<byte[]> stored) {
    int before = traces.size();
    byte[] boosts = stored.orElse(null);
    for (int row = 0; row < units.length; row++) {
      boolean isRepeated =
          row > 0
              && units[row] == units[row - 1]
              && (boosts == null || boosts[row] == boosts[row - 1]);
      if (!isRepeated && Selection.matters(units[row], shift)) {
        if (numbers.putIfAbsent(units[row], traces.size()) == LongMap.ABSENT) {
          traces.add(new Trace());
        }
        Trace trace = traces.get(numbers.get(units[row]));
        trace.boost = boosts == null ? trace.boost : Math.min(trace.boost, boosts[row]);
        trace.pages.add(page);
      }
    }
    return traces.size() - before;
  }

  /** Hides the traces that a run omits. Call it after {@link #addPages}. */
  void omit(long[] units) {
    for (long unit : units) {
      int number = numbers.get(unit);
      if (number != LongMap.ABSENT) {
        traces.get(number).isOmitted = true;
      }
    }
  }

  /** The weight of a trace; 0 if it is hidden. */
  long weight(long unit) {
    int number = numbers.get(unit);
    if (number == LongMap.ABSENT) {
      return 0;
    }
    Trace trace = traces.get(number);
    return !trace.isOmitted && Inclusion.includes(unit, trace.boost, shift)
        ? Inclusion.weight(trace.boost, shift)
        : 0;
  }

  long[] weights(PageReader page) {
    long[] units = sampler.units(page);
    long[] weights = new long[units.length];
    Arrays.setAll(
        weights,
        row -> row > 0 && units[row] == units[row - 1] ? weights[row - 1] : weight(units[row]));
    return weights;
  }

  /** See {@link SampledPages#pagesOfTraces}. */
  Set<ScannedPage> pagesOf(Candidates wanted) {
    Set<ScannedPage> pages = new LinkedHashSet<>();
    switch (wanted) {
      case Candidates.None _ -> {}
      case Candidates.AnyOf(List<Candidates> parts) ->
          parts.forEach(part -> pages.addAll(pagesOf(part)));
      case Candidates.Term id -> {
        int number =
            numbers.get(Inclusion.unit(ByteBuffer.wrap(id.term().unsafeArray()).getLong()));
        pages.addAll(number == LongMap.ABSENT ? List.of() : traces.get(number).pages);
      }
      default -> throw new IllegalArgumentException("not a list of traces: " + wanted);
    }
    return pages;
  }
}
