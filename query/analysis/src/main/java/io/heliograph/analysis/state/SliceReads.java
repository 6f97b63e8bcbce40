package io.heliograph.analysis.state;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Sets;
import io.heliograph.analysis.state.WorkSlice.Cell;
import io.heliograph.analysis.state.WorkSlice.SliceId;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.catalogue.ServiceBatch;
import io.heliograph.tracestore.catalogue.WorkSelection;
import io.heliograph.tracestore.catalogue.WorkSeries;
import io.heliograph.tracestore.red.Steps;
import io.heliograph.wire.trace.SpanWork;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** The slices of one query. It reads those that it lacks. Confined to the call's thread. */
final class SliceReads {

  /**
   * The slices per read. This bounds its memory, and the slices that one warning keeps out of the
   * history.
   */
  private static final int SLICES_MAX = 12;

  private final StoredWork stored;
  private final ServiceBatch services;
  private final Set<String> corrected;
  private final Map<SliceId, WorkSlice> slices;
  private final Map<SliceId, List<Warning>> warnings = new HashMap<>();
  private final Set<SliceId> thinned = new HashSet<>();
  private final Set<WorkSlice.SeriesKey> counted = Sets.newIdentityHashSet();
  private long weekBytes;

  /**
   * @param services those that new slices have
   * @param known the valid slices of the history; takes ownership
   */
  SliceReads(
      StoredWork stored,
      ServiceBatch services,
      Set<String> corrected,
      Map<SliceId, WorkSlice> known) {
    this.stored = stored;
    this.services = services;
    this.corrected = corrected;
    this.slices = known;
  }

  boolean hasAll(List<SliceId> ids) {
    return slices.keySet().containsAll(ids);
  }

  WorkSlice slice(SliceId id) {
    return Objects.requireNonNull(slices.get(id));
  }

  List<Warning> warnings(SliceId id) {
    return warnings.getOrDefault(id, List.of());
  }

  /** In an outage, all services are silent and need their week. Only some weeks then stay. */
  void used(List<SliceId> ids) {
    for (SliceId id : ids) {
      if (id.content() == WorkSlice.Content.SERVICE) {
        weekBytes += slice(id).sizeBytes(counted);
        if (weekBytes > stored.call().budget().limits().memoryBytes() / 8) {
          slices.remove(id);
        }
      }
    }
  }

  /** The slices that a later query can use without losing a warning. */
  Map<SliceId, WorkSlice> reusable() {
    return Maps.filterKeys(slices, id -> warnings(id).isEmpty() && !thinned.contains(id));
  }

  /**
   * Reads the missing slices.
   *
   * @param ids of one content, oldest first
   */
  void load(List<SliceId> ids) {
    List<SliceId> missing = ids.stream().filter(id -> !slices.containsKey(id)).toList();
    if (missing.isEmpty()) {
      return;
    }
    SliceId first = missing.getFirst();
    switch (first.content()) {
      case ALL -> loadPeriods(missing);
      case RUNS -> read(missing, services, ServiceReads.ONLY_RUNS, first.steps(), _ -> first);
      case SERVICE -> {
        Map<String, SliceId> byName = Maps.uniqueIndex(missing, SliceId::service);
        ServiceBatch batch = new ServiceBatch(byName.keySet(), false);
        read(
            missing,
            batch,
            Map.of(),
            first.steps(),
            cell -> new SliceId(first.steps(), first.content(), cell.key().plainName()));
      }
    }
  }

  /** Reads adjacent slices together, the newest first. The last of a read can be narrower. */
  private void loadPeriods(List<SliceId> ids) {
    for (int end = ids.size(); end > 0; ) {
      int start = end - 1;
      while (start > 0
          && end - start < SLICES_MAX
          && precedes(ids.get(start - 1), ids.get(start), start == end - 1)) {
        start--;
      }
      List<SliceId> run = ids.subList(start, end);
      Steps steps =
          new Steps(
              new TimeRange(run.getFirst().start(), run.getLast().end()), width(run.getFirst()));
      read(run, services, Map.of(), steps, cell -> run.get(steps.of(cell.step().startUnixNanos())));
      end = start;
    }
  }

  private static boolean precedes(SliceId one, SliceId next, boolean isNextLast) {
    return one.end() == next.start()
        && (isNextLast ? width(one) >= width(next) : width(one) == width(next));
  }

  private static long width(SliceId id) {
    return id.end() - id.start();
  }

  private void read(
      List<SliceId> ids,
      ServiceBatch batch,
      Map<String, Set<SpanWork>> skipped,
      Steps steps,
      Function<Cell, SliceId> sliceOf) {
    SearchBudget budget = stored.call().budget();
    long reservedBytes = budget.reservedBytes();
    Listing<WorkSeries> found =
        stored.read(Optional.empty(), batch, new WorkSelection(corrected, skipped), steps);
    ListMultimap<SliceId, Cell> cells = Multimaps.index(cells(found.entries()), sliceOf::apply);
    long bytes = 0;
    for (SliceId id : ids) {
      WorkSlice slice = new WorkSlice(id.steps(), cells.get(id));
      slices.put(id, slice);
      warnings.put(id, found.outcome().warnings());
      bytes += slice.sizeBytes(counted);
    }
    if (!budget.thinned().isEmpty()) {
      thinned.addAll(ids);
    }
    budget.releaseAbove(reservedBytes);
    budget.reserve(bytes);
  }

  private List<Cell> cells(List<WorkSeries> all) {
    SortedMap<String, List<Cell>> byService = new TreeMap<>();
    for (WorkSeries series : all) {
      WorkSlice.SeriesKey key = WorkSlice.SeriesKey.of(stored.plainName(series.service()), series);
      List<Cell> cells = byService.computeIfAbsent(key.plainName(), _ -> new ArrayList<>());
      series.steps().forEach(step -> cells.add(new Cell(key, step)));
    }
    return byService.values().stream().flatMap(List::stream).toList();
  }
}
